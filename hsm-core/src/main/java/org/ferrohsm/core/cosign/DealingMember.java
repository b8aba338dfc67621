// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.SharedVersions;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Codec;
import org.ferrohsm.core.threshold.Dealing;
import org.ferrohsm.core.threshold.DealingStatus;
import org.ferrohsm.core.threshold.DealingStatus.Phase;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.threshold.Question;
import org.ferrohsm.core.threshold.Signed;
import org.ferrohsm.core.threshold.Transcript;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.threshold.Ed25519Sharing;
import org.ferrohsm.crypto.threshold.MemberKey;
import org.ferrohsm.crypto.threshold.PartCipher;

/** A co-signer's answer to one question of a dealing. Every step is stored before it is answered, and can be repeated. */
final class DealingMember {
    private static final byte[] NOTHING = new byte[0];

    private final Cosigner.Parts parts;
    private final Session session;
    private final Question question;
    private final MemberKey key;
    private final String own;
    private final Joins joins;
    private final PrivateRows sealer;
    private final Optional<JoinRow> joined;
    private final Optional<HsmObject> held;

    /** A share that can be dealt again. */
    private record Source(Group group, Group.PublicKey publicKey, Supplier<SecretBytes> share) {}

    DealingMember(Cosigner.Parts parts, ClientCall caller, Question question, MemberKey key) {
        this.parts = parts;
        this.session = caller.session();
        this.question = question;
        this.key = key;
        this.own = HexFormat.of().formatHex(key.publicKey());
        this.joins = parts.joins();
        this.sealer = joins.sealer(session);
        this.joined = joins.find(session, question.group());
        this.held = SharedObjects.share(session, question.token(), question.object());
        joined.ifPresent(row -> {
            Cosigner.requireSeen(caller, row.group().label());
            if (!row.group().token().equals(question.token())
                    || !row.group().object().equals(question.object())) {
                throw Fault.DATA_INVALID.because("the question is about another key than its group file");
            }
        });
        held.ifPresent(share -> Cosigner.requireSeen(caller, NamedKey.nameOf(share)));
    }

    private Optional<Epoch> active() {
        return held.map(Epoch::of).filter(epoch -> epoch.group().hasDigest(question.group()));
    }

    private Group group() {
        return joined.orElseThrow(Joins::notJoined).group();
    }

    private int number() {
        int number = Group.number(group().members(), own);
        if (number == 0) {
            throw Fault.ACTION_PROHIBITED.because("it is not a member of the new group");
        }
        return number;
    }

    byte[] status() {
        Phase phase = active().isPresent()
                ? Phase.ACTIVE
                : joined.map(row -> row.isConfirmed() ? Phase.CONFIRMED : Phase.JOINED)
                        .orElse(Phase.UNKNOWN);
        return new DealingStatus(
                        phase,
                        held.map(share -> Epoch.of(share).group().epoch()).orElse(0),
                        held.map(share -> parts.gate().state(session, share).toString())
                                .orElse(""),
                        held.filter(share -> parts.gate().demandsApproval(session, share))
                                .isPresent(),
                        joined.flatMap(row -> source(row.group())).isPresent(),
                        active().map(Epoch::encode)
                                .or(() -> joined.map(JoinRow::transcript))
                                .orElse(NOTHING))
                .encode();
    }

    /** The key is kept until the member confirms: others may already have confirmed a transcript that is encrypted for it. */
    byte[] offer() {
        int number = number();
        JoinRow row = joins.update(session, group(), "offer an encryption key", present -> {
            if (present.isConfirmed()) {
                throw Fault.OPERATION_ACTIVE.because(
                        "it has just confirmed an earlier attempt, which `key share` will finish");
            }
            try (SecretBytes seed = SecretBytes.random(PartCipher.KEY_LENGTH, parts.random())) {
                return present.seed().length > 0 ? Optional.empty() : Optional.of(present.offering(sealer, seed));
            }
        });
        try (SecretBytes seed = row.openSeed(sealer)) {
            return Dealing.offer(group(), number, key, seed).encode();
        }
    }

    byte[] deal() {
        Group group = group();
        Dealing dealing = Dealing.decode(group, question.body());
        int dealer = Group.number(group.dealers(), own);
        if (dealer == 0 || !dealing.dealers().contains(dealer)) {
            throw Fault.ACTION_PROHIBITED.because("it is not one of the dealers");
        }
        // Earlier releases joined such files.
        Proposal.requireOwnName(group, own, group.previousMembers());
        try (SecretBytes secret = group.kind() == Group.Kind.AFTER
                ? weightedShare(dealing, dealer)
                : Ed25519Sharing.newSecret(parts.random())) {
            byte[] deal = dealing.deal(dealer, key, secret, parts.random()).encode();
            joins.update(session, group, "deal parts", Optional::of);
            return deal;
        }
    }

    private SecretBytes weightedShare(Dealing dealing, int dealer) {
        Source source = source(dealing.group())
                .orElseThrow(() -> Fault.OPERATION_ACTIVE.because("it has no share of the previous epoch"));
        try (SecretBytes share = source.share.get()) {
            return dealing.group().sharing().weighted(share, dealer, dealing.dealers());
        }
    }

