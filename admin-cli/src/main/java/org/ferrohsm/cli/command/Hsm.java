// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.PinRules;
import org.ferrohsm.embedded.LocalCryptoki;

/** The tokens, in a daemon or in this process, open for one run of the command. */
public final class Hsm implements AutoCloseable {
    private final Cryptoki cryptoki;
    private final Administration admin;
    private final UnaryOperator<Session> sessions;
    private Consumer<Hsm> last = hsm -> {};

    Hsm(Cryptoki cryptoki) {
        this(cryptoki, cryptoki.administration(), UnaryOperator.identity());
    }

    private Hsm(Cryptoki cryptoki, Administration admin, UnaryOperator<Session> sessions) {
        this.cryptoki = cryptoki;
        this.admin = admin;
        this.sessions = sessions;
    }

    /** The same tokens, whose calls wait for approval if that is wanted. */
    Hsm waiting(ApprovalWait approvals) {
        return approvals.isWanted()
                ? new Hsm(
                        cryptoki,
                        WaitingCalls.around(admin, approvals),
                        session -> WaitingCalls.around(session, approvals))
                : this;
    }

    /** Has {@code step} run just before the tokens are closed. */
    Hsm endingWith(Consumer<Hsm> step) {
        last = step;
        return this;
    }

    /** Opens the store in this process. */
    public static Hsm open(HsmConfig config) {
        try {
            return new Hsm(LocalCryptoki.of(config, actor()));
        } catch (HsmException e) {
            throw openFailure(e);
        }
    }

    /** C_Initialize must report an unusable seal as a general error, whose exit code would mean a bug. */
    public static HsmException openFailure(HsmException e) {
        return e.fault() == Fault.GENERAL_ERROR ? Fault.DEVICE_ERROR.because(String.valueOf(e.getMessage()), e) : e;
    }

    /** What audit records call this run of the command. */
    public static String actor() {
        return "cli " + userAndProcess();
    }

    static String userAndProcess() {
        return System.getProperty("user.name") + "[" + ProcessHandle.current().pid() + "]";
    }

    public Administration admin() {
        return admin;
    }

    /** All tokens that can be read, in the order of their slots. */
    public List<Token> tokens() {
        List<Token> tokens = new ArrayList<>();
        for (long slot : admin.tokens().slots()) {
            readable(slot).filter(token -> token.info().initialized()).ifPresent(tokens::add);
        }
        return tokens;
    }

    /** Their labels. */
    public List<String> labels() {
        return tokens().stream().map(token -> token.info().label()).toList();
    }

    /** The slots whose tokens cannot be read. */
    public List<Long> damagedSlots() {
        return admin.tokens().slots().stream()
                .filter(slot -> readable(slot).isEmpty())
                .toList();
    }

    private Optional<Token> readable(long slot) {
        try {
            return Optional.of(token(slot));
        } catch (HsmException e) {
            if (e.fault() != Fault.DEVICE_ERROR) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The token, or the free place for one, in a slot. */
    public Token token(long slot) {
        return new Token(slot, cryptoki.tokenInfo(slot));
    }

    public long freeSlot() {
        return admin.tokens().slots().stream()
                .filter(slot -> !token(slot).info().initialized())
                .findFirst()
                .orElseThrow(() -> new CliException(ExitCode.STORE_FULL, "the store has no free slot left"));
    }

    /** Creates a token with both PINs; what was in the slot is destroyed. */
    public Token createToken(
            long slot, String label, Optional<String> profile, SecretBytes soPin, SecretBytes userPin) {
        // Checked first, so that no token is left without a user PIN.
        PinRules.requireRolePin(userPin);
        admin.tokens().initialize(slot, soPin, label, profile);
        try {
            setUserPin(token(slot), soPin, userPin);
        } catch (HsmException e) {
            if (e.reason().filter(Reason.APPROVAL_REQUIRED::equals).isEmpty()) {
                throw e;
            }
            // The usual advice to repeat the call would ask to erase the token once more.
            throw new CliException(
                    ExitCode.APPROVAL_NEEDED,
                    "the token has been erased, and its new user PIN needs approval: once request " + e.request()
                            + " is approved, run `ferrohsm token unlock --token slot:" + slot + "`");
        }
        return token(slot);
    }

    public void setUserPin(Token token, SecretBytes soPin, SecretBytes userPin) {
        Session session = login(token, Cku.CKU_SO, soPin);
        session.initPin(userPin);
        session.logout();
    }

    public long[] mechanisms(Token token) {
        return cryptoki.mechanisms(token.slot());
    }

    /** Reads a policy, which must name only mechanisms that the tokens have. */
    public PolicyDocument checkPolicy(byte[] text) {
        admin.governance().checkPolicy(text);
        return PolicyReader.read(text);
    }

    public Requests requests(Token token) {
        return new Requests(admin.governance(), session(token).handle());
    }

    /** A session with a token that sees what is public. */
    public Session session(Token token) {
        return sessions.apply(cryptoki.open(token.slot()));
    }

    /** A token's identity. */
    public UUID id(Token token) {
        return admin.tokens().id(session(token).handle());
    }

    /** A session with a token in which CKU_* has logged in. */
    public Session login(Token token, long userType, SecretBytes pin) {
        Session session = session(token);
        session.login(userType, pin);
        return session;
    }

    /** The verdicts on the keys under the quorum of a session's token. */
    public ProtectionOperations.Report protection(Session session, boolean allKeys) {
        return admin().protection().verdicts(session.handle(), allKeys);
    }

    /** Closes sessions and logs out. */
    @Override
    public void close() {
        try (cryptoki) {
            last.accept(this);
        }
    }
}
