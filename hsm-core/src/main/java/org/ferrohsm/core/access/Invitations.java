// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.InvitationRow.ReceivedKey;
import org.ferrohsm.core.admin.PeopleOperations.InvitationInfo;
import org.ferrohsm.core.admin.PeopleOperations.InvitedKey;
import org.ferrohsm.core.admin.PeopleOperations.KeyKind;
import org.ferrohsm.core.admin.PeopleOperations.KeyProgress;
import org.ferrohsm.core.admin.PeopleOperations.NewPasskey;
import org.ferrohsm.core.admin.PeopleOperations.SignIn;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.PersonRows;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.people.SignInMessage;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.crypto.object.PolicyTags;

/**
 * Carries a person's public keys to the officer. An invitation enrols nobody, and shows nobody a key or a fingerprint before the
 * officer has typed it: the fingerprint must come from the person's own device, or it would vouch for whoever used the link first.
 */
public final class Invitations {
    private static final long OPEN_MILLIS = TimeUnit.HOURS.toMillis(72);

    /** How long confirmed keys wait for their approval after the link has expired. */
    private static final long KEPT_MILLIS = TimeUnit.DAYS.toMillis(30);

    private static final int MAX_INVITATIONS = 64;

    private final PersonRows rows;
    private final Slots slots;
    private final GovernanceService governance;
    private final SignIns signIns;
    private final UUID log;
    private final SecureRandom random;

    public Invitations(
            PersonRows rows,
            Slots slots,
            GovernanceService governance,
            SignIns signIns,
            UUID log,
            SecureRandom random) {
        this.rows = rows;
        this.slots = slots;
        this.governance = governance;
        this.signIns = signIns;
        this.log = log;
        this.random = random;
    }

    public InvitationInfo invite(Session session, String person, String address, boolean needsKeyFile, boolean again) {
        PersonSecret holder = new PersonSecret(officersToken(session), person);
        Names.requireName(person);
        if (!PolicyTags.NAME.matcher(Approver.passkeyName(person)).matches()) {
            throw Fault.ARGUMENTS_BAD.because("the name is too long to have \"-passkey\" added: use a shorter one");
        }
        String origin = SignInMessage.origin(address);
        rows.edit(holder.token().id(), editor -> {
            long now = editor.rows().state().now();
            Optional<InvitationRow> before = live(editor.rows(), person).filter(row -> !again);
            Optional<InvitationRow> open = before.filter(row -> now < row.expires());
            if (open.filter(row -> row.origin().equals(origin) && row.needsKeyFile() == needsKeyFile)
                    .isPresent()) {
                return false;
            }
            InvitationRow after = new InvitationRow(
                    person,
                    open.map(InvitationRow::secret).orElseGet(() -> holder.generate(PersonSecret.INVITATION, random)),
                    log,
                    origin,
                    open.map(InvitationRow::expires).orElse(now + OPEN_MILLIS),
                    needsKeyFile,
                    before.map(InvitationRow::keys).orElse(List.of()).stream()
                            .filter(key -> (open.isPresent() || key.confirmed()) && worksAt(key, origin))
                            .toList());
            makeRoom(editor, after);
            after.store(editor);
            editor.record(event(session.access().actor(), person, "invited"));
            return true;
        });
        return forOfficer(holder);
    }

    private static boolean worksAt(ReceivedKey key, String origin) {
        return Passkey.decode(key.bytes())
                .map(passkey -> passkey.origin().equals(origin))
                .orElse(true);
    }

    /** Removes the invitation that {@code next} replaces, and those that are over. */
    private void makeRoom(PersonRows.Editor editor, InvitationRow next) {
        int others = 0;
        for (InvitationRow row : InvitationRow.all(editor.rows())) {
            if (row.person().equals(next.person()) || !isLive(row, editor.rows())) {
                remove(editor, row, next.keys());
            } else {
                others++;
            }
        }
        if (others >= MAX_INVITATIONS) {
            throw Fault.ARGUMENTS_BAD.because("a token can have at most " + MAX_INVITATIONS
                    + " invitations: end one with `ferrohsm approver invite NAME --cancel`");
        }
    }

    /** A passkey that was never enrolled takes its first sign-in with it. */
    private static void remove(PersonRows.Editor editor, InvitationRow row, List<ReceivedKey> staying) {
        editor.remove(InvitationRow.KIND + row.person());
        People enrolled = editor.rows().people();
        row.keys().stream()
                .map(ReceivedKey::bytes)
                .filter(key -> enrolled.with(key).isEmpty()
                        && staying.stream().noneMatch(each -> Arrays.equals(each.bytes(), key)))
                .forEach(key -> editor.remove(SignInRow.nameOf(key)));
    }

