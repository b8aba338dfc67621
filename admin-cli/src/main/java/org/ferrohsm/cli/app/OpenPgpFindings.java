// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.time.Instant;
import java.util.List;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.doctor.Finding;
import org.ferrohsm.cli.doctor.Finding.Status;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.core.admin.NamedKeyOperations.OpenPgpExpiry;
import org.ferrohsm.core.fault.HsmException;

/** What the doctor says about the OpenPGP keys of a token that expire. */
final class OpenPgpFindings {
    private OpenPgpFindings() {}

    static List<Finding> of(Hsm hsm, Token token, Instant now) {
        try {
            return hsm.admin().named().openPgpExpiries(hsm.session(token).handle()).stream()
                    .map(each -> finding("slot:" + token.slot() + " openpgp", each, now))
                    .toList();
        } catch (HsmException e) {
            // The daemon may be of an earlier release. Whatever else is wrong with the token has a finding of its own.
            return List.of();
        }
    }

    private static Finding finding(String check, OpenPgpExpiry expiry, Instant now) {
        Instant end = Instant.ofEpochSecond(expiry.expires());
        String key = "the OpenPGP key " + expiry.fingerprint() + ", or a subkey of it, ";
        String advice =
                "extend it with `ferrohsm openpgp renew LABEL --expires 2y`, or with its offline primary key and"
                        + " `ferrohsm cert import`, and publish it again. Retire a key that is no longer used";
        if (!end.isAfter(now)) {
            return new Finding(check, Status.ERROR, key + "expired at " + end, advice);
        }
        return end.isAfter(now.plus(OpenPgpExpiry.NOTICE))
                ? new Finding(check, Status.OK, key + "expires at " + end, "")
                : new Finding(check, Status.WARNING, key + "expires at " + end, advice);
    }
}
