// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmSalvage;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.secret.SecretBytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code store salvage}. */
@Command(
        name = "salvage",
        description = {
            "copies the tokens of a damaged store to an empty one, as they are; needs a seal, or --secret",
            "Stop all programs and daemons first. A new audit log begins, as after a restore. The damaged store is not changed."
        })
public final class StoreSalvage extends Verb {
    @Parameters(paramLabel = "URL", description = "the new store: postgres://HOST/DATABASE or sqlite:PATH")
    String url = "";

    @Option(names = "--partial", description = "goes on if a token cannot be salvaged whole, and says what it lacks")
    boolean partial;

    StoreSalvage(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig damaged = invocation.config();
        HsmConfig target = invocation.configWithStore(url);
        HsmSalvage.Salvaged salvaged;
        SecretBytes secrets = invocation.secrets();
        try (Ceremony ceremony = new Ceremony(damaged.seals(), System::nanoTime)) {
            salvaged = HsmSalvage.salvage(damaged, target, ceremony.with(secrets, ""), Hsm.actor(), partial);
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
        List<String> lines = new ArrayList<>();
        lines.add("Copied " + (partial ? "what could be salvaged" : "all tokens") + " to " + target.store()
                + ", although the audit log cannot confirm that they are intact.");
        lines.addAll(salvaged.differences());
        lines.add(
                "Somebody may have rolled keys, tags or PINs back to an older state. Check them before you start any program, as"
                        + " docs/runbooks/damaged-store.md describes.");
        if (!damaged.values().words(ConfigKey.BACKUP_TO).isEmpty()) {
            lines.add(
                    "The salvage has not read the places of backup.to. If they have keys or changes that the damaged store had lost,"
                            + " the new store lacks those too. In that case, do not use the new store, and restore from a place instead."
                            + " If it is in use already, `ferrohsm key recover --all --from PLACE` brings back a token's keys,"
                            + " but no lost token and no other change.");
        }
        lines.add("The old audit log is in " + salvaged.oldLog()
                + ", and a new one has begun: move its verification key " + salvaged.newKey() + " to the auditor.");
        lines.add("Keep " + damaged.store()
                + " as evidence, but never use it again. Put this line in the configuration:");
        lines.add("store = " + target.store());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("store", target.store());
        fields.put("tokens", salvaged.tokens());
        fields.put("differences", salvaged.differences());
        fields.put("oldLog", salvaged.oldLog().toString());
        fields.put("newKey", salvaged.newKey().toString());
        invocation.output().statement(lines, fields);
        return ExitCode.OK;
    }
}
