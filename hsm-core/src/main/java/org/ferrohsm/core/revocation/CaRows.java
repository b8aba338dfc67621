// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.AuthorityOperations.Revocation;
import org.ferrohsm.core.admin.AuthorityOperations.RevocationReason;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.RowUpdates.Planned;
import org.ferrohsm.core.governance.RowUpdates.Update;
import org.ferrohsm.store.entry.EntryKind;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one CA key in one transaction, and the changes to them (docs/spec/revocation.md). What decides a list is in the
 * book, so that nobody can put an older row back. The certificates are beside it, so that their number costs nothing.
 */
final class CaRows {
    static final String SUMMARY = "ca/summary/";
    static final String LIST = "ca/list/";
    private static final String REVOKED = "ca/revoked/";
    private static final String INVALID = "ca/invalid/";
    private static final String ISSUER = "ca/issuer/";

    private final Registry.Rows rows;
    private final Map<String, byte[]> changed = new TreeMap<>();
    private final Map<String, byte[]> beside = new TreeMap<>();
    private AuthorityRow summary;
    private @Nullable SortedMap<BigInteger, Revocation> revoked;

    CaRows(Registry.Rows rows, String id) {
        this.rows = rows;
        summary = rows.get(SUMMARY + id).map(AuthorityRow::decode).orElseGet(() -> AuthorityRow.empty(id));
    }

    AuthorityRow summary() {
        return summary;
    }

    /** The caller may change them, and then calls {@link #saveRevoked}. */
    SortedMap<BigInteger, Revocation> revoked() {
        if (revoked == null) {
            revoked = rows.get(REVOKED + summary.id()).map(CaRows::decode).orElseGet(TreeMap::new);
        }
        return revoked;
    }

    /** The invalidity dates from imported lists. They have a row of their own. */
    SortedMap<BigInteger, Long> invalidSince() {
        SortedMap<BigInteger, Long> times = new TreeMap<>();
        rows.get(INVALID + summary.id())
                .ifPresent(row -> RowFields.decode(row, all -> RowFields.list(all, 2, CaRows::invalidity))
                        .forEach(entry -> times.put(entry.getKey(), entry.getValue())));
        return times;
    }

    private static Map.Entry<BigInteger, Long> invalidity(RecordFields fields) {
        return Map.entry(new BigInteger(fields.anyBytes(1)), fields.number(2));
    }

    /** Adds the dates of certificates that have none yet, and says whether there were any. */
    boolean addInvalidSince(Map<BigInteger, Long> found) {
        SortedMap<BigInteger, Long> times = invalidSince();
        if (times.keySet().containsAll(found.keySet())) {
            return false;
        }
        found.forEach((serial, time) -> times.putIfAbsent(serial, time));
        saveInvalidSince(times);
        return true;
    }

    private void saveInvalidSince(SortedMap<BigInteger, Long> times) {
        RecordFields row = RowFields.begin();
        RowFields.putList(row, 2, List.copyOf(times.entrySet()), entry -> {
            RecordFields fields = new RecordFields();
            fields.put(1, entry.getKey().toByteArray());
            fields.put(2, entry.getValue());
            return fields;
        });
        changed.put(INVALID + summary.id(), CborWriter.encode(row.dictionary()));
    }

    /** What the CA's lists must have. Release 1.0.0 records it only in the published list. */
    Optional<ListIssuer> issuer() {
        return rows.get(ISSUER + summary.id())
                .map(ListIssuer::decode)
                .or(() -> rows.get(LIST + summary.id()).map(ListIssuer::ofList));
    }

    /** The recorded issuer in words, if it is not {@code wanted}. Without one, the first certificate tells at least the name. */
    Optional<String> otherIssuer(ListIssuer wanted) {
        Optional<ListIssuer> recorded = issuer();
        if (recorded.isPresent() || summary.certificates() == 0) {
            return recorded.filter(issuer -> !issuer.matches(wanted)).map(ListIssuer::inWords);
        }
        return Optional.of(issued(0).issuer())
                .filter(name -> !name.isEmpty() && !name.equals(wanted.canonicalName()))
                .map(name -> KeyWording.quoted(summary.subject()));
    }

    void put(ListIssuer issuer) {
        changed.put(ISSUER + summary.id(), issuer.encode());
    }

    /** Records the issuer, unless the CA has one already. */
    void offer(ListIssuer issuer) {
        if (summary.list().isEmpty()
                && rows.get(ISSUER + summary.id()).isEmpty()
                && otherIssuer(issuer).isEmpty()) {
            put(issuer);
        }
    }

    /** The entries of the list that is published, without those that have been omitted since. */
    Set<BigInteger> published() {
        return rows.get(LIST + summary.id()).stream()
                .flatMap(list -> ListContent.read(list).entries().keySet().stream())
                .filter(serial -> revoked().containsKey(serial))
                .collect(Collectors.toSet());
    }

