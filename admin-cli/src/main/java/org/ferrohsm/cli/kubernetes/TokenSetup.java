// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/** Makes the token what the plan says, as far as that can be done without people, and notes the result in the status. */
record TokenSetup(Invocation invocation, Release release, Folders folders, Clock clock) {
    private static final int PIN_BYTES = 16;
    private static final String METRICS = "metrics";
    private static final long METRICS_DAYS = 366;
    private static final Duration RENEWAL = Duration.ofDays(30);

    /**
     * Throws if the daemon or Kubernetes cannot be reached, since that says nothing about the plan.
     *
     * @param signInProblem why the plan's service accounts cannot sign in
     */
    ApplyRun run(Plan plan, Hsm hsm, Optional<String> signInProblem) {
        Map<String, String> notes = new HashMap<>();
        ApplyRun result;
        try {
            result = apply(plan, hsm, notes);
        } catch (CliException e) {
            result = failure(e, e.exit());
        } catch (HsmException e) {
            result = failure(e, ExitCode.of(e.fault()));
        }
        List<String> report = new ArrayList<>(result.report());
        Optional<Token> token = find(hsm, plan);
        if (token.isPresent()) {
            String restored = release.status().get(Status.RESTORING).equals(plan.restore()) ? plan.restore() : "";
            new NameRecord(release, plan.platform()).write();
            notes.put(Status.TOKEN, plan.label());
            notes.put(Status.RESTORED, restored);
            notes.put(Status.RESTORING, restored);
            notes.put(
                    Status.CHECKPOINT_KEYS,
                    String.join("\n", hsm.admin().audit().checkpoint().keys()) + "\n");
            report.addAll(warnings(plan, hsm));
        }
        if (result.state() != Status.State.FAILED) {
            notes.put(Status.SERVING, "true");
        }
        // The other clients are served even so.
        Status.State state = signInProblem.isPresent() ? Status.State.FAILED : result.state();
        signInProblem.ifPresent(problem -> report.add(0, "The values do not work: " + problem + "."));
        notes.put(Status.PLAN, plan.digest());
        notes.put(Status.STATE, state.toString());
        notes.put(Status.REPORT, String.join("\n", report) + "\n");
        release.note(notes);
        return new ApplyRun(state, report);
    }

    private static ApplyRun failure(RuntimeException cause, ExitCode exit) {
        if (exit == ExitCode.DAMAGED) {
            throw cause;
        }
        return new ApplyRun(Status.State.FAILED, List.of("The values cannot be applied: " + cause.getMessage()));
    }

    private ApplyRun apply(Plan plan, Hsm hsm, Map<String, String> notes) {
        Resource pins =
                find(hsm, plan).isPresent() ? release.read(release.secret(plan.pins())) : pinsOfNewToken(plan, hsm);
        Status status = release.status();
        if (pins.version().isEmpty()) {
            return withoutPins(plan, hsm, status, pins);
        }
        String refusal = "the SO PIN in the " + pins
                + " is wrong. It is not tried again, because that would lock it: replace the Secret, or delete it";
        if (status.get(Status.REFUSED_PINS).equals(pins.version())) {
            throw new CliException(ExitCode.PIN_INCORRECT, refusal);
        }
        Folders.fill(folders.pins(), pins.data());
        TokenFile file = TokenFile.of(plan, release, folders);
        file.write();
        ApplyRun result;
        try {
            result = ApplyRun.of(invocation, plan, folders);
        } catch (HsmException e) {
            if (e.fault() != Fault.PIN_INCORRECT) {
                throw file.aboutValues(e);
            }
            release.note(Map.of(Status.REFUSED_PINS, pins.version()));
            throw new CliException(ExitCode.PIN_INCORRECT, refusal);
        }
        release.change(
                release.secret("clients"), secret -> secret.withData(Folders.read(ApplyRun.clientsFolder(invocation))));
        notes.put(Status.REFUSED_PINS, "");
        if (result.state() != Status.State.APPLIED) {
            return result;
        }
        notes.put(Status.APPLIED, TokenFile.items(plan));
        return plan.monitoring() ? withMetricsToken(result, hsm, find(hsm, plan).orElseThrow()) : result;
    }

    private static Optional<Token> find(Hsm hsm, Plan plan) {
        return hsm.tokens().stream()
                .filter(token -> token.info().label().equals(plan.label()))
                .findFirst();
    }

