// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.CertificateWriter;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.UnsignedCertificate;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/**
 * Has a certificate signed. An approval is for exact bytes, and each run would choose another serial number and time. So the
 * unsigned certificate waits beside the output file, where the next run finds it and approvers can check it. It stays
 * until the token has stored the certificate, which may need a second approval.
 */
final class CertificateSigner {
    private final Invocation invocation;
    private final CertificateWriter writer;

    CertificateSigner(Invocation invocation, CertificateWriter writer) {
        this.invocation = invocation;
        this.writer = writer;
    }

    /** Signs, writes {@code out} if there is one, and then gives the certificate in DER to {@code finish}. */
    void issue(UnsignedCertificate certificate, @Nullable Path out, Consumer<byte[]> finish) {
        byte[] fresh = certificate.encode(writer, new SecureRandom());
        if (out == null || OutputFile.isStream(out)) {
            try {
                finish.accept(out == null ? writer.signed(fresh) : write(fresh, out));
                return;
            } catch (HsmException e) {
                throw explained(e, "Without a file, each run asks for another certificate: add --out FILE or --wait.");
            }
        }
        Path waiting = out.resolveSibling(out.getFileName() + ".unsigned");
        boolean resumes = Files.exists(waiting);
        byte[] content = resumes ? resume(certificate, waiting) : begin(fresh, out, waiting);
        Optional<byte[]> earlier =
                Files.exists(out) ? Optional.of(written(certificate, content, out, waiting)) : Optional.empty();
        boolean keep = false;
        try {
            finish.accept(earlier.orElseGet(() -> write(content, out)));
        } catch (HsmException e) {
            // An approval that was given for an earlier run outlasts a passing failure.
            keep = e.request() != null || resumes;
            throw explained(
                    e,
                    Files.exists(out)
                            ? "The certificate is in " + out + ", but storing it with its key needs approval. Keep "
                                    + waiting + " for the next run."
                            : "The unsigned certificate waits in " + waiting
                                    + " for the next run. Approvers can check it with --file.");
        } finally {
            if (!keep) {
                delete(waiting);
            }
        }
    }

    private static byte[] begin(byte[] content, Path out, Path waiting) {
        NewFile.requireNew(out);
        NewFile.writeBytes(waiting, false, file -> file.write(content));
        return content;
    }

    private byte[] resume(UnsignedCertificate certificate, Path waiting) {
        byte[] content = TextFile.bytes(waiting);
        if (!certificate.wasEncodedAs(writer, content)) {
            throw new CliException(
                    ExitCode.USAGE,
                    waiting + " is from an earlier run with other options, or is too old: delete it to start again");
        }
        invocation.remark("Continuing with the serial number and the dates in " + waiting + ".");
        return content;
    }

    /** Written before it is stored, so that a signature is not lost if the token refuses. */
    private byte[] write(byte[] content, Path out) {
        byte[] signed = writer.signed(content);
        DataFiles.writePem(invocation, out, "CERTIFICATE", signed);
        return signed;
    }

    /** What an earlier run has signed, but could not store. */
    private static byte[] written(UnsignedCertificate certificate, byte[] content, Path out, Path waiting) {
        List<byte[]> found = PemText.certificates(TextFile.bytes(out), out.toString());
        if (found.size() != 1 || !certificate.wasSignedAs(content, found.get(0))) {
            throw new CliException(
                    ExitCode.USAGE,
                    out + " already exists, and is not the certificate in " + waiting + ": move it away");
        }
        return found.get(0);
    }

    private HsmException explained(HsmException failure, String ifWaiting) {
        if (failure.request() != null) {
            invocation.remark(ifWaiting);
        }
        return failure;
    }

    private void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            invocation.remark("Warning: " + file + " is no longer needed, but cannot be deleted.");
        }
    }
}