    /** A certificate's revocation, also if lists omit it. */
    Optional<Revocation> revocation(BigInteger serial) {
        return Optional.ofNullable(revoked().get(serial))
                .or(() -> stored(omittedName(serial)).map(CaRows::decodeOmitted));
    }

    /** Moves revocations to rows of their own, which no list is made from. */
    void omit(List<BigInteger> serials) {
        SortedMap<BigInteger, Long> times = invalidSince();
        int timesBefore = times.size();
        for (BigInteger serial : serials) {
            Revocation revocation = Objects.requireNonNull(revoked().remove(serial));
            RecordFields fields = RowFields.begin();
            fields.put(2, revocation.time());
            fields.put(3, revocation.reason().code());
            fields.put(4, times.remove(serial));
            beside.put(omittedName(serial), CborWriter.encode(fields.dictionary()));
        }
        if (times.size() < timesBefore) {
            saveInvalidSince(times);
        }
        saveRevoked();
    }

    private static Revocation decodeOmitted(byte[] row) {
        return RowFields.decode(row, fields -> {
            fields.optionalNumber(4);
            return new Revocation(
                    fields.number(2),
                    RevocationReason.of(fields.number(3)).orElseThrow(IllegalArgumentException::new),
                    true);
        });
    }

    private String omittedName(BigInteger serial) {
        return prefix() + "omitted/" + serial.toString(16);
    }

    void saveRevoked() {
        saveRevoked(published());
    }

    void saveRevoked(Set<BigInteger> published) {
        ListContent.requireRoom(revoked().size());
        changed.put(REVOKED + summary.id(), encode(revoked()));
        summary = summary.counting(
                summary.certificates(),
                revoked().keySet().stream()
                        .filter(serial -> !published.contains(serial))
                        .count());
    }

    IssuedRow issued(long position) {
        return IssuedRow.decode(stored(name(position))
                .orElseThrow(() -> Fault.DEVICE_ERROR.because(
                        "the record of an issued certificate is gone: restore the store from a backup")));
    }

    Optional<IssuedRow> issued(BigInteger serial) {
        return position(serial).map(this::issued);
    }

    private Optional<Long> position(BigInteger serial) {
        return stored(name(serial)).map(bytes -> ByteBuffer.wrap(bytes).getLong());
    }

    void add(CertificateFacts certificate) {
        put(IssuedRow.of(certificate));
        summary = summary.with(certificate);
    }

    void put(IssuedRow row) {
        long position = position(row.serial()).orElse(summary.certificates());
        beside.put(name(position), row.encode());
        beside.put(
                name(row.serial()),
                ByteBuffer.allocate(Long.BYTES).putLong(position).array());
        summary = summary.counting(Math.max(summary.certificates(), position + 1), summary.unlisted());
    }

    /** Notes the number of a signed list, and publishes it if {@code der} is given. */
    void add(ListContent list, Optional<byte[]> der) {
        der.ifPresent(bytes -> changed.put(LIST + summary.id(), bytes));
        summary = summary.with(list, der.isPresent());
    }

    /** All changes so far. */
    <T> Planned<T> saved(T result, AuditEvent.Builder event, @Nullable GovernedAction action) {
        changed.put(SUMMARY + summary.id(), summary.encode());
        return new Planned<>(result, Optional.of(new Update(changed, beside, event, action)));
    }

    private Optional<byte[]> stored(String id) {
        return rows.state().beside(rows.tx(), rows.state().entry(EntryKind.ISSUED, id));
    }

    private String name(long position) {
        return prefix() + position;
    }

    private String name(BigInteger serial) {
        return prefix() + "serial/" + serial.toString(16);
    }

    /** Each initialisation of the token has its own rows. */
    private String prefix() {
        return rows.initialisation() + "/" + summary.id() + "/";
    }

    private static byte[] encode(SortedMap<BigInteger, Revocation> revocations) {
        RecordFields row = RowFields.begin();
        RowFields.putList(row, 2, List.copyOf(revocations.entrySet()), entry -> {
            RecordFields fields = new RecordFields();
            fields.put(1, entry.getKey().toByteArray());
            fields.put(2, entry.getValue().time());
            fields.put(3, entry.getValue().reason().code());
            fields.put(4, entry.getValue().listed() ? 1 : 0);
            return fields;
        });
        return CborWriter.encode(row.dictionary());
    }

    private static SortedMap<BigInteger, Revocation> decode(byte[] row) {
        SortedMap<BigInteger, Revocation> revocations = new TreeMap<>();
        RowFields.decode(row, all -> RowFields.list(all, 2, CaRows::entry))
                .forEach(entry -> revocations.put(entry.getKey(), entry.getValue()));
        return revocations;
    }

    private static Map.Entry<BigInteger, Revocation> entry(RecordFields fields) {
        return Map.entry(
                new BigInteger(fields.anyBytes(1)),
                new Revocation(
                        fields.number(2),
                        RevocationReason.of(fields.number(3)).orElseThrow(IllegalArgumentException::new),
                        fields.number(4) == 1));
    }
}