    public List<InvitationInfo> list(Session session) {
        TokenDescription token = officersToken(session);
        People voters = governance.voters(token.id());
        return rows.read(
                        token.id(),
                        now -> Optional.of(InvitationRow.all(now).stream()
                                .filter(row -> isLive(row, now))
                                .map(row -> view(token, row, now, voters, true))
                                .toList()))
                .orElse(List.of());
    }

    public InvitationInfo confirm(Session session, String person, String fingerprint) {
        PersonSecret holder = new PersonSecret(officersToken(session), person);
        String typed = digits(fingerprint);
        if (!typed.matches("[0-9a-f]{24}")) {
            throw Fault.SIGNATURE_INVALID.because(
                    "a fingerprint has six groups of four characters, each 0 to 9 or a to f");
        }
        rows.edit(holder.token().id(), editor -> {
            InvitationRow row = require(editor.rows(), person);
            ReceivedKey key = row.keys().stream()
                    .filter(each -> digits(Passkey.fingerprint(each.bytes())).equals(typed))
                    .findFirst()
                    .orElseThrow(() -> Fault.SIGNATURE_INVALID.because(
                            row.keys().isEmpty()
                                    ? person + " has not handed in a key yet"
                                    : "no key from " + person + "'s link has this fingerprint. If you typed what "
                                            + person
                                            + " read, somebody else has used the link: replace it with `ferrohsm approver invite "
                                            + person + " --again`"));
            if (!key.confirmed()) {
                row.with(new ReceivedKey(key.bytes(), true)).store(editor);
                editor.record(event(session.access().actor(), person, "key confirmed")
                        .detail("with", SignIns.kindOf(key.bytes()).toString())
                        .detail("fingerprint", Passkey.fingerprint(key.bytes())));
            }
            return true;
        });
        return forOfficer(holder);
    }

    private static String digits(String fingerprint) {
        return fingerprint.replaceAll("[\\s\\p{Z}:-]", "").toLowerCase(Locale.ROOT);
    }

    public void cancel(Session session, String person) {
        rows.edit(officersToken(session).id(), editor -> {
            remove(editor, require(editor.rows(), person), List.of());
            editor.record(event(session.access().actor(), person, "cancelled"));
            return true;
        });
    }

    /** What the holder of a link may know; fails with PIN_INCORRECT for anybody else. */
    public InvitationInfo show(String secret) {
        PersonSecret holder = holder(secret);
        People voters = governance.voters(holder.token().id());
        return rows.read(
                        holder.token().id(),
                        now -> Optional.of(view(holder.token(), require(now, holder, secret), now, voters, false)))
                .orElseThrow(Invitations::unknown);
    }

    public void handInKeyFile(Caller service, String secret, byte[] publicKey) {
        show(secret);
        if (publicKey.length != Approver.KEY_LENGTH) {
            throw Fault.ARGUMENTS_BAD.because("an Ed25519 public key has " + Approver.KEY_LENGTH + " bytes");
        }
        rows.edit(holder(secret).token().id(), editor -> receive(editor, service, secret, publicKey));
    }

    public Optional<SignIn> handInPasskey(Caller service, String secret, NewPasskey created) {
        String origin = show(secret).origin();
        if (!created.origin().equals(origin)) {
            throw Fault.ARGUMENTS_BAD.because("the passkey must be created at " + origin + ", the address in the link");
        }
        byte[] key = new Passkey(created.publicKey(), origin, created.id(), created.synced()).encode();
        if (Passkey.decode(key).isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a passkey needs an id, a P-256, Ed25519 or RSA key, and an https:// address with a host name");
        }
        PersonSecret holder = holder(secret);
        return rows.edit(
                holder.token().id(),
                editor -> receive(editor, service, secret, key)
                        ? Optional.of(signIns.add(
                                editor,
                                SignInRow.of(editor.rows(), key),
                                holder,
                                service,
                                Approver.passkeyName(holder.person())))
                        : Optional.empty());
    }

