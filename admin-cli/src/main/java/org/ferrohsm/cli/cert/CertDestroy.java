// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.ck.Cko;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code cert destroy}. */
@Command(name = "destroy", description = "removes a certificate from the token; its key stays")
public final class CertDestroy extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    Confirmation confirmation = new Confirmation();

    CertDestroy(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            StoredKey certificate = key.oneCertificate(session);
            List<StoredKey> all = key.all(session, Cko.CKO_CERTIFICATE);
            // Otherwise an older certificate of the key would come back into use unasked.
            if (all.size() > 1) {
                throw KeyChoice.ambiguous("certificate", all);
            }
            NamedChange change = NamedChange.destroy(Target.object(certificate.uuid()));
            KeyChanges changes = new KeyChanges(invocation, hsm, session);
            Plan plan = changes.plan(change);
            confirmation.require(invocation.terminal(), plan.text());
            changes.report(changes.apply(change, plan).plan(), List.of(), Map.of());
        }
        return ExitCode.OK;
    }
}
