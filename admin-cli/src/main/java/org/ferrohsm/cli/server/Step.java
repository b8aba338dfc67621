// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

/** One line of the plan, and what carries it out. Every action can be interrupted and repeated. */
record Step(String text, Runnable action) {}
