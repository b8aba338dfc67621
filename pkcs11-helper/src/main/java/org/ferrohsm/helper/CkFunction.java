// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

/** The functions that the programs call, with their places in CK_FUNCTION_LIST. */
enum CkFunction {
    C_Initialize(0),
    C_Finalize(1),
    C_GetSlotList(4),
    C_GetTokenInfo(6),
    C_OpenSession(12),
    C_Login(18),
    C_CreateObject(20),
    C_GetAttributeValue(24),
    C_FindObjectsInit(26),
    C_FindObjects(27),
    C_FindObjectsFinal(28),
    C_EncryptInit(29),
    C_Encrypt(30),
    C_DecryptInit(33),
    C_Decrypt(34),
    C_GenerateKey(58),
    C_WrapKey(60);

    private final int index;

    CkFunction(int index) {
        this.index = index;
    }

    /** The list begins with its version, padded to the size of a pointer. */
    long offset() {
        return (index + 1L) * Long.BYTES;
    }
}
