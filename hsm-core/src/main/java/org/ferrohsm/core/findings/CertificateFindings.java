// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.AuthorityOperations.AuthorityStatus;
import org.ferrohsm.core.admin.AuthorityOperations.ListInfo;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.NamedKeyOperations.OpenPgpExpiry;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.overview.CertificateSurvey;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.OpenPgpExpiries;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenDescription;

/** The deadlines of what a token has for verifiers: certificates, OpenPGP certificates and revocation lists. */
final class CertificateFindings {
    private static final Duration CLOCKS_DIFFER = Duration.ofHours(1);

    private static final int NEARLY_FULL = AuthorityOperations.MAX_ENTRIES / 5 * 4;

    private CertificateFindings() {}

    static void stored(Examination examination, TokenDescription token) {
        HsmRuntime runtime = examination.runtime();
        byte[] stamp = runtime.store().read(tx -> StateRoot.stamp(tx, token.id()));
        // What only a login shows is not kept for other readers.
        CertificateSurvey.Result result = examination
                .user()
                .map(user -> new CertificateSurvey().advance(stamp, true, work -> work.accept(user)))
                .orElseGet(() -> runtime.clientServices()
                        .deadlines()
                        .certificates(token.id())
                        .advance(stamp, examination.isThorough(), work -> withoutLogin(runtime, token, work)));
        result.ends().forEach(end -> certificate(examination, end));
        if (result.ends().size() == CertificateSurvey.MOST
                && new Deadline(result.ends().get(CertificateSurvey.MOST - 1).notAfter(), examination.now())
                                .level(Level.URGENT)
                        != Level.OK) {
            examination
                    .warning(
                            FindingKind.CERTIFICATE,
                            "only the first " + CertificateSurvey.MOST + " certificates to expire are named")
                    .command(examination.command("cert list"));
        }
        if (result.unread() > 0) {
            examination.ok(
                    FindingKind.CERTIFICATE, "private certificates are not checked: add --keys, which needs a PIN");
        }
    }

    private static void withoutLogin(HsmRuntime runtime, TokenDescription token, Consumer<Session> work) {
        Application application = runtime.newApplication("findings");
        try {
            work.accept(runtime.sessions().open(application, token.slot(), Ckf.CKF_SERIAL_SESSION));
        } finally {
            runtime.closeApplication(application);
        }
    }

    private static void certificate(Examination examination, CertificateSurvey.End end) {
        String label = KeyWording.quoted(end.label());
        String subject = KeyWording.quoted(end.subject());
        Deadline deadline = new Deadline(end.notAfter(), examination.now());
        String command = examination.command("cert import FILE");
        deadline.report(
                        examination,
                        FindingKind.CERTIFICATE,
                        Level.URGENT,
                        end.position() == 0
                                ? "the certificate " + label + " for " + subject
                                : "the CA " + subject + " in the chain of " + label)
                .about(end.label() + (end.position() == 0 ? "" : " issuer " + end.position()))
                .advice("store a new " + (end.position() == 0 ? "one" : "chain") + " with `" + command
                        + "`. Retire a key that is no longer used, or delete the certificate")
                .command(command)
                .reveals(Detail.OBJECTS, "a stored certificate" + deadline.words(), "ferrohsm doctor");
    }

    static void openPgp(Examination examination, TokenDescription token) {
        for (OpenPgpExpiry expiry : examination.runtime().store().read(tx -> OpenPgpExpiries.watched(tx, token.id()))) {
            Deadline deadline = new Deadline(expiry.expires() * 1000, examination.now(), OpenPgpExpiry.NOTICE);
            deadline.report(
                            examination,
                            FindingKind.OPENPGP,
                            Level.ERROR,
                            "the OpenPGP key " + expiry.fingerprint() + ", or a subkey of it,")
                    .about(expiry.fingerprint())
                    .advice(
                            "extend it with `ferrohsm openpgp renew LABEL --expires 2y`, or with its offline primary key and"
                                    + " `ferrohsm cert import`, and publish it again. Retire a key that is no longer used")
                    .command(examination.command("openpgp renew LABEL --expires 2y"))
                    .reveals(Detail.OBJECTS, "an OpenPGP key" + deadline.words(), "ferrohsm doctor");
        }
    }

    static void revocationLists(Examination examination, TokenDescription token) {
        examination.runtime().clientServices().authorities().inUse(token.id()).stream()
                .filter(ca -> ca.isNamed() || ca.unlisted() > 0 || ca.list().isPresent())
                .forEach(ca -> list(examination, ca, "the revocation list of " + KeyWording.quoted(ca.subject()))
                        .about(ca.id())
                        .advice(
                                "sign a new list with `ferrohsm cert crl NAME`; if that version of the CA's key is retired, replace the certificates that it has issued")
                        .command(examination.command("cert crl NAME"))
                        .reveals(Detail.OBJECTS));
        examination.runtime().clientServices().authorities().inUse(token.id()).forEach(ca -> room(examination, ca));
    }

    private static void room(Examination examination, AuthorityStatus ca) {
        long entries = ca.list().map(ListInfo::entries).orElse(0L) + ca.unlisted();
        if (entries >= NEARLY_FULL) {
            String command = examination.command("cert crl NAME --omit-ended-before "
                    + LocalDate.ofInstant(Instant.ofEpochMilli(examination.now()), ZoneOffset.UTC)
                            .withDayOfMonth(1));
            examination
                    .warning(
                            FindingKind.REVOCATION_LIST,
                            "the revocation list of " + KeyWording.quoted(ca.subject()) + " has " + entries
                                    + " of at most " + AuthorityOperations.MAX_ENTRIES + " entries")
                    .about(ca.id() + " size")
                    .advice("leave out expired certificates with `" + command + "`, or move to a new CA")
                    .command(command)
                    .reveals(Detail.OBJECTS);
        }
    }

    private static Observation list(Examination examination, AuthorityStatus ca, String name) {
        FindingKind kind = FindingKind.REVOCATION_LIST;
        if (ca.list().isEmpty()) {
            return examination.warning(
                    kind,
                    name + " has never been signed, although "
                            + (ca.unlisted() > 0 ? "a certificate is revoked" : "certificates have its URL"));
        }
        ListInfo list = ca.list().get();
        Deadline deadline = Deadline.scheduled(list.thisUpdate(), list.nextUpdate(), examination.now());
        String refused = ", so verifiers that check it refuse every certificate";
        Observation found;
        if (deadline.hasPassed()) {
            found = examination.urgent(kind, name + deadline.words() + refused);
        } else if (list.thisUpdate() - examination.now() > CLOCKS_DIFFER.toMillis()) {
            found = examination.urgent(
                    kind,
                    name + " is dated " + Examination.moment(list.thisUpdate()) + ", which is in the future" + refused);
        } else if (ca.unlisted() > 0) {
            found = examination.warning(
                    kind, name + " lacks " + ca.unlisted() + (ca.unlisted() == 1 ? " revocation" : " revocations"));
        } else if (deadline.level(Level.URGENT) == Level.OK) {
            found = examination.ok(kind, name + " is valid until " + Examination.moment(deadline.end()));
        } else {
            found = examination.warning(kind, name + deadline.words());
        }
        return found.due(deadline.end());
    }
}
