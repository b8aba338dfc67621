// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The KMS v2 plugin for Kubernetes (docs/use/kubernetes.md). */
@NullMarked
package org.ferrohsm.rest.kms;

import org.jspecify.annotations.NullMarked;
