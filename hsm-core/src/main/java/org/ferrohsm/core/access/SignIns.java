// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.TracedCall;
import org.ferrohsm.core.admin.PeopleOperations.KeyKind;
import org.ferrohsm.core.admin.PeopleOperations.Proof;
import org.ferrohsm.core.admin.PeopleOperations.SignIn;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.PersonRows;
import org.ferrohsm.core.governance.approval.Assertion;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.SignInMessage;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.text.Trace;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.primitive.HostJce;

/** Signs approvers in by their keys, and checks their secrets in every call. Nothing is written for a caller who proves nothing. */
public final class SignIns {
    private static final long LIFE_MILLIS = TimeUnit.DAYS.toMillis(30);

    private record Candidate(TokenDescription token, Approver approver) {}

    private final PersonRows rows;
    private final Slots slots;
    private final GovernanceService governance;
    private final Challenges challenges;
    private final Transactions store;
    private final AuditLog audit;
    private final Engines engines;

    public SignIns(
            PersonRows rows,
            Slots slots,
            GovernanceService governance,
            Challenges challenges,
            Transactions store,
            AuditLog audit,
            Engines engines) {
        this.rows = rows;
        this.slots = slots;
        this.governance = governance;
        this.challenges = challenges;
        this.store = store;
        this.audit = audit;
        this.engines = engines;
    }

    /** Whether a credential claims to be a person's rather than a client's. */
    public static boolean isPersonal(String credential) {
        return credential.startsWith(PersonSecret.SIGN_IN);
    }

    /** The credential that the service has added to a person's secret; empty if there is none. */
    public static String addedTo(String credential) {
        String[] parts = parts(credential);
        return parts.length > 1 ? parts[1] : "";
    }

    private static String[] parts(String credential) {
        return Trace.detach(credential).split(Pattern.quote(SignInFile.JOINER), 2);
    }

    public byte[] challenge() {
        return challenges.issue();
    }

    /** Exchanges a signed challenge for a secret, or fails with PIN_INCORRECT. */
    public SignIn signIn(Caller service, String origin, Proof proof, String hint) {
        if (!challenges.isFresh(proof.challenge())) {
            throw Fault.PIN_INCORRECT.because(
                    "the challenge is over five minutes old, or not from this store: sign in again");
        }
        Candidate chosen = choose(candidates(proof), hint, proof.kind());
        objection(chosen.approver.key(), origin, proof).ifPresent(why -> {
            throw Fault.PIN_INCORRECT.because("the sign-in was refused: " + why);
        });
        PersonSecret holder = new PersonSecret(chosen.token, chosen.approver.person());
        return rows.edit(chosen.token.id(), editor -> {
            SignInRow row = SignInRow.of(editor.rows(), chosen.approver.key()).answering(proof.challenge(), challenges);
            return add(editor, row, holder, service, chosen.approver.name(), event -> {
                if (chosen.approver.hasPasskey()) {
                    new Assertion(proof.authenticatorData(), proof.clientData())
                            .noteSyncing(chosen.approver.key(), event);
                }
            });
        });
    }

    /** Adds a sign-in, which works while the row's key belongs to the holder. */
    SignIn add(PersonRows.Editor editor, SignInRow row, PersonSecret holder, Caller service, String approver) {
        return add(editor, row, holder, service, approver, event -> {});
    }

    private SignIn add(
            PersonRows.Editor editor,
            SignInRow row,
            PersonSecret holder,
            Caller service,
            String approver,
            Consumer<AuditEvent.Builder> details) {
        String secret = holder.generate(PersonSecret.SIGN_IN, engines.random());
        SignInRow.Entry entry =
                new SignInRow.Entry(digestOf(secret), editor.rows().state().now() + LIFE_MILLIS);
        Actor actor = holder.actor(service, "sign-in " + entry.info().id());
        AuditEvent.Builder event = event(AuditAction.SIGN_IN, actor, holder.person(), approver, row.key());
        details.accept(event);
        row.plus(entry).store(editor, holder.person(), event);
        return new SignIn(secret, holder.token().label(), holder.person(), entry.expires());
    }

    public void signOut(Caller service, String credential) {
        String secret = Trace.detach(credential);
        PersonCall call = recognise(service, secret);
        Approver approver = call.approver();
        rows.edit(call.token(), editor -> {
            SignInRow.of(editor.rows(), approver.key())
                    .without(digestOf(secret))
                    .store(
                            editor,
                            approver.person(),
                            event(
                                    AuditAction.SIGN_OUT,
                                    call.actor(),
                                    approver.person(),
                                    approver.name(),
                                    approver.key()));
            return true;
        });
    }

