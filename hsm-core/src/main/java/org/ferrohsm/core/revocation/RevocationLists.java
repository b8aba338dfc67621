// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.AuthorityOperations.ListHash;
import org.ferrohsm.core.admin.AuthorityOperations.Revocation;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.CertificateWording;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.RowUpdates.Planned;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.service.DescribedSigning;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Makes a CA's revocation lists. The token builds the bytes and the approvers' sentence from the same rows, and signs nothing
 * else here: the caller only chooses the validity and the hash (ADR 70).
 */
public record RevocationLists(Revocations revocations, CryptoService crypto) {
    private static final int MAX_DAYS = 3650;

    /** As many as surely fit into a request. */
    private static final int MAX_NAMED = 50;

    private static final Duration LONGEST_WAIT = Duration.ofDays(30);

    /** The nodes of a cluster do not quite agree on the time. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    private static final long SECOND = 1000;

    /** A list before it is signed. {@code description} is what approvers read. */
    private record Draft(byte[] unsigned, ListSignature signature, String description) {}

    /** What a list is made from. {@code fresh} has the first entries that no list has had, in words. */
    private record State(
            CertificateFacts own,
            boolean hasOtherIssuer,
            BigInteger number,
            SortedMap<BigInteger, Revocation> entries,
            SortedMap<BigInteger, Long> invalidSince,
            List<String> fresh) {
        static State of(CertificateFacts own, CaRows rows) {
            return new State(
                    own,
                    rows.otherIssuer(ListIssuer.ofAuthority(own)).isPresent(),
                    rows.summary().number(),
                    rows.revoked(),
                    rows.invalidSince(),
                    rows.revoked().entrySet().stream()
                            .filter(entry -> !entry.getValue().listed())
                            .limit(MAX_NAMED)
                            .map(entry -> rows.issued(entry.getKey())
                                    .orElseGet(() -> IssuedRow.fromList(entry.getKey()))
                                    .inWords(entry.getValue().reason()))
                            .toList());
        }
    }

    public byte[] prepare(CaKey ca, long days, ListHash hash, Optional<byte[]> earlier) {
        if (days < 1 || days > MAX_DAYS) {
            throw Fault.ARGUMENTS_BAD.because("a list can be valid for 1 to " + MAX_DAYS + " days, not " + days);
        }
        State state = state(ca);
        if (state.hasOtherIssuer) {
            changeIssuer(ca, state.own);
        }
        return earlier.flatMap(unsigned -> rebuilt(ca, state, unsigned, OptionalLong.of(days), hash))
                .orElseGet(() -> draft(ca, state, revocations.clock().millis(), days, hash))
                .unsigned;
    }

    public byte[] sign(CaKey ca, byte[] unsigned) {
        State state = state(ca);
        if (state.hasOtherIssuer) {
            throw outdated();
        }
        Draft draft = Stream.of(ListHash.values())
                .flatMap(hash -> rebuilt(ca, state, unsigned, OptionalLong.empty(), hash).stream())
                .findFirst()
                .orElseThrow(RevocationLists::outdated);
        DescribedSigning.Signed signed = new DescribedSigning(crypto, draft.description)
                .sign(
                        ca.session(),
                        MechanismCall.of(draft.signature.mechanism()),
                        ca.session().access().stored(ca.key()),
                        draft.unsigned);
        byte[] list = draft.signature.assemble(draft.unsigned, signed.signature());
        Function<CaRows, Planned<Taken>> publishing = taking(ca, list, "signed").andThen(planned -> {
            if (!planned.result().isPublished) {
                throw outdated();
            }
            return planned;
        });
        // In one transaction, so that no approval is spent on a list that is not published.
        signed.use()
                .ifPresentOrElse(
                        use -> revocations.changeWith(use, ca, publishing::apply),
                        () -> revocations.change(ca, publishing));
        return list;
    }

    public long merge(CaKey ca, byte[] list) {
        return revocations.change(ca, taking(ca, list, "imported")).missing;
    }

    private State state(CaKey ca) {
        CertificateFacts own = ca.certificate();
        requireSignsLists(own);
        return revocations
                .read(ca, rows -> State.of(own, rows))
                .orElseGet(() -> new State(
                        own,
                        false,
                        BigInteger.ZERO,
                        Collections.emptySortedMap(),
                        Collections.emptySortedMap(),
                        List.of()));
    }

    private void changeIssuer(CaKey ca, CertificateFacts own) {
        try {
            revocations.changeIssuer(ca, ListIssuer.ofAuthority(own));
        } catch (HsmException e) {
            throw e.request() == null
                    ? e
                    : e.withPrefix(
                            "the CA's certificate has another name or key identifier than its records, so verifiers would"
                                    + " not match the list: import the earlier certificate. For a change of the issuer, ");
        }
    }