    /** False if the invitation has this key already. */
    private boolean receive(PersonRows.Editor editor, Caller service, String secret, byte[] key) {
        PersonSecret holder = holder(secret);
        PersonRows.Rows now = editor.rows();
        InvitationRow row = require(now, holder, secret);
        KeyKind kind = SignIns.kindOf(key);
        Optional<ReceivedKey> present = row.key(kind);
        if (present.filter(each -> Arrays.equals(each.bytes(), key)).isPresent()) {
            return false;
        }
        if (now.state().now() >= row.expires()) {
            throw expired();
        }
        if (present.isPresent()) {
            throw Fault.OPERATION_ACTIVE.because(
                    "this link has already taken another " + kind
                            + ". If that was not you, tell the security officer. Either way, only a new link can take this one");
        }
        // Nothing proves that the caller holds the key, and a first sign-in comes with it.
        if (now.people().all().stream().anyMatch(approver -> approver.hasKey(key))
                || InvitationRow.all(now).stream()
                        .flatMap(other -> other.keys().stream())
                        .anyMatch(other -> Arrays.equals(other.bytes(), key) && kind == KeyKind.PASSKEY)) {
            throw Fault.OPERATION_ACTIVE.because("the token already knows this key: hand in a new one");
        }
        row.with(new ReceivedKey(key, false)).store(editor);
        editor.record(event(holder.actor(service, "invitation"), row.person(), "key received")
                .detail("with", kind.toString()));
        return true;
    }

    private InvitationInfo forOfficer(PersonSecret holder) {
        People voters = governance.voters(holder.token().id());
        return rows.read(
                        holder.token().id(),
                        now -> Optional.of(view(holder.token(), require(now, holder.person()), now, voters, true)))
                .orElseThrow();
    }

    private static InvitationInfo view(
            TokenDescription token, InvitationRow row, PersonRows.Rows now, People voters, boolean officer) {
        People enrolled = now.people();
        List<InvitedKey> keys = row.keys().stream()
                .map(key -> new InvitedKey(
                        SignIns.kindOf(key.bytes()),
                        progress(key, enrolled, voters),
                        Optional.of(key.bytes()).filter(bytes -> officer && key.confirmed())))
                .toList();
        return new InvitationInfo(
                token.label(),
                row.person(),
                row.origin(),
                row.secret(),
                row.expires(),
                now.state().now() < row.expires(),
                row.needsKeyFile(),
                keys);
    }

    private static KeyProgress progress(ReceivedKey key, People enrolled, People voters) {
        if (enrolled.with(key.bytes()).isPresent()) {
            return KeyProgress.ENROLLED;
        }
        if (voters.with(key.bytes()).isPresent()) {
            return KeyProgress.PROPOSED;
        }
        return key.confirmed() ? KeyProgress.CONFIRMED : KeyProgress.RECEIVED;
    }

    private boolean isLive(InvitationRow row, PersonRows.Rows now) {
        long late = now.state().now() - row.expires();
        return row.log().equals(log)
                && (late < 0
                        || (late < KEPT_MILLIS
                                && row.keys().stream()
                                        .anyMatch(key -> key.confirmed()
                                                && now.people()
                                                        .with(key.bytes())
                                                        .isEmpty())));
    }

    private Optional<InvitationRow> live(PersonRows.Rows now, String person) {
        return InvitationRow.find(now, person).filter(row -> isLive(row, now));
    }

    private InvitationRow require(PersonRows.Rows now, String person) {
        return live(now, person)
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(person + " has no invitation, or it has expired"));
    }

    private InvitationRow require(PersonRows.Rows now, PersonSecret holder, String secret) {
        InvitationRow row = InvitationRow.find(now, holder.person())
                .filter(each -> MessageDigest.isEqual(
                        each.secret().getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8)))
                .orElseThrow(Invitations::unknown);
        if (!row.log().equals(log)) {
            throw Fault.PIN_INCORRECT.because(
                    "the invitation ended when the store was restored from a backup: ask the security officer for a new link");
        }
        if (now.state().now() - row.expires() >= KEPT_MILLIS) {
            throw expired();
        }
        return row;
    }

    private PersonSecret holder(String secret) {
        return PersonSecret.parse(PersonSecret.INVITATION, secret, slots).orElseThrow(Invitations::unknown);
    }

    private TokenDescription officersToken(Session session) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can manage invitations: log in as SO");
        }
        return slots.token(session.slot()).orElseThrow();
    }

    private static AuditEvent.Builder event(Actor actor, String person, String step) {
        return AuditEvent.of(AuditAction.INVITATION)
                .actor(actor)
                .detail("person", person)
                .detail("step", step);
    }

    private static HsmException expired() {
        return Fault.PIN_INCORRECT.because(
                "the link has expired after 72 hours: ask the security officer for a new one");
    }

    private static HsmException unknown() {
        return Fault.PIN_INCORRECT.because(
                "the link is incomplete, or has been replaced or cancelled: copy all of it, or ask the security officer for a new one");
    }
}
