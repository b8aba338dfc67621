// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.CosignerOperations.Holding;
import org.ferrohsm.core.admin.CosignerOperations.Review;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.ShareGate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Card;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.threshold.MemberKey;
import org.jspecify.annotations.Nullable;

/** What a co-signer's SO does, and the rows of the groups that the token has joined. */
public final class Joins {
    private static final int MAX_JOINED = 64;

    private final Registry registry;
    private final SharedObjects objects;
    private final ShareGate gate;
    private final SecureRandom random;

    public Joins(Registry registry, SharedObjects objects, ShareGate gate, SecureRandom random) {
        this.registry = registry;
        this.objects = objects;
        this.gate = gate;
        this.random = random;
    }

    public Card card(Session session, String name) {
        requireOfficer(session);
        try (MemberKey key = memberKey(session)) {
            return Card.of(name, session.access().token(), key);
        }
    }

    public Review review(Session session, byte[] file, boolean leaving) {
        Proposal proposal = checked(session, file, leaving);
        return proposal.review(proposal.share()
                .filter(share -> gate.demandsApproval(session, share))
                .isPresent());
    }

    /** With {@code leaving}, the token is to help with the dealing, and then to erase its share. */
    public void join(Session session, byte[] file, boolean leaving) {
        Proposal proposal = checked(session, file, leaving);
        Group group = proposal.group();
        if (isInUse(proposal)) {
            return;
        }
        change(session, rows -> {
            if (JoinRow.find(rows, group.digest()).isPresent()) {
                return Optional.empty();
            }
            List<byte[]> joined = rows.all(JoinRow.KIND);
            if (joined.size() >= MAX_JOINED) {
                throw Fault.OPERATION_ACTIVE.because("this token has " + MAX_JOINED
                        + " unfinished dealings: see `ferrohsm cosigner list`, and withdraw some");
            }
            joined.stream().map(JoinRow::decode).forEach(row -> requireNotLater(row.group(), group));
            JoinRow row = JoinRow.joined(group);
            return Optional.of(new Registry.Change(proposal.inWords(), true, row.name(), row.encode()));
        });
    }

    private static boolean isInUse(Proposal proposal) {
        return proposal.share()
                .filter(share ->
                        Epoch.of(share).group().hasDigest(proposal.group().digest()))
                .isPresent();
    }

    private Proposal checked(Session session, byte[] file, boolean leaving) {
        String own = card(session, "self").key();
        Group group = Group.decode(file);
        Optional<HsmObject> share = SharedObjects.share(session, group.token(), group.object());
        Proposal proposal = new Proposal(
                group,
                own,
                share.or(() -> newest(keysOf(session, group.label())).filter(SharedKey::isShare)),
                find(session, group.previous()).map(JoinRow::group));
        proposal.requirePlace(leaving);
        if (isInUse(proposal)) {
            return proposal;
        }
        share.ifPresent(each -> requireEarlier(each, group));
        if (!leaving) {
            share.ifPresentOrElse(Joins::requireInView, () -> {
                objects.requireKnownTags(session, group);
                requireFreeLabel(session, group);
            });
        }
        proposal.requireTrueHistory();
        // Without a policy, this token has no rule to lose, and could not give its share the front's tags.
        if (gate.hasPolicy(session)) {
            proposal.requireSameRules();
        }
        return proposal;
    }

    /** The operator has agreed to the later file without knowing this one, so it could bring back a member that this one drops. */
    private static void requireNotLater(Group joined, Group group) {
        if (joined.isAboutKeyOf(group) && joined.epoch() > group.epoch()) {
            throw Fault.OPERATION_ACTIVE.because("this token has joined a file for the later epoch " + joined.epoch()
                    + ": first run `ferrohsm cosigner withdraw " + joined.fingerprint() + "`");
        }
    }

    /** A share only gives way to a later epoch of the same key. */
    static void requireEarlier(HsmObject share, Group group) {
        Epoch held = Epoch.of(share);
        if (held.group().epoch() >= group.epoch()) {
            throw Fault.OPERATION_ACTIVE.because("it already has a share of epoch "
                    + held.group().epoch() + ", from the group " + held.group().fingerprint());
        }
        if (!held.publicKey().isSame(group.publicKey())) {
            throw Fault.ACTION_PROHIBITED.because("the group file has another public key than this token's share");
        }
    }

    /** The new share would take its place there, and be purged with it. */
    static void requireInView(HsmObject share) {
        if (Version.isHidden(share)) {
            throw Fault.OPERATION_ACTIVE.because("the co-signer has its share of this key in the archive or the trash:"
                    + " first run `ferrohsm key recall` or `ferrohsm key restore` there");
        }
    }

    private static List<HsmObject> keysOf(Session session, String label) {
        return Stream.of(Cka.CKA_LABEL, VersionId.FAMILY)
                .flatMap(type -> session
                        .access()
                        .loadAll(Template.builder().put(type, label).build())
                        .stream())
                .filter(HsmObject::holdsSecret)
                .toList();
    }

