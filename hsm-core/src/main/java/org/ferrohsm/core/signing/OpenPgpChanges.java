// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.signing.OpenPgpWording.fingerprints;
import static org.ferrohsm.core.signing.OpenPgpWording.names;
import static org.ferrohsm.core.signing.OpenPgpWording.until;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.OpenPgpChange;
import org.ferrohsm.core.admin.OpenPgpChange.AddSubkey;
import org.ferrohsm.core.admin.OpenPgpChange.AddUserId;
import org.ferrohsm.core.admin.OpenPgpChange.Cause;
import org.ferrohsm.core.admin.OpenPgpChange.CertifySuccessor;
import org.ferrohsm.core.admin.OpenPgpChange.Renew;
import org.ferrohsm.core.admin.OpenPgpChange.RevokeKey;
import org.ferrohsm.core.admin.OpenPgpChange.RevokeSubkey;
import org.ferrohsm.core.admin.OpenPgpChange.RevokeUserId;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.openpgp.Amendment;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.signing.OpenPgpWriter.Kind;
import org.ferrohsm.core.signing.OpenPgpWriter.Proposal;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;

/**
 * What the primary key of one stored certificate can add to it. Each change is planned, and said in words, from the same values. One that
 * would add nothing succeeds without a request.
 */
record OpenPgpChanges(OpenPgpWriter writer, HsmObject primary, OpenPgpCertificate certificate, Instant now) {
    private static final int LONGEST_USER_ID = 200;

    OpenPgpCertificate apply(OpenPgpChange change) {
        if (change instanceof RevokeKey order) {
            return amend(
                    Kind.REVOCATION,
                    amendment().revoke(certificate.key(), order.cause()),
                    "REVOKE the OpenPGP key " + name() + because(order.cause()));
        }
        requireNotRevoked();
        if (change instanceof Renew order) {
            return renew(order);
        }
        if (change instanceof AddUserId order) {
            requireUserId(order.userId());
            return certificate.userIds().contains(order.userId())
                    ? certificate
                    : amend(
                            Kind.AMENDMENT,
                            amendment().addUserId(order.userId()),
                            "add the user ID " + names(List.of(order.userId())) + " to the OpenPGP key " + name());
        }
        if (change instanceof RevokeUserId order) {
            return revokeUserId(order.userId());
        }
        if (change instanceof AddSubkey order) {
            return addSubkey(NamedKeys.stored(store().session(), order.version()), expiry(order.expires()));
        }
        if (change instanceof RevokeSubkey order) {
            OpenPgpKey subkey = subkey(order.fingerprint());
            return amend(
                    Kind.REVOCATION,
                    amendment().revoke(subkey, order.cause()),
                    "revoke the subkey " + described(subkey) + " of the OpenPGP key " + name()
                            + because(order.cause()));
        }
        return certify(OpenPgpCertificate.read(((CertifySuccessor) change).certificate()));
    }

    /** Leaves the key with one user ID, and without an expiry. */
    OpenPgpCertificate replace(String userId) {
        requireNotRevoked();
        List<String> others = certificate.userIds().stream()
                .filter(each -> !each.equals(userId))
                .toList();
        Amendment amendment = renewal(userId::equals, Optional.empty(), subkeysAtHand());
        if (!certificate.userIds().contains(userId)) {
            amendment.addUserId(userId, Optional.empty());
        }
        others.forEach(amendment::revokeUserId);
        return write(
                Kind.REPLACEMENT,
                amendment,
                "certify " + KeyWording.version(primary) + " as " + names(List.of(userId))
                        + " for OpenPGP, with the fingerprint "
                        + certificate.key().fingerprint()
                        + (others.isEmpty() ? "" : ", in place of " + names(others))
                        + ", " + until(Optional.empty()) + andSubkeys(subkeysAtHand()),
                Optional.empty());
    }

    private OpenPgpCertificate renew(Renew order) {
        if (order.expires().isEmpty()) {
            if (!order.subkeys().isEmpty()) {
                throw Fault.ARGUMENTS_BAD.because("subkeys can be named only with an expiry");
            }
            return amend(
                    Kind.UPKEEP,
                    amendment().strengthen(this::isAtHand),
                    "renew the OpenPGP key " + name()
                            + ": repeat its self-signatures that have SHA-1 with a stronger hash");
        }
        Optional<Instant> expires = expiry(order.expires().get());
        List<OpenPgpKey> subkeys = Stream.concat(
                        subkeysAtHand().stream(), order.subkeys().stream().map(this::subkey))
                .distinct()
                .toList();
        subkeys.stream().filter(certificate::isRevoked).findAny().ifPresent(subkey -> {
            throw Fault.ARGUMENTS_BAD.because(
                    "the subkey " + subkey.fingerprint() + " is revoked, and cannot be renewed");
        });
        return amend(
                Kind.UPKEEP,
                renewal(userId -> true, expires, subkeys),
                "renew the OpenPGP key " + name() + ", " + until(expires) + andSubkeys(subkeys));
    }