    private Resource pinsOfNewToken(Plan plan, Hsm hsm) {
        if (!hsm.damagedSlots().isEmpty()) {
            throw new CliException(
                    ExitCode.INVALID,
                    "the store has a token that cannot be read: run `ferrohsm doctor` in the container daemon");
        }
        if (!hsm.tokens().isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "the store has no token " + plan.label()
                            + ", and a new one would not have its keys: set token.label to "
                            + hsm.tokens().stream()
                                    .map(token -> token.info().label())
                                    .collect(Collectors.joining(" or ")));
        }
        Cluster.Name name = release.secret(plan.pins());
        return plan.pins().provided()
                ? release.require(name)
                : release.createOnce(name, () -> Map.of("so-pin", newPin(), "pin", newPin()));
    }

    private static byte[] newPin() {
        byte[] random = new byte[PIN_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random).getBytes(UTF_8);
    }

    /** Only an SO can compare a file with the token, so this compares the plan with the last one that was applied. */
    private ApplyRun withoutPins(Plan plan, Hsm hsm, Status status, Resource pins) {
        Set<String> changed = TokenFile.difference(status.get(Status.APPLIED), TokenFile.items(plan));
        List<String> expiring = clients(hsm, find(hsm, plan).orElseThrow()).stream()
                .filter(client -> client.credentials().stream().anyMatch(CredentialInfo::certificate)
                        || client.client().name().equals(METRICS))
                .filter(client -> client.credentials().stream().allMatch(this::isDue))
                .map(client -> client.client().name())
                .toList();
        List<String> needs = new ArrayList<>();
        if (!changed.isEmpty()) {
            needs.add("  to apply " + String.join(", ", changed));
        }
        if (!expiring.isEmpty()) {
            needs.add("  to renew the credentials of " + String.join(", ", expiring));
        }
        if (release.cluster().get(release.secret("clients")).isEmpty()) {
            needs.add("  to give the service its clients' credentials");
        }
        if (needs.isEmpty()) {
            return new ApplyRun(
                    Status.State.APPLIED,
                    List.of("The values are as they were last applied. The " + pins + " is not needed now."));
        }
        needs.add(0, "The " + pins + " is missing. Put it back");
        return new ApplyRun(Status.State.WAITING, needs);
    }

    /** Prometheus cannot use a service account's token through a ServiceMonitor, so it gets an API token. */
    private ApplyRun withMetricsToken(ApplyRun applied, Hsm hsm, Token token) {
        Optional<ClientInfo> client = clients(hsm, token).stream()
                .filter(each -> each.client().name().equals(METRICS))
                .findFirst();
        String id = release.read(release.secret(METRICS)).text("id");
        if (client.isEmpty()
                || client.get().credentials().stream()
                        .anyMatch(each -> each.id().equals(id) && !isDue(each))) {
            return applied;
        }
        try (SecretBytes pin =
                invocation.pins().current("file:" + folders.pins().resolve("so-pin"), "SO PIN", "--so-pin")) {
            NewCredential made = hsm.admin()
                    .clients()
                    .createCredential(hsm.login(token, Cku.CKU_SO, pin).handle(), METRICS, METRICS_DAYS);
            release.change(
                    release.secret(METRICS),
                    secret -> secret.with(
                            Map.of("token", made.secret(), "id", made.info().id())));
            return applied;
        } catch (HsmException e) {
            if (e.request() == null) {
                throw e;
            }
            return new ApplyRun(
                    Status.State.WAITING,
                    List.of("Request " + e.request() + " for Prometheus' API token is waiting for approval."));
        }
    }

    private static List<ClientInfo> clients(Hsm hsm, Token token) {
        return hsm.admin().clients().list(hsm.session(token).handle());
    }

    private boolean isDue(CredentialInfo credential) {
        return credential.expires() < clock.instant().plus(RENEWAL).toEpochMilli();
    }

    private List<String> warnings(Plan plan, Hsm hsm) {
        List<String> warnings = new ArrayList<>();
        String seal = plan.seal().type();
        if (hsm.admin().seals().status().seals().stream()
                .noneMatch(each -> each.type().equals(seal))) {
            warnings.add("The store has no seal of the type " + seal + " yet: run `ferrohsm seal add " + seal
                    + "` in the container daemon.");
        }
        release.cluster()
                .get(release.secret("shares"))
                .ifPresent(shares -> warnings.add(
                        "The " + shares + " still has shares: give them to their holders, and delete it."));
        return warnings;
    }
}
