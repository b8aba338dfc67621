// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TrustOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.Call;
import org.ferrohsm.cli.remote.ServiceClient;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.crypto.engine.Engines;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code approver join}. */
@Command(
        name = "join",
        description = {
            "accepts an invitation: creates your key file, hands in its public key, and prints the fingerprint to read aloud",
            "Needs no store: run it on your own machine. It waits until the key is enrolled. If you are among a token's first"
                    + " administrators, it shows the first change and asks for your vote. You can stop it and run it again."
        })
public final class ApproverJoin extends Verb {
    private static final Pattern LINK = Pattern.compile("\\S+/#/invitation/(fhsi_[0-9]+_([a-z0-9._-]+)_[0-9a-f]{64})");
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    @Parameters(paramLabel = "LINK", description = "the link from your security officer")
    String link = "";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "your key file, which is created unless it exists (default: NAME.key)")
    @Nullable
    Path file;

    @Option(
            names = "--passphrase",
            paramLabel = "SOURCE",
            description = "the key's passphrase: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String passphrase;

    @Option(names = "--no-wait", description = "stop after printing the fingerprint")
    boolean noWait;

    @Mixin
    TrustOption trust = new TrustOption();

    @Mixin
    Confirmation confirmation = new Confirmation();

    ApproverJoin(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        link = PastedLink.cleaned(link);
        Matcher parts = LINK.matcher(link);
        if (!parts.matches()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "this is not a whole invitation, https://HOST/#/invitation/fhsi_...: copy all of it, and put it in quotes");
        }
        String secret = parts.group(1);
        Path path = file == null ? Path.of(parts.group(2) + ".key") : file;
        ServiceClient service = trust.connect(link, invocation);
        Call show = Call.get("/api/v1/invitation").bearer(secret);
        JsonNode invitation = service.send(show).require().json();
        ApproverKey key = key(path, invitation);
        service.sendPatiently(Call.post("/api/v1/invitation/key-file", Map.of("publicKey", key.publicKey()))
                        .bearer(secret))
                .require();

        String id = Passkey.describe(key.publicKey());
        String fingerprint = Passkey.fingerprint(key.publicKey());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("person", parts.group(2));
        fields.put("key", path.toString());
        fields.put("id", id);
        fields.put("fingerprint", fingerprint);
        invocation
                .output()
                .statement(
                        List.of(
                                "Your key is in " + path + ". `ferrohsm approver list` will show it as " + id + ".",
                                "Read this to your security officer, in person or on a call:",
                                "Fingerprint: " + fingerprint),
                        fields);
        invocation.out().flush();
        if (!invitation.has("passkey") && invitation.path("open").asBoolean()) {
            invocation.remark(
                    "To use a passkey too, open the link in a browser first, so that one change enrols both keys.");
        }
        if (noWait) {
            return ExitCode.OK;
        }
        if (awaitEnrolment(service, show).equals("enrolled")) {
            invocation.remark("Your key is enrolled. To vote, run "
                    + ShellCommand.of("ferrohsm approval approve URL").option("--key", path) + ".");
        } else {
            voteOnFirstChange(service, key, invitation.path("token").asText(), parts.group(2));
        }
        return ExitCode.OK;
    }

    /** No key is made that the link would refuse. */
    private ApproverKey key(Path path, JsonNode invitation) {
        if (Files.exists(path)) {
            return ApproverKeyOption.open(invocation, path, passphrase);
        }
        if (invitation.has("keyFile")) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "this link has already taken a key file, and there is no " + path
                            + " here. If the key is yours, name it with --key."
                            + " If not, tell your security officer");
        }
        if (!invitation.path("open").asBoolean()) {
            throw expired();
        }
        try (SecretBytes secret = invocation.pins().fresh(passphrase, "passphrase of " + path, "--passphrase")) {
            return ApproverKey.open(
                    new Engines(), ApproverKeygen.create(path, secret).secret(), secret);
        }
    }

    /** Returns "proposed" or "enrolled". */
    private String awaitEnrolment(ServiceClient service, Call show) {
        String said = "";
        while (true) {
            JsonNode invitation = service.sendPatiently(show).require().json();
            String progress = invitation.path("keyFile").asText();
            if (progress.equals("proposed") || progress.equals("enrolled")) {
                return progress;
            }
            boolean confirmed = progress.equals("confirmed");
            boolean open = invitation.path("open").asBoolean();
            if (!open && !confirmed) {
                throw expired();
            }
            if (!open
                    || (invocation.approvals().isWanted()
                            && invocation.approvals().timeLeft().isZero())) {
                throw new CliException(
                        ExitCode.APPROVAL_NEEDED,
                        "your key has been handed in, but is not enrolled yet: run this command again later");
            }
            if (!progress.equals(said)) {
                invocation.remark(
                        confirmed
                                ? "The officer has confirmed it. Waiting for the change that enrols it."
                                : "Waiting for the officer to type it.");
                said = progress;
            }
            ServiceClient.pause(BETWEEN_LOOKS);
        }
    }

    private void voteOnFirstChange(ServiceClient service, ApproverKey key, String token, String person) {
        try (RemoteRequests remote = RemoteRequests.signIn(service, key, token)) {
            Optional<ShownRequest> change =
                    remote.newestChange().map(remote::fetch).filter(shown -> awaits(shown, key, person));
            if (change.isEmpty()) {
                invocation.remark("The token's first change will enrol your key. It needs no further vote from you.");
                return;
            }
            invocation.remark(
                    "The token's first change needs your vote. To decide later, or to deny it, use `ferrohsm approval` with\n"
                            + service.origin() + "/#/requests/"
                            + change.get().request().id());
            try {
                new Sitting(invocation, remote, new RequestView(), confirmation, Verdict.APPROVE, "")
                        .decide(List.of(change.get()), () -> key);
            } catch (CliException e) {
                if (e.exit() != ExitCode.REFUSED
                        || !isApproved(remote.fetch(change.get().request().id()))) {
                    throw e;
                }
                invocation.remark(
                        "The others have approved the change meanwhile, so it enrols your key without your vote.");
            }
        }
    }

    private static boolean isApproved(ShownRequest shown) {
        RequestState state = shown.record().orElseThrow().state();
        return state == RequestState.APPROVED || state == RequestState.CONSUMED;
    }

    private static boolean awaits(ShownRequest shown, ApproverKey key, String person) {
        Request request = shown.request();
        return shown.people()
                        .with(key.publicKey())
                        .filter(me -> !Collections.disjoint(
                                        me.groups(), request.quorum().groups())
                                && !me.asks(request.subject().requester()))
                        .isPresent()
                && shown.record()
                        .filter(record -> record.state() == RequestState.PENDING
                                && !RequestWording.approvers(record, shown.people())
                                        .contains(person))
                        .isPresent();
    }

    private static CliException expired() {
        return new CliException(ExitCode.REFUSED, "the link has expired: ask your security officer for a new one");
    }
}
