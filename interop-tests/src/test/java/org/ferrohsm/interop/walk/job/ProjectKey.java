// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

/** A key of the token. Its public key is the file LABEL.pem, and its OpenPGP certificate, if it has one, LABEL.gpg. */
record ProjectKey(String label, String type, boolean isCertified) {
    boolean isRsa() {
        return type.startsWith("rsa");
    }

    boolean isMlDsa() {
        return type.startsWith("ml-dsa");
    }

    boolean isEc() {
        return type.startsWith("ec");
    }
}
