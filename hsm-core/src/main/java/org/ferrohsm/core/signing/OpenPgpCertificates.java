// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction.CertifyOpenPgp;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Batch;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.openpgp.HashState;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.UnsignedPacket;
import org.ferrohsm.core.service.BatchSigning;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.OpenPgpEntry;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;

/**
 * The OpenPGP certificate of each version. It is stored under the public key, so it stays through renaming and the trash, and is there
 * again when a destroyed key is imported. Storing one takes a signature, so the rules for signing decide what a key is published as.
 */
public record OpenPgpCertificates(BatchSigning signing, Clock clock, SecureRandom random) {
    private static final String PURPOSE = OpenPgpEntry.PURPOSE;
    private static final int LONGEST_USER_ID = 200;

    /** The token cannot tell what the digests that it has signed were of. */
    private static final String EARLIER =
            "; any bare signature that the key has made so far can pass for an OpenPGP signature too";

    /** 2000-01-01. Some programs take a time of zero for an error. */
    private static final long UNKNOWN_AGE = 946_684_800_000L;

    public Optional<OpenPgpCertificate> find(Session session, HsmObject key) {
        String entry = OpenPgpEntry.name(session, key);
        return session.access().store().read(tx -> stored(tx, session, entry)).map(OpenPgpCertificate::read);
    }

    /** The key as its signatures name it. */
    OpenPgpKey issuer(Session session, HsmObject key) {
        OpenPgpCertificate certificate = find(session, key)
                .orElseThrow(() -> Fault.KEY_FUNCTION_NOT_PERMITTED.because(GovernedAction.version(key)
                        + " has no OpenPGP certificate: create one with `ferrohsm key export --format openpgp --user-id`,"
                        + " or bring the published one with `ferrohsm cert import`"));
        requireCurrent(certificate, Fault.KEY_FUNCTION_NOT_PERMITTED);
        return certificate.key();
    }

    private void requireCurrent(OpenPgpCertificate certificate, Fault fault) {
        certificate.expires().filter(end -> !end.isAfter(clock.instant())).ifPresent(end -> {
            throw fault.because(
                    "the OpenPGP certificate expired at " + end
                            + ": import a renewed one, or make one with `ferrohsm key export --format openpgp --user-id --replace`");
        });
    }

    /** Stores a certificate, unless the version has it already. */
    public OpenPgpCertificate certify(Session session, HsmObject key, CertifyOpenPgp order) {
        KeyType type = KeyType.of(key.attributes());
        Method method = Method.forOpenPgp(type);
        Optional<OpenPgpCertificate> before = find(session, key);
        if (order.imported().length > 0) {
            return adopt(session, key, method, before, order);
        }
        String userId = order.userId();
        if (userId.isBlank()
                || userId.length() > LONGEST_USER_ID
                || !Printable.line(userId).equals(userId)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a user ID must be one line of 1 to 200 visible characters, such as Example <release@example.org>");
        }
        if (before.filter(old -> order.replace()
                        ? old.userIds().equals(List.of(userId)) && old.expires().isEmpty()
                        : old.userIds().contains(userId))
                .isPresent()) {
            return before.get();
        }
        // A replacement keeps the creation time, and with it the fingerprint.
        OpenPgpKey own =
                before.map(OpenPgpCertificate::key).orElseGet(() -> OpenPgpKey.of(type, publicKey(key), created(key)));
        UnsignedPacket selfSignature = own.certifying(userId, method.hash(), clock.instant());
        Proposal proposal = new Proposal(
                "certify " + GovernedAction.version(key) + " as " + names(List.of(userId))
                        + " for OpenPGP, with the fingerprint " + own.fingerprint(),
                (own.fingerprint() + " " + userId).getBytes(UTF_8),
                selfSignature,
                signature -> OpenPgpCertificate.of(own, userId, selfSignature.signed(signature)));
        return store(session, key, method, before, order, proposal);
    }

    private OpenPgpCertificate adopt(
            Session session, HsmObject key, Method method, Optional<OpenPgpCertificate> before, CertifyOpenPgp order) {
        OpenPgpCertificate given = OpenPgpCertificate.read(order.imported());
        if (!order.userId().isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("a certificate that is imported brings its own user IDs");
        }
        if (!given.key().is(method.type(), publicKey(key))) {
            throw Fault.DATA_INVALID.because(
                    "the primary key of the OpenPGP certificate is not " + GovernedAction.version(key));
        }
        requireCurrent(given, Fault.DATA_INVALID);
        if (before.filter(old -> Arrays.equals(old.encoded(), given.encoded())).isPresent()) {
            return given;
        }
        // The signature is thrown away. It shows that this token lets the key sign for OpenPGP.
        UnsignedPacket trial = given.key()
                .signing(HashState.of(method.hash(), given.encoded()), false, method.hash(), clock.instant());
        Proposal proposal = new Proposal(
                "give " + GovernedAction.version(key) + " the OpenPGP certificate of " + names(given.userIds())
                        + ", with the fingerprint " + given.key().fingerprint()
                        + given.expires().map(end -> ", valid until " + end).orElse(""),
                given.encoded(),
                trial,
                signature -> given);
        return store(session, key, method, before, order, proposal);
    }

