// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.util.Arrays;
import java.util.Locale;
import org.ferrohsm.core.fault.Fault;

/** What protects a seal key. The names are stored; seals are tried in this order, local ones first. */
public enum SealType {
    FILE,
    CREDENTIAL,
    TPM,
    PKCS11,
    TRANSIT,
    AWS,
    GCP,
    AZURE,
    GUARDIAN,
    AWS_ATTESTED,
    PASSPHRASE,
    SHARES;

    /**
     * The type with this name.
     *
     * @throws HsmException ARGUMENTS_BAD
     */
    public static SealType named(String name) {
        for (SealType type : values()) {
            if (type.toString().equals(name)) {
                return type;
            }
        }
        throw Fault.ARGUMENTS_BAD.because(
                "unknown seal type \"" + name + "\": choose from " + Arrays.toString(values()));
    }

    /** Whether people have to enter a secret. */
    public boolean isManual() {
        return this == PASSPHRASE || this == SHARES;
    }

    /** Whether it opens only for evidence of what a machine runs. */
    public boolean isAttested() {
        return this == GUARDIAN || this == AWS_ATTESTED;
    }

    /** Whether opening it always starts another program. */
    public boolean runsProgram() {
        return this == TPM || this == PKCS11 || isAttested();
    }

    /** Whether it can open a backup once this machine is lost. systemd encrypts a credential for one machine, and an image can be lost too. */
    public boolean isPortable() {
        return this != TPM && this != CREDENTIAL && !isAttested();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
