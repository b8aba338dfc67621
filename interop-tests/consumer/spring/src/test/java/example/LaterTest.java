// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example;

/** Gets the context that Spring has cached for {@link InvoicesTest}, after {@link KeysTest} has had another. */
class LaterTest extends InvoicesTest {}