    private Amendment renewal(Predicate<String> userIds, Optional<Instant> expires, List<OpenPgpKey> subkeys) {
        Amendment amendment = amendment().strengthen(this::isAtHand).renew(userIds, expires);
        subkeys.forEach(subkey -> amendment.renewSubkey(subkey, expires, isAtHand(subkey)));
        return amendment;
    }

    /** A subkey without an expiry of its own lives as long as its primary key. */
    private String andSubkeys(List<OpenPgpKey> renewed) {
        List<OpenPgpKey> outside = certificate.signingKeys().stream()
                .filter(each -> !each.equals(certificate.key())
                        && store().member(certificate, each).isEmpty())
                .filter(each -> renewed.contains(each) || certificate.endsWithPrimaryKey(each, now))
                .toList();
        return (renewed.isEmpty()
                        ? ""
                        : ", and likewise the subkeys "
                                + KeyWording.some(
                                        renewed.stream().map(this::described).toList()))
                + (outside.isEmpty()
                        ? ""
                        : "; this extends signing subkeys that are OUTSIDE the token: " + fingerprints(outside));
    }

    private String described(OpenPgpKey subkey) {
        return subkey.fingerprint()
                + store().member(certificate, subkey)
                        .map(key -> " (" + KeyWording.version(key) + ")")
                        .orElse("");
    }

    /** Retired ones count too, because gpg refuses even the earlier signatures of a subkey that has expired. */
    private List<OpenPgpKey> subkeysAtHand() {
        return certificate.signingKeys().stream()
                .filter(each -> !each.equals(certificate.key()))
                .filter(each -> store().member(certificate, each)
                        .filter(key -> store().state(key) != KeyState.COMPROMISED)
                        .isPresent())
                .toList();
    }

    private boolean isAtHand(OpenPgpKey key) {
        return store().member(certificate, key)
                .filter(each -> store().state(each) == KeyState.ACTIVE)
                .isPresent();
    }

    private OpenPgpCertificate revokeUserId(String userId) {
        if (certificate.revokedUserIds().contains(userId)) {
            return certificate;
        }
        if (!certificate.userIds().contains(userId)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the OpenPGP key has no such user ID, only " + names(certificate.userIds()));
        }
        if (certificate.userIds().size() == 1) {
            throw Fault.ARGUMENTS_BAD.because(
                    "that is the key's last user ID: first add another with `ferrohsm openpgp add-user-id`");
        }
        // The expiry may be only on the user ID that goes.
        return amend(
                Kind.AMENDMENT,
                amendment()
                        .renew(each -> !each.equals(userId), certificate.expires())
                        .revokeUserId(userId),
                "revoke the user ID " + names(List.of(userId)) + " of the OpenPGP key " + name());
    }