    private static Optional<HsmObject> newest(List<HsmObject> keys) {
        return keys.stream()
                .max(Comparator.comparingLong(
                        key -> VersionId.of(key.attributes()).number()));
    }

    /** A new share can only follow shares from the same front, and a new key not even those. */
    static void requireFreeLabel(Session session, Group group) {
        List<HsmObject> keys = keysOf(session, group.label());
        boolean free = keys.stream().allMatch(SharedKey::isShare)
                && newest(keys)
                        .map(share -> Epoch.of(share).group())
                        .map(held -> switch (group.kind()) {
                            case NEW, SPLIT -> false;
                            case ROTATE -> held.front().equals(group.front());
                            // This token may have missed a change of fronts as well as a rotation.
                            case AFTER ->
                                !Collections.disjoint(
                                        List.of(held.token(), held.front()), List.of(group.token(), group.front()));
                        })
                        .orElse(true);
        if (!free) {
            throw Reason.LABEL_TAKEN.because("the co-signer has another key with the label "
                    + KeyWording.quoted(group.label()) + ": rename or destroy that first");
        }
    }

    /** Giving up a confirmed share can lose the key, so that needs the administration's approval. */
    public void withdraw(Session session, String fingerprint) {
        requireOfficer(session);
        change(session, rows -> {
            JoinRow row = rows.all(JoinRow.KIND).stream()
                    .map(JoinRow::decode)
                    .filter(each -> each.group().fingerprint().equals(fingerprint))
                    .findFirst()
                    .orElseThrow(
                            () -> Fault.OBJECT_HANDLE_INVALID.because(
                                    "this token has no unfinished dealing with that fingerprint: see `ferrohsm cosigner list`. `key destroy` removes a share that is in use"));
            return Optional.of(new Registry.Change(
                    (row.isConfirmed() ? "destroy the confirmed share, and " : "") + "no longer help to "
                            + row.group().inWords(),
                    row.isConfirmed(),
                    row.name(),
                    null));
        });
    }

    public List<Holding> holdings(Session session) {
        requireOfficer(session);
        Template visible =
                Template.builder().put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY).build();
        Stream<Holding> shares = Stream.of(
                        visible,
                        visible.toBuilder()
                                .put(KeyStatus.HIDDEN, AttributeValue.empty())
                                .build())
                .flatMap(template -> session.access().loadAll(template).stream())
                .filter(SharedKey::isShare)
                .map(share -> new Holding(
                        Epoch.of(share).group().encode(),
                        Version.labelOf(share),
                        gate.state(session, share).toString(),
                        share.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO)));
        return Stream.concat(
                        shares,
                        all(session).stream()
                                .map(row -> new Holding(
                                        row.group().encode(),
                                        row.group().label(),
                                        row.isConfirmed() ? "confirmed" : "joined",
                                        new byte[0])))
                .toList();
    }

    Optional<JoinRow> find(Session session, byte[] digest) {
        return registry.read(session.access().token(), rows -> JoinRow.find(rows, digest));
    }

    List<JoinRow> all(Session session) {
        return registry
                .read(session.access().token(), rows -> Optional.of(rows.all(JoinRow.KIND)))
                .orElse(List.of())
                .stream()
                .map(JoinRow::decode)
                .toList();
    }

    /** Replaces a row in one transaction with reading it, and returns it as it then is. {@code step} gives nothing to leave it alone. */
    JoinRow update(Session session, Group group, String what, Function<JoinRow, Optional<JoinRow>> step) {
        AtomicReference<@Nullable JoinRow> after = new AtomicReference<>();
        change(session, rows -> {
            JoinRow before = JoinRow.find(rows, group.digest()).orElseThrow(Joins::notJoined);
            Optional<JoinRow> next = step.apply(before);
            after.set(next.orElse(before));
            return next.map(row -> new Registry.Change(
                    what + " in the group " + group.fingerprint(), false, row.name(), row.encode()));
        });
        return Objects.requireNonNull(after.get());
    }

    void remove(Session session, JoinRow row) {
        change(
                session,
                rows -> rows.get(row.name())
                        .map(present -> new Registry.Change(
                                "end the dealing of the group " + row.group().fingerprint(), false, row.name(), null)));
    }

    private void change(Session session, Function<Registry.Rows, Optional<Registry.Change>> planner) {
        registry.change(session.access().keys(), Gate.requester(session), AuditAction.KEY_SHARE, planner);
    }

    static HsmException notJoined() {
        return Fault.ACTION_PROHIBITED.because("its SO has not run `ferrohsm cosigner join` with this group file");
    }

    PrivateRows sealer(Session session) {
        return new PrivateRows(session.access().keys(), random);
    }

    MemberKey memberKey(Session session) {
        return new MemberKey(session.access().keys().tokenKey());
    }

    private static void requireOfficer(Session session) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can manage a co-signer: log in as SO");
        }
    }
}
