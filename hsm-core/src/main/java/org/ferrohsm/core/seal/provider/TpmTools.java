// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.remote.ForeignError;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.PrivateFiles;

/** Runs tpm2-tools in a private folder, where they keep the contexts of objects and sessions between commands. */
final class TpmTools implements AutoCloseable {
    private final String tcti;
    private final Path folder;

    TpmTools(String tcti) throws IOException {
        Host.refusal(Feature.TPM).ifPresent(why -> {
            throw Fault.DEVICE_ERROR.because(why);
        });
        this.tcti = tcti;
        this.folder = PrivateFiles.createTempFolder("ferrohsm-tpm");
    }

    /** Runs a command, whose words are separated by spaces, and returns its output. */
    byte[] run(String command) {
        return run(command, new byte[0]);
    }

    byte[] run(String command, byte[] input) {
        ProgramRun run = attempt(command, input);
        if (!tcti.contains("tpmrm") && !tcti.startsWith("tabrmd")) {
            // Without a resource manager, every command leaves its objects in the TPM, which has room for three.
            attempt("flushcontext --transient-object", new byte[0]);
        }
        if (run.status() != 0) {
            throw Fault.DEVICE_ERROR.because(
                    "tpm2_" + command.split(" ", 2)[0] + " failed on " + tcti + ": " + run.reason(),
                    new ForeignError(run.reason()));
        }
        return run.output();
    }

    private ProgramRun attempt(String command, byte[] input) {
        ProcessBuilder program = new ProcessBuilder(("tpm2_" + command).split(" ", -1)).directory(folder.toFile());
        program.environment().put("TPM2TOOLS_TCTI", tcti);
        return ProgramRun.of(program, input, "install tpm2-tools");
    }

    /** Reads all banks, because the tool's answer for one that is not active depends on its version. */
    PcrValues readPcrs(String selection) {
        return PcrValues.parse(selection, new String(run("pcrread"), US_ASCII));
    }

    byte[] read(String file) throws IOException {
        return Files.readAllBytes(folder.resolve(file));
    }

    void write(String file, byte[] content) throws IOException {
        Files.write(folder.resolve(file), content);
    }

    /** Ends the session in the file {@code session}, if there is one: a TPM has few. */
    void endSession() throws IOException {
        if (Files.exists(folder.resolve("session"))) {
            attempt("flushcontext session", new byte[0]);
            Files.deleteIfExists(folder.resolve("session"));
        }
    }

    static HsmException fileFailure(IOException cause) {
        return Fault.DEVICE_ERROR.because(
                "cannot use the temporary files for the TPM (" + cause + "): check /tmp", cause);
    }

    @Override
    public void close() throws IOException {
        try {
            endSession();
        } finally {
            DurableFiles.deleteTree(folder);
        }
    }
}
