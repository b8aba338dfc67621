// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.remote.Answer;
import org.ferrohsm.cli.remote.Call;
import org.ferrohsm.cli.remote.ServiceClient;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.RequestFile;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.people.SignInMessage;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/**
 * Requests as an approver reaches them from a machine without the store, signed in with a key file. The service is not trusted:
 * what is shown and what is signed come from the same bytes, and only the votes so far are its word.
 */
final class RemoteRequests implements BallotBox, AutoCloseable {
    private static final Pattern LINK = Pattern.compile("\\S+/requests/([^/]+)/?");
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final ServiceClient service;
    private final String secret;

    private RemoteRequests(ServiceClient service, String secret) {
        this.service = service;
        this.secret = secret;
    }

    /** Whether an argument is a request's link rather than its id. */
    static boolean isLink(String argument) {
        return argument.contains("://");
    }

    /** The requests that a link is for. */
    static List<UUID> idsIn(String link) {
        Matcher parts = LINK.matcher(PastedLink.cleaned(link));
        List<String> ids = parts.matches() ? RequestChoice.split(parts.group(1)) : List.of();
        if (ids.isEmpty() || !ids.stream().allMatch(ID.asMatchPredicate())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "this is not a request's whole link, https://HOST/#/requests/ID: copy all of it, and put it in quotes");
        }
        return ids.stream().map(UUID::fromString).distinct().toList();
    }

    /** {@code hint} is a token's label or a request's id. */
    static RemoteRequests signIn(ServiceClient service, ApproverKey key, String hint) {
        byte[] challenge = bytes(service.send(Call.get("/api/v1/sign-in/challenge")), "challenge");
        Answer answer = service.send(Call.post(
                        "/api/v1/sign-in",
                        Map.of(
                                "challenge",
                                challenge,
                                "publicKey",
                                key.publicKey(),
                                "signature",
                                key.sign(SignInMessage.of(service.origin(), challenge)),
                                "hint",
                                hint))
                .header(Release.HEADER, Integer.toString(Release.CURRENT)));
        String secret = answer.require().json().path("secret").asText();
        if (!secret.matches("fhsp_[\\w.-]+")) {
            throw answer.unexpected("no sign-in");
        }
        return new RemoteRequests(service, secret);
    }

    /** The last change that was proposed and is not decided yet. */
    Optional<UUID> newestChange() {
        return send(Call.get("/api/v1/requests?state=pending&limit=50"))
                .json()
                .path("items")
                .valueStream()
                .filter(request -> request.path("operation").asText().equals(GovernedOperation.CHANGE.toString()))
                .max(Comparator.comparing(request -> request.path("opened").asText()))
                .map(request -> idsIn(service.origin() + "/requests/"
                                + request.path("id").asText())
                        .get(0));
    }

    List<ShownRequest> fetch(List<UUID> ids) {
        return ids.stream().map(this::fetch).toList();
    }

    @Override
    public ShownRequest fetch(UUID id) {
        RequestFile file = RequestFiles.read(
                send(Call.get("/api/v1/requests/" + id + "/file")).text(), "the service's answer");
        Answer standing = send(Call.get("/api/v1/requests/" + id + "/standing"));
        try {
            RequestRecord record = RequestRecord.decode(bytes(standing, "dossier"));
            if (!file.request().id().equals(id)
                    || !Arrays.equals(record.request().digest(), file.request().digest())) {
                throw standing.unexpected("another request");
            }
            return new ShownRequest(
                    file, Optional.of(record), People.decode(bytes(standing, "people")), Optional.empty());
        } catch (CborException e) {
            throw standing.unexpected("votes that this release cannot read");
        }
    }

    @Override
    public void cast(Invocation invocation, UUID id, Vote vote) {
        byte[] file = Armour.VOTE.write(id.toString(), vote.encode()).getBytes(StandardCharsets.US_ASCII);
        Answer answer = send(Call.post("/api/v1/requests/" + id + "/votes", "text/plain", file));
        answer.header("FerroHSM-Warning")
                .ifPresent(text -> invocation.remark("Warning: " + PlainText.line(text) + "."));
        String state = answer.json().path("state").asText();
        String missing = state.equals("pending") ? missing(id) : "";
        invocation.remark(
                "Request " + id + " is " + PlainText.line(state) + (missing.isEmpty() ? "." : ": " + missing + "."));
    }

    /** The vote has been counted, so a failure to look again is none of the command. */
    private String missing(UUID id) {
        try {
            ShownRequest after = fetch(id);
            return RequestWording.missing(after.record().orElseThrow(), after.people());
        } catch (CliException e) {
            return "";
        }
    }

    private Answer send(Call call) {
        return service.send(call.bearer(secret)).require();
    }

    private static byte[] bytes(Answer answer, String field) {
        try {
            return Base64.getDecoder()
                    .decode(answer.require().json().required(field).asText());
        } catch (IllegalArgumentException e) {
            throw answer.unexpected("no " + field);
        }
    }

    /** Signs out. If that fails, the secret still ends with this process, which alone knows it. */
    @Override
    public void close() {
        try {
            service.send(Call.delete("/api/v1/sign-in").bearer(secret));
        } catch (CliException e) {
            // The command's own outcome is what the user needs to hear.
        }
    }
}