    private OpenPgpCertificate addSubkey(HsmObject key, Optional<Instant> expires) {
        if (key.objectClass() != Cko.CKO_PRIVATE_KEY) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("a subkey must be the private key of a key pair");
        }
        KeyType type = OpenPgpWriter.method(key).type();
        Optional<OpenPgpKey> member = certificate.keyFor(OpenPgpStore.publicKey(key));
        Optional<OpenPgpCertificate> own = store().of(key);
        if (own.isPresent() || member.isPresent()) {
            if (member.filter(each -> own.isPresent() && !each.equals(certificate.key()))
                    .filter(each -> certificate.canSign(each, now))
                    .isPresent()) {
                return certificate;
            }
            throw Fault.OPERATION_ACTIVE.because(KeyWording.version(key) + " already belongs to the OpenPGP key "
                    + own.orElse(certificate).key().fingerprint() + ": generate a new key for the subkey");
        }
        OpenPgpKey subkey = OpenPgpKey.of(type, OpenPgpStore.publicKey(key), OpenPgpCertificates.created(key));
        ActivePolicy active = writer.signing()
                .governance()
                .activePolicy(store().session().access().token());
        Predicate<HsmObject> isFree = each ->
                active != null && !active.policy().alwaysAsks(GovernedOperation.SIGN, GovernedAction.facts(each));
        return write(
                Kind.AMENDMENT,
                amendment().addSubkey(subkey, expires),
                "add " + KeyWording.version(key) + " to the OpenPGP key " + name() + " as the signing subkey "
                        + subkey.fingerprint() + ", " + until(expires)
                        + (isFree.test(key) ? "; it signs WITHOUT VOTES" : "")
                        + (mayBeOutside(key) ? "; a copy of it may be OUTSIDE the token" : "")
                        + (isFree.test(primary) && !store().hasSubkeys(certificate.key())
                                ? "; the primary key has signed without votes so far, and may have bound other subkeys"
                                : "")
                        + (primary.attributes().flag(Cka.CKA_EXTRACTABLE) ? "; the primary key can be exported" : ""),
                Optional.of(key));
    }

    private static boolean mayBeOutside(HsmObject key) {
        return !LongStream.of(Cka.CKA_LOCAL, Cka.CKA_NEVER_EXTRACTABLE, Cka.CKA_ALWAYS_SENSITIVE)
                .allMatch(key.attributes()::flag);
    }

    private OpenPgpCertificate certify(OpenPgpCertificate given) {
        OpenPgpKey next = given.key();
        if (certificate.keys().contains(next)
                || given.isRevoked(next)
                || given.userIds().isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("a successor must be another OpenPGP key, which has not been revoked");
        }
        Function<Optional<OpenPgpCertificate>, Optional<OpenPgpCertificate>> same =
                found -> found.filter(each -> each.key().equals(next));
        Optional<OpenPgpCertificate> stored = same.apply(store().of(next));
        OpenPgpCertificate successor = stored.orElse(given);
        Amendment amendment = Amendment.certifying(successor, certificate.key(), now);
        if (amendment.size() == 0) {
            return successor;
        }
        String description = "certify the OpenPGP key " + next.fingerprint() + " of " + names(successor.userIds())
                + (stored.isPresent() ? ", whose certificate is in this token," : ", which is OUTSIDE this token,")
                + " as the successor of the OpenPGP key " + name();
        requireEdit();
        return writer.write(
                new Proposal(
                        Kind.UPKEEP,
                        description,
                        pack(description.getBytes(UTF_8), successor.encoded()),
                        tx -> pack(
                                OpenPgpWriter.bytes(store().of(tx, primary)),
                                OpenPgpWriter.bytes(same.apply(store().of(tx, next)))),
                        Map.of(certificate.key(), primary),
                        amendment.size(),
                        Stream.concat(certificate.keys().stream(), successor.keys().stream())
                                .toList(),
                        amendment::apply,
                        (tx, result) -> stored.ifPresent(old -> store().put(tx, result))),
                pack(certificate.encoded(), OpenPgpWriter.bytes(stored)),
                "");
    }

    private OpenPgpCertificate amend(Kind kind, Amendment amendment, String description) {
        return write(kind, amendment, description, Optional.empty());
    }

    /** {@code added} is the key that becomes a subkey. */
    private OpenPgpCertificate write(Kind kind, Amendment amendment, String description, Optional<HsmObject> added) {
        if (amendment.size() == 0) {
            return certificate;
        }
        amendment.requireRoom();
        requireEdit();
        Map<OpenPgpKey, HsmObject> signers = new LinkedHashMap<>(Map.of(certificate.key(), primary));
        amendment
                .signingSubkeys()
                .forEach(subkey -> signers.put(
                        subkey, added.or(() -> store().usable(subkey)).orElseThrow()));
        return writer.write(
                new Proposal(
                        kind,
                        description,
                        pack(description.getBytes(UTF_8), amendment.summary()),
                        tx -> pack(
                                OpenPgpWriter.bytes(store().of(tx, primary)),
                                OpenPgpWriter.bytes(added.flatMap(key -> store().of(tx, key)))),
                        signers,
                        amendment.size(),
                        certificate.keys(),
                        amendment::apply,
                        (tx, result) -> {
                            store().put(tx, result);
                            added.ifPresent(key -> store().link(tx, key, result.key()));
                        }),
                pack(certificate.encoded(), new byte[0]),
                added.isPresent() ? OpenPgpCertificates.EARLIER : "");
    }

    private void requireEdit() {
        writer.signing()
                .gate()
                .rights()
                .require(
                        store().session(),
                        AuditAction.OBJECT_CHANGE,
                        primary,
                        Right.EDIT,
                        "changing an OpenPGP certificate");
    }

    private void requireNotRevoked() {
        if (certificate.isRevoked(certificate.key())) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "the OpenPGP key " + certificate.key().fingerprint() + " is revoked, and that cannot be undone");
        }
    }

    static void requireUserId(String userId) {
        if (userId.isBlank()
                || userId.length() > LONGEST_USER_ID
                || !Printable.line(userId).equals(userId)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a user ID must be one line of 1 to 200 visible characters, such as Example <release@example.org>");
        }
    }

    private OpenPgpKey subkey(String fingerprint) {
        List<OpenPgpKey> subkeys = certificate.subkeys();
        return subkeys.stream()
                .filter(each -> each.isNamed(fingerprint))
                .findFirst()
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the OpenPGP key has no such subkey"
                        + (subkeys.isEmpty() ? "" : ", only " + fingerprints(subkeys))));
    }

    private Optional<Instant> expiry(long seconds) {
        if (seconds == OpenPgpChange.NEVER) {
            return Optional.empty();
        }
        if (seconds <= now.getEpochSecond() || seconds > OpenPgpChange.LATEST) {
            throw Fault.ARGUMENTS_BAD.because("the expiry must be in the future, and before 2106");
        }
        return Optional.of(Instant.ofEpochSecond(seconds));
    }

    private String name() {
        return certificate.key().fingerprint() + " of " + names(certificate.userIds());
    }

    private static String because(Cause cause) {
        return " as " + cause + ". This cannot be undone, and "
                + (cause == Cause.COMPROMISED ? "all verifiers" : "gpg and apt")
                + " will refuse its earlier signatures too";
    }

    private static byte[] pack(byte[] first, byte[] second) {
        return KeyAction.SignFiles.pack(List.of(first, second));
    }

    private Amendment amendment() {
        return new Amendment(certificate, now);
    }

    private OpenPgpStore store() {
        return writer.store();
    }
}