    /** {@code content} is what approvers agree to, and {@code result} makes the certificate from the signature of {@code packet}. */
    private record Proposal(
            String description, byte[] content, UnsignedPacket packet, Function<byte[], OpenPgpCertificate> result) {}

    private OpenPgpCertificate store(
            Session session,
            HsmObject key,
            Method method,
            Optional<OpenPgpCertificate> before,
            CertifyOpenPgp order,
            Proposal proposal) {
        Optional<String> former = before.map(
                old -> "that of " + names(old.userIds()) + " (" + old.key().fingerprint() + ")");
        if (former.isPresent() && !order.replace()) {
            throw Fault.OPERATION_ACTIVE.because(GovernedAction.version(key) + " already has an OpenPGP certificate, "
                    + former.get() + ": leave out the user ID, or ask to replace it");
        }
        if (former.isPresent()) {
            signing.gate()
                    .rights()
                    .require(session, AuditAction.OBJECT_CHANGE, key, Right.EDIT, "replacing an OpenPGP certificate");
        }
        String description =
                proposal.description + former.map(old -> ", in place of " + old).orElse("");
        byte[] replaced = before.map(OpenPgpCertificate::encoded).orElse(new byte[0]);
        byte[] data = Digests.of(PURPOSE, SignFiles.pack(List.of(proposal.content, replaced)));
        String shown = description + (before.isEmpty() ? EARLIER : "");
        requireVotes(session, key, shown, data);
        Batch batch = new Batch(
                shown,
                Digests.of(PURPOSE, new byte[0]),
                data,
                new byte[0],
                List.of(Map.of("format", CertifyOpenPgp.RESULT)));
        String entry = OpenPgpEntry.name(session, key);
        List<byte[]> input = List.of(method.input(proposal.packet.digest()));
        List<byte[]> signed = signing.sign(
                session,
                session.access().stored(key),
                method.call(),
                SignedFormat.OPENPGP,
                input,
                batch,
                (tx, signatures) -> {
                    if (!Arrays.equals(replaced, stored(tx, session, entry).orElse(new byte[0]))) {
                        throw Reason.KEY_CHANGED.because(
                                "somebody else has just stored an OpenPGP certificate for the key: check it and try again");
                    }
                    OpenPgpCertificate certificate = proposal.result.apply(signatures.get(0));
                    RecordFields row = RowFields.begin();
                    row.put(2, certificate.encoded());
                    tx.putEntry(
                            session.access().token(),
                            entry,
                            rows(session).seal(entry, CborWriter.encode(row.dictionary())));
                    return List.of(signing.gate()
                            .event(session, AuditAction.OBJECT_CHANGE)
                            .object(key.id(), key.version())
                            .key(GovernedAction.details(key))
                            .detail("change", description)
                            .detail("openpgp", certificate.key().fingerprint()));
                });
        return proposal.result.apply(signed.get(0));
    }

    private static String names(List<String> userIds) {
        return GovernedAction.some(userIds.stream().map(ShownText::quoted).toList());
    }

    /** Votes on the signature show the certificate and cover it. A protected key that signs without them needs others. */
    private void requireVotes(Session session, HsmObject key, String description, byte[] data) {
        UUID token = session.access().token();
        ActivePolicy active = signing.governance().activePolicy(token);
        KeyFacts facts = GovernedAction.facts(key);
        if (active == null || !active.policy().protects(facts)) {
            return;
        }
        PolicyDocument policy = active.policy();
        boolean isVoted = policy.alwaysAsks(GovernedOperation.SIGN, facts)
                && policy.approvalFor(GovernedOperation.SIGN, facts)
                                .orElseThrow()
                                .activationUses()
                        == null;
        if (!isVoted && policy.administered().contains(GovernedOperation.CERTIFICATE)) {
            signing.governance()
                    .perform(
                            new GovernedAction(
                                    token,
                                    Gate.requester(session),
                                    AuditAction.OBJECT_CHANGE,
                                    GovernedOperation.CERTIFICATE,
                                    key,
                                    null,
                                    null,
                                    null,
                                    description),
                            data,
                            tx -> List.of());
        }
    }

    /** It must be the same when the call is repeated after its approval. Keys of early releases do not know their age. */
    private static Instant created(HsmObject key) {
        return Instant.ofEpochMilli(Identities.created(key.id()).orElse(UNKNOWN_AGE));
    }

    private Optional<byte[]> stored(StoreReader tx, Session session, String entry) {
        return tx.entry(session.access().token(), entry)
                .map(row -> RowFields.decode(rows(session).open(entry, row), fields -> fields.anyBytes(2)));
    }

    private PrivateRows rows(Session session) {
        return new PrivateRows(session.access().keys(), random);
    }

    private static byte[] publicKey(HsmObject key) {
        return key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }
}