    /**
     * Runs {@code work} as the person that {@code credential} belongs to, which may have a {@link Trace} attached.
     *
     * @throws HsmException PIN_INCORRECT unless the sign-in is valid now
     */
    public <T> T as(Caller service, String credential, Function<Viewer, T> work) {
        PersonCall call = recognise(service, parts(credential)[0]);
        RunningCall.actFor(call.token(), call.actor().login());
        return TracedCall.run(Trace.attachedTo(credential), () -> work.apply(call));
    }

    private PersonCall recognise(Caller service, String secret) {
        PersonSecret holder =
                PersonSecret.parse(PersonSecret.SIGN_IN, secret, slots).orElseThrow(SignIns::ended);
        UUID token = holder.token().id();
        byte[] digest = digestOf(secret);
        for (Approver approver : governance.voters(token).all()) {
            Optional<SignInRow.Entry> entry = approver.person().equals(holder.person())
                    ? rows.read(
                            token,
                            now -> SignInRow.of(now, approver.key())
                                    .find(digest, now.state().now()))
                    : Optional.empty();
            if (entry.isPresent()) {
                Actor actor =
                        holder.actor(service, "sign-in " + entry.get().info().id());
                return new PersonCall(holder.token(), approver, entry.get().info(), actor, store, audit);
            }
        }
        throw ended();
    }

    /** A damaged token keeps nobody from signing in to another. */
    private List<Candidate> candidates(Proof proof) {
        List<Candidate> found = new ArrayList<>();
        HsmException damage = null;
        for (long slot : slots.contents().keySet()) {
            try {
                slots.token(slot)
                        .filter(token -> slots.governance(token.id()) != null)
                        .ifPresent(token -> governance.voters(token.id()).all().stream()
                                .filter(approver -> isNamed(approver.key(), proof))
                                .forEach(approver -> found.add(new Candidate(token, approver))));
            } catch (HsmException e) {
                damage = e;
            }
        }
        if (found.isEmpty() && damage != null) {
            throw damage;
        }
        return found;
    }

    private static boolean isNamed(byte[] key, Proof proof) {
        return proof.kind() == kindOf(key)
                && Arrays.equals(
                        proof.key(), Passkey.decode(key).map(Passkey::id).orElse(key));
    }

    private Candidate choose(List<Candidate> candidates, String hint, KeyKind kind) {
        return candidates.stream()
                .filter(each -> each.token.label().equals(hint) || hasRequest(each.token, hint))
                .findFirst()
                .or(() -> candidates.stream().findFirst())
                .orElseThrow(
                        () -> Fault.PIN_INCORRECT.because(
                                "this " + kind
                                        + " is not an approver's: it has not been enrolled yet, or has been removed. Ask the security officer"));
    }

    private boolean hasRequest(TokenDescription token, String id) {
        try {
            return governance.request(token.id(), UUID.fromString(id)).isPresent();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Optional<String> objection(byte[] key, String origin, Proof proof) {
        Optional<Passkey> passkey = Passkey.decode(key);
        if (passkey.isPresent()) {
            byte[] challenge =
                    HostJce.sha256().digest(SignInMessage.of(passkey.get().origin(), proof.challenge()));
            return new Assertion(proof.authenticatorData(), proof.clientData())
                    .objection(challenge, proof.signature(), passkey.get(), engines);
        }
        return ApproverKey.verifies(engines, key, SignInMessage.of(origin, proof.challenge()), proof.signature())
                ? Optional.empty()
                : Optional.of("its signature is wrong, or is for another address than " + SignInMessage.origin(origin));
    }

    /** A restored store has another log, so a secret that was given up after the backup does not work again. */
    private byte[] digestOf(String secret) {
        return Digests.of("ferrohsm-sign-in-secret-v1", (audit.id() + secret).getBytes(StandardCharsets.UTF_8));
    }

    static KeyKind kindOf(byte[] key) {
        return key.length == Approver.KEY_LENGTH ? KeyKind.KEY_FILE : KeyKind.PASSKEY;
    }

    private static AuditEvent.Builder event(
            AuditAction action, Actor actor, String person, String approver, byte[] key) {
        return AuditEvent.of(action)
                .actor(actor)
                .detail("person", person)
                .detail("approver", approver)
                .detail("with", kindOf(key).toString());
    }

    private static HsmException ended() {
        return Fault.PIN_INCORRECT.because("the sign-in has ended, or its key is not enrolled: sign in again");
    }
}
