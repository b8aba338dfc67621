// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.signing.OpenPgpWording.names;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction.CertifyOpenPgp;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.OpenPgpChange;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.openpgp.Amendment;
import org.ferrohsm.core.openpgp.HashState;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.core.service.BatchSigning;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.signing.OpenPgpWriter.Kind;
import org.ferrohsm.core.signing.OpenPgpWriter.Proposal;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * The OpenPGP certificate of each version, which is its primary key or one of its subkeys. Storing one takes a signature, so the rules
 * for signing decide what a key is published as.
 */
public record OpenPgpCertificates(BatchSigning signing, NamedKeys named) {
    /** The token cannot tell what the digests that it has signed were of. */
    static final String EARLIER =
            "; any bare signature that the key has made so far can pass for an OpenPGP signature too";

    /** 2000-01-01. Some programs take a time of zero for an error. */
    private static final long UNKNOWN_AGE = 946_684_800_000L;

    /** With its armor and later signatures, a certificate must stay a file that can be read. */
    private static final int LARGEST_IMPORT = 512 * 1024;

    /** A key as its signatures name it, and the primary key by which people know it. */
    record Issuer(OpenPgpKey key, OpenPgpKey primary) {}

    public Optional<OpenPgpCertificate> find(Session session, HsmObject key) {
        return store(session).of(key);
    }

