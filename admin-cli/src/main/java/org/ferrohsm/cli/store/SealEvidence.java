// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.seal.evidence.Enrolment;
import org.ferrohsm.core.seal.provider.TpmEvidence;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code seal evidence}. */
@Command(
        name = "evidence",
        description = {
            "writes this machine's TPM attestation key and present PCRs, for `client evidence` at a guardian",
            "It needs no store. Run it on a machine that you know to be sound, because nothing else vouches for the file."
        })
public final class SealEvidence extends Verb {
    @Option(
            names = "--pcrs",
            required = true,
            paramLabel = "LIST",
            description = "the PCRs, such as sha256:0,2,4,7,8,9,11,12,13,14,15")
    String pcrs = "";

    @Option(
            names = "--tcti",
            paramLabel = "TCTI",
            description = "the TPM, as tpm2-tools name it; by default /dev/tpmrm0")
    String tcti = TpmEvidence.DEFAULT_TCTI;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "a new file")
    Path out = Path.of("");

    SealEvidence(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        OutputFile.requireWritable(out);
        TpmEvidence.Present present = new TpmEvidence(tcti, pcrs).present();
        Enrolment enrolment = present.enrolment();
        OutputFile.write(out, false, text -> text.write(enrolment.text()));
        present.warnings().forEach(warning -> invocation.remark("Warning: " + warning + "."));
        invocation
                .output()
                .statement(
                        List.of(
                                "Wrote " + out + ": " + enrolment.describe() + ".",
                                "At the guardian, run `ferrohsm client evidence CLIENT --add FILE --name NAME`."),
                        new TreeMap<>(Map.of(
                                "file",
                                out.toString(),
                                "evidence",
                                enrolment.describe(),
                                "simulated",
                                enrolment.isSimulated())));
        return ExitCode.OK;
    }
}
