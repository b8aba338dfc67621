// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

import java.nio.file.Path;
import java.time.Clock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a store on another machine needs to know about this one.
 *
 * @param nanos monotonic time
 * @param folder where files of this machine go; only asked for when one is needed
 */
public record Node(String name, Clock clock, LongSupplier nanos, Supplier<Path> folder) {}
