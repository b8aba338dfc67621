// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.mechanism.parameter;

/**
 * CK_KMAC_PARAMS of the draft that follows PKCS#11 3.2.
 *
 * @param key not looked at: the operation is begun with a key
 * @param length bytes of the MAC
 * @param customization customization string, empty if there is none
 */
public record KmacParameters(long key, long length, byte[] customization) implements MechanismParameters {}
