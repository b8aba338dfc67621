// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.remote.ForeignError;
import org.ferrohsm.core.seal.SealFields;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.SmallText;

/**
 * Seals the key to this machine's TPM 2.0, optionally for PCR values that somebody has signed. Fixed values would lock the
 * store after every update. The key crosses the bus only in salted, encrypted sessions.
 */
final class TpmProvider implements SealProvider {
    /** TPM_RC_PCR_CHANGED, as the tools print it: some PCR was extended while the policy session was open. */
    private static final String PCR_CHANGED = "(0x128)";

    private static final int ATTEMPTS = 3;

    /** tpm2_policypcr reads no more PCRs than this itself. For a longer list, it needs the digest of their values. */
    private static final int MAX_PCRS_WITHOUT_DIGEST = 8;

    private final SealConfig config;
    private final String tcti;
    private final String pcrs;

    TpmProvider(SealConfig config) {
        config.allowOnly("tcti", "pcrs", "policy-key-file", "signature-folder");
        this.config = config;
        tcti = config.text("tcti", TpmEvidence.DEFAULT_TCTI);
        pcrs = config.has("pcrs") || config.has("policy-key-file") || config.has("signature-folder")
                ? config.matching("pcrs", PcrValues.LIST, PcrValues.LIST_FORM)
                : "";
    }

    @Override
    public String location() {
        return tcti + (pcrs.isEmpty() ? "" : " with signed PCRs " + pcrs);
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        try (TpmTools tpm = new TpmTools(tcti)) {
            byte[] parent = createParent(tpm);
            if (!pcrs.isEmpty()) {
                tpm.readPcrs(pcrs).defect().ifPresent(defect -> {
                    throw Fault.ACTION_PROHIBITED.because(defect);
                });
                loadPolicyKey(tpm);
                tpm.run("startauthsession -S session");
                tpm.run("policyauthorize -S session -n signer.name -L policy");
                tpm.endSession();
            }
            String access = pcrs.isEmpty() ? "userwithauth" : "adminwithpolicy -L policy";
            tpm.run("startauthsession --hmac-session -c parent -S session");
            key.use(bytes -> tpm.run(
                    "create -C parent -P session:session -i - -u public -r private -a fixedtpm|fixedparent|noda|"
                            + access,
                    bytes));
            return SealFields.join(parent, tpm.read("public"), tpm.read("private"));
        } catch (IOException e) {
            throw TpmTools.fileFailure(e);
        }
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        for (int attempt = 1; ; attempt++) {
            try (TpmTools tpm = new TpmTools(tcti)) {
                return unseal(tpm, ByteBuffer.wrap(wrapped));
            } catch (IOException e) {
                throw TpmTools.fileFailure(e);
            } catch (HsmException e) {
                if (attempt == ATTEMPTS || !ForeignError.reports(e, PCR_CHANGED)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public List<String> warnings() {
        if (pcrs.isEmpty()) {
            return List.of();
        }
        try (TpmTools tpm = new TpmTools(tcti)) {
            return tpm.readPcrs(pcrs).warnings();
        } catch (IOException e) {
            throw TpmTools.fileFailure(e);
        }
    }

    private SecretBytes unseal(TpmTools tpm, ByteBuffer in) throws IOException {
        // The session's salt is encrypted to the parent, so that must be the one that we know.
        if (!Arrays.equals(SealFields.take(in), createParent(tpm))) {
            throw Fault.DEVICE_ERROR.because(
                    tcti + " is not the TPM that the seal was made with, or it has been cleared");
        }
        tpm.write("public", SealFields.take(in));
        tpm.write("private", SealFields.take(in));
        tpm.run("load -C parent -u public -r private -c sealed");
        if (pcrs.isEmpty()) {
            tpm.run("startauthsession --hmac-session -c parent -S session");
        } else {
            satisfyPolicy(tpm);
        }
        tpm.run("sessionconfig session --enable-encrypt --disable-decrypt");
        return SecretBytes.adopt(tpm.run("unseal -c sealed -p session:session"));
    }

    private void satisfyPolicy(TpmTools tpm) throws IOException {
        loadPolicyKey(tpm);
        tpm.run("startauthsession --policy-session --tpmkey-context parent -S session");
        tpm.run("policypcr -S session -L policy -l " + pcrs + digestArgument(tpm));
        Path signature = config.path("signature-folder").resolve(HexFormat.of().formatHex(tpm.read("policy")) + ".sig");
        if (!Files.isReadable(signature)) {
            throw Fault.DEVICE_ERROR.because(
                    "the current values of the PCRs " + pcrs + " are not signed: " + signature + " is missing");
        }
        tpm.write("signature", SmallText.bytes(signature));
        tpm.run("verifysignature -c signer -g sha256 -m policy -s signature -f rsassa -t ticket");
        tpm.run("policyauthorize -S session -i policy -n signer.name -t ticket");
    }

    private String digestArgument(TpmTools tpm) {
        return pcrs.split(",", -1).length > MAX_PCRS_WITHOUT_DIGEST
                ? " " + HexFormat.of().formatHex(tpm.readPcrs(pcrs).selected().digest())
                : "";
    }

    /** Derives the storage key from the TPM's seed, which always gives the same one, and returns its name. */
    private static byte[] createParent(TpmTools tpm) throws IOException {
        tpm.run(
                "createprimary -C o -g sha256 -G ecc256:aes128cfb -c parent -a fixedtpm|fixedparent|sensitivedataorigin|userwithauth|noda|restricted|decrypt");
        tpm.run("readpublic -c parent -n parent.name");
        return tpm.read("parent.name");
    }

    private void loadPolicyKey(TpmTools tpm) throws IOException {
        tpm.write("signer.pem", config.content("policy-key-file"));
        tpm.run("loadexternal -C o -G rsa -u signer.pem -c signer -n signer.name");
    }
}
