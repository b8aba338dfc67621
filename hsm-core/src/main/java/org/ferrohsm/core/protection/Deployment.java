// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.platform.Access;

/**
 * How the store is run on this machine, and the conditions on that.
 *
 * @param account this process's
 * @param servesOthers whether this is the machine's daemon, and admits accounts that do not own the store
 * @param isScratch whether the store is in memory, or was named for one session instead of being configured
 * @param services the accounts of the HTTP services that are connected
 * @param files the store, and the keys of its file seals
 * @param secrets those of other seals, which a platform may hand to the daemon through its group
 * @param anchors when the log was last compared with each anchor that is on another machine
 */
public record Deployment(
        String account,
        boolean servesOthers,
        boolean isScratch,
        boolean officersApplyFirst,
        Set<String> services,
        List<Path> files,
        List<Path> secrets,
        Optional<Path> verificationKey,
        Map<String, Optional<Instant>> anchors,
        Instant now) {
    private static final String ROOT = "uid:0";
    private static final Duration COMPARED_WITHIN = Duration.ofDays(3);

    boolean isRehearsal() {
        return isScratch && !servesOthers;
    }

    /** {@code presenters} are the accounts to which the service's credentials are bound. */
    List<Failure> failures(People people, Set<String> presenters) {
        List<Failure> failures = new ArrayList<>();
        daemon(people).ifPresent(failures::add);
        if (servesOthers) {
            service(presenters).ifPresent(failures::add);
        }
        files.forEach(file -> exposure(file).ifPresent(failures::add));
        secrets.stream()
                .filter(Deployment::isPublic)
                .forEach(file -> exposure(file).ifPresent(failures::add));
        anchor().ifPresent(failures::add);
        verificationKey.ifPresent(file -> failures.add(Condition.VERIFICATION_KEY.fails(
                "the audit log's verification key is still on this machine, and whoever reads it can forge records",
                "move " + file + " to the auditor")));
        if (officersApplyFirst) {
            failures.add(
                    Condition.FIRST_POLICY.fails(
                            "daemon.officers.first-policy lets an officer give a new token a policy, and so block backups and changes of seals"));
        }
        return failures;
    }

    private Optional<Failure> daemon(People people) {
        if (!servesOthers) {
            return Optional.of(Condition.DAEMON_ACCOUNT.fails(
                    "programs run under the account that owns the store, so they can bypass the policy by reading the store's files",
                    "run the machine's daemon under an account of its own, and list its users in daemon.allow"));
        }
        String remedy =
                "run it under an account of its own, such as ferrohsm, and make that account the owner of its files";
        if (account.equals(ROOT)) {
            return Optional.of(Condition.DAEMON_ACCOUNT.fails("the daemon runs as root", remedy));
        }
        return people.all().stream()
                .filter(key -> key.accounts().contains(account))
                .findFirst()
                .map(key -> Condition.DAEMON_ACCOUNT.fails(
                        "the daemon runs under the account of the approver " + key.person(), remedy));
    }

    private Optional<Failure> service(Set<String> presenters) {
        List<String> owners = List.of(ROOT, account);
        return owners.stream()
                .filter(services::contains)
                .findFirst()
                .map(owner -> Condition.SERVICE_ACCOUNT.fails(
                        "the HTTP service runs as " + inWords(owner) + ", so it can read the store",
                        "run it under an account of its own, such as ferrohsm-serve"))
                .or(() -> owners.stream()
                        .filter(presenters::contains)
                        .findFirst()
                        .map(owner -> Condition.SERVICE_ACCOUNT.fails(
                                "a client has a credential for an HTTP service that runs as " + inWords(owner),
                                "run `ferrohsm apply FILE --account USER` with the service's own account, and revoke what `ferrohsm client list --credentials` still shows for "
                                        + owner)));
    }

    private static String inWords(String owner) {
        return owner.equals(ROOT) ? "root" : "the daemon's user";
    }

    private static boolean isPublic(Path file) {
        try {
            return !Access.of(file).isWithin(Access.Limit.NO_WORLD_READ);
        } catch (IOException | UnsupportedOperationException e) {
            return true;
        }
    }

    private static Optional<Failure> exposure(Path file) {
        try {
            Access access = Access.of(file);
            return access.isWithin(Access.Limit.PRIVATE)
                    ? Optional.empty()
                    : Optional.of(Condition.PRIVATE_FILES.fails(
                            "other accounts may have access to " + file + " (" + access.description() + ")",
                            "run `" + access.remedy(Access.Limit.PRIVATE, ShellCommand.quote(file)) + "`"));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.of(Condition.PRIVATE_FILES.fails(
                    "the permissions of " + file + " cannot be read", "move it to a local file system"));
        }
    }

    private Optional<Failure> anchor() {
        if (anchors.isEmpty()) {
            return Optional.of(
                    Condition.ANCHOR.fails(
                            "the audit log has no anchor on another machine, so nobody would notice if the store were replaced by an older copy"));
        }
        boolean isCompared = anchors.values().stream()
                .flatMap(Optional::stream)
                .anyMatch(last -> Duration.between(last, now).abs().compareTo(COMPARED_WITHIN) <= 0);
        return isCompared
                ? Optional.empty()
                : Optional.of(Condition.ANCHOR_COMPARED.fails("the audit log has not been compared with the anchor "
                        + Failure.some(anchors.keySet()) + " in the last " + COMPARED_WITHIN.toDays() + " days"));
    }
}