    /** A share that is only confirmed will do too: if two files for one epoch have both been confirmed, either can be continued. */
    private Optional<Source> source(Group next) {
        return held.filter(share ->
                        !Version.isHidden(share) && Epoch.of(share).group().hasDigest(next.previous()))
                .map(share -> new Source(
                        Epoch.of(share).group(),
                        Epoch.of(share).publicKey(),
                        () -> share.secret(SharedKey.SHARE).copy()))
                .or(() -> joins.find(session, next.previous())
                        .filter(JoinRow::isConfirmed)
                        .map(row -> new Source(
                                row.group(), row.outcome().publicKey(row.group()), () -> row.openShare(sealer))))
                .filter(source -> next.follows(source.group) && source.publicKey.isSame(next.publicKey()));
    }

    /** Stores nothing, so that a wrong deal can be replaced without a new group file. */
    byte[] tryOut() {
        Transcript transcript = Transcript.decode(group(), question.body());
        requireRoom(group());
        try (SecretBytes share = newShare(joined.orElseThrow(), transcript)) {
            return transcript.trial(number(), key, share, parts.random()).encode();
        }
    }

    private SecretBytes newShare(JoinRow row, Transcript transcript) {
        if (row.isConfirmed()) {
            requireSame(row, transcript);
            return row.openShare(sealer);
        }
        if (row.seed().length == 0) {
            throw Fault.OPERATION_ACTIVE.because(
                    "it has offered no key, perhaps after a restore: make a new group file");
        }
        try (SecretBytes seed = row.openSeed(sealer)) {
            return transcript.share(number(), seed);
        }
    }

    private static void requireSame(JoinRow row, Transcript transcript) {
        if (!Arrays.equals(row.transcript(), transcript.encode())) {
            throw Fault.OPERATION_ACTIVE.because(
                    "it has confirmed another transcript, and confirms only one for each group file: make a new file");
        }
    }

    byte[] confirm() {
        Group group = group();
        Transcript transcript = Codec.decode("the question", question.body(), fields -> {
            Transcript decoded = Transcript.decode(group, fields.anyBytes(2));
            decoded.checkTrials(Signed.list(fields, 3));
            return decoded;
        });
        try (SecretBytes share = newShare(joined.orElseThrow(), transcript)) {
            requireSame(
                    joins.update(
                            session,
                            group,
                            "store and confirm a share",
                            row -> row.isConfirmed()
                                    ? Optional.empty()
                                    : Optional.of(row.confirming(sealer, transcript, share))),
                    transcript);
        }
        // Once all have confirmed, the members wipe their old shares. So this also holds when it is asked again.
        session.access().saving().requireCommitsSaved();
        return transcript.outcome().confirm(group, number(), key);
    }

    /** Only the confirmations of all new members make it wipe a share. The answer is empty unless the store's files may still have that. */
    byte[] activate() {
        Epoch epoch = Epoch.decode(question.body()).verified(question.group());
        Group group = epoch.group();
        boolean hasLeft = Group.number(group.members(), own) == 0;
        if (hasLeft ? held.isPresent() : active().isEmpty()) {
            JoinRow row = joined.orElseThrow(Joins::notJoined);
            if (hasLeft) {
                Joins.requireEarlier(held.orElseThrow(), group);
                new SharedVersions(parts.named())
                        .remove(
                                session,
                                held.orElseThrow(),
                                "leave after the dealing of the group " + group.fingerprint());
            } else {
                use(row, epoch);
            }
        }
        // Also when it is asked again. Until then, the row of the dealing has the share too.
        session.access().saving().requireAllSaved(session.access().token());
        // Anybody can write a file that its own members confirm, so nothing else follows from one that this token does
        // not know.
        if (joined.isPresent() || active().isPresent()) {
            joins.all(session).stream()
                    .filter(row -> isObsolete(row, group))
                    .forEach(row -> joins.remove(session, row));
            if (group.kind() == Group.Kind.AFTER
                    && session.access().store().flush().isPresent()) {
                return new byte[] {1};
            }
        }
        return NOTHING;
    }

    private void use(JoinRow row, Epoch epoch) {
        Group group = epoch.group();
        if (!row.isConfirmed()
                || !Arrays.equals(row.outcome().encode(), epoch.outcome().encode())) {
            throw Fault.OPERATION_ACTIVE.because(
                    "it has lost the share that it confirmed, perhaps in a restore: repair it with `cosigner group --after`");
        }
        requireRoom(group);
        SecretAttributes share = SecretAttributes.of(SharedKey.SHARE, row.openShare(sealer));
        if (held.isPresent()) {
            parts.objects().advance(session, held.get(), epoch, share);
        } else {
            parts.objects()
                    .create(
                            session,
                            SharedObjects.shareId(session.access().token(), group.token(), group.object()),
                            epoch,
                            share);
        }
    }

    private void requireRoom(Group group) {
        held.ifPresent(Joins::requireInView);
        held.ifPresentOrElse(share -> Joins.requireEarlier(share, group), () -> Joins.requireFreeLabel(session, group));
    }

    /** A confirmed share of a rival file stays until a later epoch, because other members may use that file. */
    private static boolean isObsolete(JoinRow row, Group active) {
        Group group = row.group();
        return group.isAboutKeyOf(active)
                && (group.epoch() < active.epoch()
                        || (group.epoch() == active.epoch()
                                && (!row.isConfirmed() || group.hasDigest(active.digest()))));
    }
}
