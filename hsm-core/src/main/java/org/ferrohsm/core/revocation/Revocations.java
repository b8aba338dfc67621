// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.math.BigInteger;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.AuthorityOperations.AuthorityStatus;
import org.ferrohsm.core.admin.AuthorityOperations.Issued;
import org.ferrohsm.core.admin.AuthorityOperations.IssuedPage;
import org.ferrohsm.core.admin.AuthorityOperations.ListInfo;
import org.ferrohsm.core.admin.AuthorityOperations.Revocation;
import org.ferrohsm.core.admin.AuthorityOperations.RevocationReason;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.RowUpdates;
import org.ferrohsm.core.governance.RowUpdates.Planned;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.Gate;

/** Records what a CA has issued, and what has been revoked of that. Nothing here uses the key. */
public record Revocations(Registry registry, RowUpdates updates, Clock clock) {
    private static final int PAGE = 500;

    public Issued register(CaKey ca, byte[] der) {
        CertificateFacts certificate = CertificateFacts.read(der);
        ca.requireSigned(der, "the certificate");
        if (certificate.isRootOf(ca)) {
            return IssuedRow.of(certificate).view(null);
        }
        // Verifiers match a list's key identifier to the CA's certificate too, so that tells it if this one has none.
        Optional<ListIssuer> issuer = certificate.listIssuer().keyIdentifier().length > 0
                ? Optional.of(certificate.listIssuer())
                : ca.storedCertificate()
                        .map(own -> new ListIssuer(certificate.listIssuer().name(), own.keyIdentifier()));
        return change(ca, rows -> {
            Optional<IssuedRow> known = rows.issued(certificate.serial());
            // Issuing must not read the revocations, and a new certificate has none.
            Issued view = known.filter(row -> !row.isFromList())
                    .orElseGet(() -> IssuedRow.of(certificate))
                    .view(
                            known.isPresent()
                                    ? rows.revocation(certificate.serial()).orElse(null)
                                    : null);
            if (known.isPresent() && !known.get().isFromList()) {
                return new Planned<>(view, Optional.empty());
            }
            issuer.ifPresent(rows::offer);
            rows.add(certificate);
            return rows.saved(view, about(ca, AuditAction.CERT_ISSUE, IssuedRow.of(certificate)), null);
        });
    }

    public IssuedPage issued(CaKey ca, long from) {
        return read(ca, rows -> {
                    long all = rows.summary().certificates();
                    long first = Math.min(Math.max(from, 0), all);
                    long end = Math.min(first + PAGE, all);
                    return new IssuedPage(
                            LongStream.range(first, end)
                                    .mapToObj(rows::issued)
                                    .map(row -> row.view(
                                            rows.revocation(row.serial()).orElse(null)))
                                    .toList(),
                            end < all ? Optional.of(end) : Optional.empty());
                })
                .orElse(new IssuedPage(List.of(), Optional.empty()));
    }