    /** The draft that has exactly these bytes, if the token would still make it for their time. */
    private Optional<Draft> rebuilt(CaKey ca, State state, byte[] unsigned, OptionalLong wanted, ListHash hash) {
        ListContent saved;
        try {
            saved = ListContent.readUnsigned(unsigned);
        } catch (HsmException e) {
            return Optional.empty();
        }
        long now = revocations.clock().millis();
        long days = Duration.ofMillis(saved.nextUpdate() - saved.thisUpdate()).toDays();
        if (days < 1
                || days > MAX_DAYS
                || days != wanted.orElse(days)
                || saved.nextUpdate() <= now
                || saved.thisUpdate() > now + SKEW.toMillis()
                || saved.thisUpdate() < now - LONGEST_WAIT.toMillis()) {
            return Optional.empty();
        }
        // The milliseconds are only in the number, and do not matter if that is ahead of the clock.
        long time = saved.thisUpdate()
                + saved.number().mod(BigInteger.valueOf(SECOND)).longValue();
        return Optional.of(draft(ca, state, time, days, hash)).filter(draft -> Arrays.equals(draft.unsigned, unsigned));
    }

    private static Draft draft(CaKey ca, State state, long time, long days, ListHash hash) {
        CertificateFacts own = state.own;
        long start = time - time % SECOND;
        // Verifiers take a certificate for valid until the date of its revocation, which a wrong clock may have put
        // ahead.
        SortedMap<BigInteger, Revocation> entries = new TreeMap<>(state.entries);
        entries.replaceAll((serial, entry) ->
                entry.time() > start + SKEW.toMillis() ? new Revocation(start, entry.reason(), entry.listed()) : entry);
        ListContent content = new ListContent(
                own.subject(),
                // It follows the clock, so that it still rises after a restore.
                state.number.add(BigInteger.ONE).max(BigInteger.valueOf(time)),
                start,
                start + Duration.ofDays(days).toMillis(),
                entries,
                state.invalidSince);
        ListSignature signature = ListSignature.of(ca, hash);
        return new Draft(
                content.encode(signature.algorithm(), own.keyIdentifier()),
                signature,
                "sign a revocation list of " + CertificateWording.name(own.name()) + " with "
                        + KeyWording.version(ca.key())
                        + ", valid from " + Instant.ofEpochMilli(start) + " until "
                        + Instant.ofEpochMilli(content.nextUpdate()) + ", which " + changes(state));
    }

    private static String changes(State state) {
        long kept = state.entries.values().stream().filter(Revocation::listed).count();
        long added = state.entries.size() - kept;
        long unnamed = added - state.fresh.size();
        return "keeps " + kept + (kept == 1 ? " entry" : " entries") + " and adds "
                + (added == 0 ? "none" : added + ": " + String.join(", ", state.fresh))
                + (unnamed == 0 ? "" : ", and " + unnamed + " NOT SHOWN here, so check the unsigned list");
    }

    static void requireSignsLists(CertificateFacts own) {
        if (!own.signsLists()) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("the certificate of " + KeyWording.quoted(own.owner())
                    + (own.isAuthority() ? " lacks the key usage cRLSign" : " is not a CA certificate")
                    + ", so verifiers would reject its lists: have it issued again with --ca");
        }
    }

    private record Taken(long missing, boolean isPublished) {}

    /** Makes a signed list's entries final. It is published unless that would take an entry or a number back, or verifiers would match it to other certificates. */
    private static Function<CaRows, Planned<Taken>> taking(CaKey ca, byte[] der, String how) {
        ListContent list = ListContent.read(der);
        ca.requireSigned(der, "the revocation list");
        ListIssuer issuer = ListIssuer.ofList(der);
        return rows -> {
            SortedMap<BigInteger, Revocation> revoked = rows.revoked();
            boolean isNewer = list.number().compareTo(rows.summary().number()) > 0;
            Set<BigInteger> published = rows.published();
            boolean publishes = isNewer
                    && list.nextUpdate() > 0
                    && list.entries().keySet().containsAll(published)
                    && ListIssuer.isComplete(der)
                    && rows.otherIssuer(issuer).isEmpty();
            List<BigInteger> unlisted = list.entries().keySet().stream()
                    .filter(serial ->
                            rows.revocation(serial).filter(Revocation::listed).isEmpty())
                    .toList();
            Taken taken = new Taken(
                    unlisted.stream()
                            .filter(serial -> !revoked.containsKey(serial))
                            .count(),
                    publishes);
            Map<BigInteger, Long> dates = new TreeMap<>(list.invalidSince());
            dates.keySet()
                    .removeIf(serial -> !revoked.containsKey(serial)
                            && rows.revocation(serial).isPresent());
            boolean addsDates = rows.addInvalidSince(dates);
            if (!isNewer && unlisted.isEmpty() && !addsDates) {
                return new Planned<>(taken, Optional.empty());
            }
            for (BigInteger serial : unlisted) {
                revoked.put(serial, list.entries().get(serial));
                if (rows.issued(serial).isEmpty()) {
                    rows.put(IssuedRow.fromList(serial));
                }
            }
            rows.saveRevoked(publishes ? list.entries().keySet() : published);
            rows.add(list, publishes ? Optional.of(der) : Optional.empty());
            return rows.saved(
                    taken,
                    ca.event(AuditAction.CRL_UPDATE)
                            .requestHash(HostJce.sha256().digest(der))
                            .detail("list", ca.id())
                            .detail("number", list.number().toString())
                            .detail("entries", list.entries().size())
                            .detail("source", how),
                    null);
        };
    }

    private static HsmException outdated() {
        return Fault.OPERATION_ACTIVE.because(
                "the CA's revocations, list or certificate have changed since this list was prepared: run the command again");
    }
}
