// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.evidence.Enrolment;
import org.ferrohsm.core.seal.evidence.Evidence;
import org.ferrohsm.core.seal.evidence.EvidenceKind;

/**
 * Quotes from this machine's TPM.
 *
 * @param pcrs a list such as {@code sha256:7,11}
 */
public record TpmEvidence(String tcti, String pcrs) implements EvidenceSource {
    public static final String DEFAULT_TCTI = "device:/dev/tpmrm0";
    static final List<String> KEYS = List.of("tcti", "pcrs");

    /** The vendor "SW", in which swtpm and the reference simulators name themselves. */
    private static final String SOFTWARE_VENDOR = "0x53572020";

    /** What a guardian has to know of this machine, and what its PCRs leave unprotected. */
    public record Present(Enrolment enrolment, List<String> warnings) {}

    static TpmEvidence of(SealConfig config) {
        return new TpmEvidence(
                config.text("tcti", DEFAULT_TCTI), config.matching("pcrs", PcrValues.LIST, PcrValues.LIST_FORM));
    }

    @Override
    public Optional<String> absence() {
        String device = tcti.replaceFirst("^device:", "");
        return tcti.startsWith("device:") && Files.notExists(Path.of(device))
                ? Optional.of("this machine has no " + device)
                : Optional.empty();
    }

    @Override
    public Evidence make(byte[] challenge, byte[] publicKey) {
        try (TpmTools tpm = new TpmTools(tcti)) {
            createKey(tpm);
            tpm.run("quote -c key -g sha256 -f plain -m quote -s signature -l " + pcrs + " -q "
                    + HexFormat.of().formatHex(challenge));
            return new Evidence(EvidenceKind.TPM, tpm.read("quote"), tpm.read("signature"));
        } catch (IOException e) {
            throw TpmTools.fileFailure(e);
        }
    }

    /** Reads the attestation key, and the values that the PCRs have now. Refuses a list that leaves out a part of the boot. */
    public Present present() {
        if (!pcrs.matches(PcrValues.LIST)) {
            throw Fault.ARGUMENTS_BAD.because("the PCRs must be " + PcrValues.LIST_FORM);
        }
        absence().ifPresent(why -> {
            throw Fault.DEVICE_ERROR.because(why + ": run this on the node, or name its TPM with --tcti");
        });
        try (TpmTools tpm = new TpmTools(tcti)) {
            createKey(tpm);
            tpm.run("readpublic -c key -f der -o key.der");
            PcrValues values = tpm.readPcrs(pcrs);
            boolean software = new String(tpm.run("getcap properties-fixed"), UTF_8).contains(SOFTWARE_VENDOR);
            Enrolment enrolment =
                    new Enrolment(EvidenceKind.TPM, KmsClient.base64(tpm.read("key.der")), values.selected(), software);
            requireNoOmission(values);
            return new Present(enrolment, values.cautions());
        } catch (IOException e) {
            throw TpmTools.fileFailure(e);
        }
    }

    @Override
    public void requireCoversBoot() {
        requireNoOmission(read());
    }

    private static void requireNoOmission(PcrValues values) {
        values.omission().ifPresent(omission -> {
            throw Fault.ACTION_PROHIBITED.because(omission);
        });
    }

    @Override
    public List<String> warnings() {
        try {
            PcrValues values = read();
            return values.omission().map(List::of).orElseGet(values::cautions);
        } catch (HsmException e) {
            // Trying the seal reports a TPM that does not answer.
            return List.of();
        }
    }

    private PcrValues read() {
        try (TpmTools tpm = new TpmTools(tcti)) {
            return tpm.readPcrs(pcrs);
        } catch (IOException e) {
            throw TpmTools.fileFailure(e);
        }
    }

    /** The endorsement seed always gives the same key. It is restricted, so it signs no quote that a program has made up. */
    private static void createKey(TpmTools tpm) {
        tpm.run(
                "createprimary -C e -g sha256 -G ecc256:ecdsa-sha256:null -c key -a fixedtpm|fixedparent|sensitivedataorigin|userwithauth|noda|restricted|sign");
    }
}