    public Issued revoke(CaKey ca, String serialNumber, RevocationReason reason) {
        BigInteger serial = X509.serial(serialNumber);
        CertificateFacts own = ca.certificate();
        RevocationLists.requireSignsLists(own);
        if (own.isRootOf(ca) && own.serial().equals(serial)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "a root cannot revoke its own certificate: remove it from the CAs that verifiers trust");
        }
        return change(ca, rows -> {
            IssuedRow row = rows.issued(serial).orElseThrow(Revocations::unknown);
            Issued before = row.view(rows.revocation(serial).orElse(null));
            if (before.revocation().isPresent()) {
                return new Planned<>(before, Optional.empty());
            }
            if (!row.issuer().equals(IssuedRow.canonical(own.name()))) {
                throw Fault.ACTION_PROHIBITED.because(
                        "the CA issued it under another name than " + KeyWording.quoted(own.owner())
                                + ", so verifiers would not look for it in the list: import the CA's earlier certificate");
            }
            long now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toEpochMilli();
            rows.offer(ListIssuer.ofAuthority(own));
            rows.revoked().put(serial, new Revocation(now, reason, false));
            rows.saveRevoked();
            return rows.saved(
                    before, about(ca, AuditAction.CERT_REVOKE, row).detail("reason", reason.toString()), null);
        });
    }

    /** Without this, one mistaken or hostile revocation would leave approvers the choice of signing it or having no more lists. */
    public Issued unrevoke(CaKey ca, String serialNumber) {
        BigInteger serial = X509.serial(serialNumber);
        return change(ca, rows -> {
            IssuedRow row = rows.issued(serial).orElseThrow(Revocations::unknown);
            Revocation revocation = rows.revocation(serial).orElse(null);
            rows.revoked().remove(serial);
            if (revocation == null || revocation.listed()) {
                throw Fault.ACTION_PROHIBITED.because(
                        revocation == null
                                ? "the certificate is not revoked"
                                : "the revocation is in a signed list, and so is final: issue a new certificate");
            }
            rows.saveRevoked();
            String text = "take back the revocation of " + row.inWords(revocation.reason()) + " of "
                    + Instant.ofEpochMilli(revocation.time()) + " by the CA with the list " + ca.id();
            return rows.saved(
                    row.view(null),
                    about(ca, AuditAction.CERT_UNREVOKE, row),
                    administered(ca, AuditAction.CERT_UNREVOKE, text));
        });
    }

    /**
     * Lets later lists omit the revoked certificates that ended before a time, and returns how many those are. Each must be in a list
     * that was signed after its end (RFC 5280 section 3.3).
     */
    public long omitEnded(CaKey ca, long before) {
        if (before > clock.millis()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "lists can omit only certificates that have ended: choose a date in the past");
        }
        return change(ca, rows -> {
            long limit = Math.min(
                    before, rows.summary().list().map(ListInfo::thisUpdate).orElse(0L));
            List<BigInteger> ended = rows.published().stream()
                    .filter(serial -> rows.issued(serial)
                            .filter(row -> !row.isFromList() && row.notAfter() < limit)
                            .isPresent())
                    .toList();
            if (ended.isEmpty()) {
                return new Planned<>(0L, Optional.empty());
            }
            rows.omit(ended);
            String text = "let the revocation list " + ca.id() + " of " + KeyWording.version(ca.key()) + " omit "
                    + ended.size() + " revoked " + (ended.size() == 1 ? "certificate" : "certificates")
                    + " that ended before "
                    + Instant.ofEpochMilli(before)
                    + ". Whoever checks an earlier signature will no longer see that they were revoked";
            return rows.saved(
                    (long) ended.size(),
                    ca.event(AuditAction.OBJECT_CHANGE).detail("change", text),
                    administered(ca, AuditAction.OBJECT_CHANGE, text));
        });
    }

    /** Lets the CA's lists have the issuer that its certificate now gives them. That can void every revocation at once. */
    void changeIssuer(CaKey ca, ListIssuer wanted) {
        change(ca, rows -> {
            Optional<String> former = rows.otherIssuer(wanted);
            if (former.isEmpty()) {
                return new Planned<>(false, Optional.empty());
            }
            rows.put(wanted);
            String text = "CHANGE THE ISSUER of the revocation list " + ca.id() + " from " + former.get() + " to "
                    + wanted.inWords() + ", because the certificate of " + KeyWording.version(ca.key())
                    + " has changed. Verifiers will then find no list for the certificates that were issued before;"
                    + " to keep it, import the CA's earlier certificate";
            return rows.saved(
                    true,
                    ca.event(AuditAction.OBJECT_CHANGE).detail("change", text),
                    administered(ca, AuditAction.OBJECT_CHANGE, text));
        });
    }

    private static GovernedAction administered(CaKey ca, AuditAction action, String text) {
        return GovernedAction.onToken(
                ca.session().access().token(), Gate.requester(ca.session()), action, GovernedOperation.STATE, text);
    }

    public AuthorityStatus status(CaKey ca) {
        return read(ca, CaRows::summary)
                .orElseGet(() -> AuthorityRow.empty(ca.id()))
                .status();
    }

    /** Empty if the token has no such rows at all. */
    <T> Optional<T> read(CaKey ca, Function<CaRows, T> reader) {
        return registry.read(
                ca.session().access().token(), rows -> Optional.of(reader.apply(new CaRows(rows, ca.id()))));
    }

    <T> T change(CaKey ca, Function<CaRows, Planned<T>> planner) {
        return updates.make(ca.session().access().keys(), rows -> planner.apply(new CaRows(rows, ca.id())));
    }

    void changeWith(GovernedUse use, CaKey ca, Function<CaRows, Planned<?>> planner) {
        updates.makeWith(
                use,
                ca.session().access().keys(),
                rows -> planner.apply(new CaRows(rows, ca.id())).update());
    }

    private static AuditEvent.Builder about(CaKey ca, AuditAction action, IssuedRow row) {
        return ca.event(action).detail("serial", row.serial().toString(16)).detail("subject", row.subject());
    }

    private static HsmException unknown() {
        return Fault.OBJECT_HANDLE_INVALID.because(
                "this CA has no record of that serial number: see `ferrohsm cert issued`, or give the file with --certificate");
    }
}
