// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.evidence;

import java.util.HexFormat;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.ferrohsm.core.fault.Fault;

/** The values that some PCRs of one bank must have, in lower-case hexadecimal. */
public record Pcrs(String bank, SortedMap<Integer, String> values) {
    /** The bank and the numbers, such as {@code sha256:7,11}. */
    public String selection() {
        return values.keySet().stream().map(Object::toString).collect(Collectors.joining(",", bank + ":", ""));
    }

    /** What a quote or a TPM policy has for these values. */
    public byte[] digest() {
        return Hashes.sha256(HexFormat.of().parseHex(String.join("", values.values())));
    }

    /** Refuses values that would fit whatever the machine runs. */
    void check(EvidenceKind kind) {
        if (!bank.equals("sha384") && !(bank.equals("sha256") && kind == EvidenceKind.TPM)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the bank must be " + (kind == EvidenceKind.TPM ? "sha256 or sha384" : "sha384"));
        }
        boolean enclave = kind == EvidenceKind.NITRO_ENCLAVE;
        int digits = bank.equals("sha256") ? 64 : 96;
        values.forEach((number, value) -> {
            if (number < 0 || number > (enclave ? 31 : 23)) {
                throw Fault.ARGUMENTS_BAD.because("there is no PCR " + number);
            }
            if (value.length() != digits || !value.matches("[0-9a-f]+")) {
                throw Fault.ARGUMENTS_BAD.because("PCR " + number + " must have " + digits + " hexadecimal digits");
            }
            if (!enclave && (number == 16 || number == 23)) {
                throw Fault.ARGUMENTS_BAD.because("any program can reset PCR " + number + ": leave it out");
            }
        });
        if (values.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("name the PCRs and their values");
        }
        if (values.values().stream().allMatch(value -> value.matches("0+[0-4]|f+"))) {
            throw Fault.ARGUMENTS_BAD.because("nothing was measured into the PCRs " + selection()
                    + (enclave ? ", as in an enclave in debug mode" : "") + ", so they would fit any software");
        }
        if (enclave && !values.containsKey(0) && !values.containsKey(8)) {
            throw Fault.ARGUMENTS_BAD.because("an enclave needs PCR 0, its image, or PCR 8, the image's signer");
        }
    }
}