    /** Refuses a key whose signatures verifiers would refuse. */
    Issuer issuer(Session session, HsmObject key) {
        OpenPgpStore store = store(session);
        OpenPgpCertificate certificate = require(store, key);
        store.watch(key, certificate);
        OpenPgpKey member = certificate.keyFor(OpenPgpStore.publicKey(key)).orElseThrow();
        if (!certificate.canSign(member, named.clock().instant())) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(OpenPgpWording.refusal(certificate, member));
        }
        if (member.equals(certificate.key())) {
            requireNoWayRoundSubkeys(store, key, certificate);
        }
        return new Issuer(member, certificate.key());
    }

    /** Verifiers take the primary key's signature wherever they take a subkey's, also after that has been destroyed. */
    private void requireNoWayRoundSubkeys(OpenPgpStore store, HsmObject primary, OpenPgpCertificate certificate) {
        ActivePolicy active =
                signing.governance().activePolicy(store.session().access().token());
        if (active != null
                && active.policy().protectsNames()
                && store.hasSubkeys(certificate.key())
                && active.policy()
                        .approvalFor(GovernedOperation.SIGN, GovernedAction.facts(primary))
                        .isEmpty()) {
            throw Reason.POLICY_DENIED.because("the policy does not allow it: " + KeyWording.version(primary)
                    + " is a primary key with subkeys, and no rule asks for approval of its signatures."
                    + " Sign with the subkey");
        }
    }

    /** Has the primary key of a version's certificate add to it. */
    public OpenPgpCertificate change(Session session, HsmObject key, OpenPgpChange change) {
        OpenPgpStore store = store(session);
        OpenPgpCertificate certificate = require(store, key);
        HsmObject primary = certificate.key().is(OpenPgpStore.publicKey(key))
                ? key
                : store.usable(certificate.key()).orElseThrow(() -> offline(key));
        return changes(store, primary, certificate).apply(change);
    }

    private static HsmException offline(HsmObject key) {
        return Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                KeyWording.version(key) + " is a subkey, and its primary key is not in"
                        + " the token. Change the certificate where that is, and bring it with `ferrohsm cert import`");
    }

    /** Stores a certificate, unless the version has it already. */
    public OpenPgpCertificate certify(Session session, HsmObject key, CertifyOpenPgp order) {
        KeyType type = OpenPgpWriter.method(key).type();
        OpenPgpStore store = store(session);
        if (order.imported().length > 0) {
            return adopt(store, key, order);
        }
        String userId = order.userId();
        OpenPgpChanges.requireUserId(userId);
        Optional<OpenPgpCertificate> before = store.of(key);
        if (before.isEmpty()) {
            return create(store, key, OpenPgpKey.of(type, OpenPgpStore.publicKey(key), created(key)), userId);
        }
        OpenPgpCertificate certificate = before.get();
        if (!order.replace()) {
            if (!certificate.userIds().contains(userId)) {
                throw alreadyHas(key, certificate);
            }
            return certificate;
        }
        if (!certificate.key().is(OpenPgpStore.publicKey(key))) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    KeyWording.version(key)
                            + " is a subkey, and only its primary key can change the certificate: see `ferrohsm openpgp --help`");
        }
        return changes(store, key, certificate).replace(userId);
    }

    private OpenPgpCertificate create(OpenPgpStore store, HsmObject key, OpenPgpKey own, String userId) {
        return new OpenPgpWriter(signing, store)
                .write(
                        new Proposal(
                                Kind.ARRIVAL,
                                "certify " + KeyWording.version(key) + " as " + names(List.of(userId))
                                        + " for OpenPGP, with the fingerprint " + own.fingerprint(),
                                (own.fingerprint() + " " + userId).getBytes(UTF_8),
                                tx -> OpenPgpWriter.bytes(store.of(tx, key)),
                                Map.of(own, key),
                                1,
                                List.of(own),
                                Amendment.first(own, userId, named.clock().instant())::apply,
                                store::put),
                        new byte[0],
                        EARLIER);
    }

    /** Merges a certificate with what the token has of it. Nobody could check what other keys have signed, so that is left out. */
    private OpenPgpCertificate adopt(OpenPgpStore store, HsmObject key, CertifyOpenPgp order) {
        OpenPgpCertificate given = OpenPgpCertificate.read(order.imported()).selfSigned();
        if (!order.userId().isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("a certificate that is imported brings its own user IDs");
        }
        OpenPgpKey primary = given.key();
        OpenPgpKey member = given.keyFor(OpenPgpStore.publicKey(key))
                .filter(each -> each.equals(primary) || given.isForSigning(each))
                .orElseThrow(() -> Fault.DATA_INVALID.because(KeyWording.version(key)
                        + " is not the primary key of the OpenPGP certificate, nor a subkey of it for signing"));
        boolean isSubkey = !member.equals(primary);
        Optional<OpenPgpCertificate> own = store.of(key);
        Optional<OpenPgpCertificate> known = isSubkey ? store.of(primary) : own;
        Optional<OpenPgpCertificate> same = known.filter(each -> each.key().equals(primary));
        Optional<OpenPgpCertificate> displaced = own.filter(each -> !each.key().equals(primary));
        if (isSubkey && known.isPresent() && same.isEmpty()) {
            throw Fault.DATA_INVALID.because("the token has the primary key with another fingerprint, "
                    + known.get().key().fingerprint() + ": first import the certificate for the primary key");
        }
        OpenPgpCertificate result = same.map(each -> each.merged(given)).orElse(given);
        if (own.filter(each -> Arrays.equals(each.encoded(), result.encoded())).isPresent()) {
            store.watch(key, result);
            return result;
        }
        if (result.encoded().length > LARGEST_IMPORT) {
            throw Fault.DATA_LEN_RANGE.because(
                    "the OpenPGP certificate would have more than 512 KiB: leave out its photos, with"
                            + " `--export-options no-export-attributes` in gpg");
        }
        own.ifPresent(old -> requireReplaceable(store, key, old, order, displaced.isPresent()));
        String description = "give " + KeyWording.version(key)
                + (isSubkey ? ", as the subkey " + member.fingerprint() + "," : "")
                + (own.isPresent() && displaced.isEmpty() ? " the newer" : " the")
                + " OpenPGP certificate of " + names(result.userIds()) + ", with the fingerprint "
                + primary.fingerprint()
                + result.expires().map(end -> ", valid until " + end).orElse("")
                + displaced.map(old -> ", in place of " + thatOf(old)).orElse("")
                + OpenPgpWording.news(same, result);
        Sha2 hash = OpenPgpWriter.method(key).hash();
        return new OpenPgpWriter(signing, store)
                .write(
                        new Proposal(
                                own.isPresent() && displaced.isEmpty() ? Kind.UPDATE : Kind.ARRIVAL,
                                description,
                                result.encoded(),
                                tx -> both(store.of(tx, key), isSubkey ? store.of(tx, primary) : Optional.empty()),
                                Map.of(member, key),
                                1,
                                result.keys(),
                                signer -> {
                                    // It is thrown away. It shows that this token lets the key sign for OpenPGP.
                                    HashState text = HashState.of(hash, given.encoded());
                                    signer.sign(
                                            member,
                                            member.signing(text, false, hash, member.created())
                                                    .digest());
                                    return result;
                                },
                                (tx, merged) -> {
                                    store.put(tx, merged);
                                    if (isSubkey) {
                                        store.link(tx, key, primary);
                                    }
                                }),
                        both(own, isSubkey ? known : Optional.empty()),
                        own.isEmpty() ? EARLIER : "");
    }

    private static byte[] both(Optional<OpenPgpCertificate> own, Optional<OpenPgpCertificate> ofPrimary) {
        return ofPrimary.isEmpty()
                ? OpenPgpWriter.bytes(own)
                : SignFiles.pack(List.of(OpenPgpWriter.bytes(own), OpenPgpWriter.bytes(ofPrimary)));
    }

    /** One with another fingerprint can take the place of a certificate that was made by mistake, but of no other. */
    private void requireReplaceable(
            OpenPgpStore store, HsmObject key, OpenPgpCertificate old, CertifyOpenPgp order, boolean isDisplaced) {
        if (!order.replace()) {
            throw alreadyHas(key, old);
        }
        if (isDisplaced && (old.isRevoked(old.key()) || store.hasSubkeys(old.key()))) {
            throw Fault.OPERATION_ACTIVE.because(KeyWording.version(key) + " belongs to another OpenPGP certificate, "
                    + thatOf(old) + ", which has been revoked or has subkeys in the token");
        }
        signing.gate()
                .rights()
                .require(
                        store.session(),
                        AuditAction.OBJECT_CHANGE,
                        key,
                        Right.EDIT,
                        "replacing an OpenPGP certificate");
    }

    private static HsmException alreadyHas(HsmObject key, OpenPgpCertificate old) {
        return Fault.OPERATION_ACTIVE.because(KeyWording.version(key) + " already has an OpenPGP certificate, "
                + thatOf(old) + ": leave out the user ID, or ask to replace it");
    }

    private static String thatOf(OpenPgpCertificate old) {
        return "that of " + names(old.userIds()) + " (" + old.key().fingerprint() + ")";
    }

    private static OpenPgpCertificate require(OpenPgpStore store, HsmObject key) {
        return store.of(key)
                .orElseThrow(
                        () -> Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                                KeyWording.version(key)
                                        + " has no OpenPGP certificate: create one with `ferrohsm key export --format openpgp --user-id`,"
                                        + " bring the published one with `ferrohsm cert import`, or make it a subkey with `ferrohsm openpgp add-subkey`"));
    }

    /** It must be the same when the call is repeated after its approval. Keys of early releases do not know their age. */
    static Instant created(HsmObject key) {
        return Instant.ofEpochMilli(Identities.created(key.id()).orElse(UNKNOWN_AGE));
    }

    private OpenPgpChanges changes(OpenPgpStore store, HsmObject primary, OpenPgpCertificate certificate) {
        return new OpenPgpChanges(
                new OpenPgpWriter(signing, store),
                primary,
                certificate,
                named.clock().instant());
    }

    private OpenPgpStore store(Session session) {
        return new OpenPgpStore(named, session);
    }
}
