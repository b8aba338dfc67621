// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.overview;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.CosignerOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.OpenPgpExpiry;
import org.ferrohsm.core.admin.OverviewOperations.Finding;
import org.ferrohsm.core.admin.OverviewOperations.Group;
import org.ferrohsm.core.admin.OverviewOperations.Roster;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.admin.ServiceOperations.LogStatus;
import org.ferrohsm.core.admin.ServiceOperations.SealState;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.WebhookOperations.WebhookStatus;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;

/** Collects what an operator should mend. No finding names a file. A caller who only monitors is told of no key or client. */
public final class Findings {
    private static final Duration OLD_BACKUP = Duration.ofDays(30);
    private static final Duration EXPIRES_SOON = Duration.ofDays(14);
    private static final Duration UNSENT = Duration.ofMinutes(2);
    private static final int MOST_NAMED = 5;

    private final long now;
    private final List<Finding> all = new ArrayList<>();

    public Findings(long now) {
        this.now = now;
    }

    /** The urgent ones first. */
    public List<Finding> list() {
        return all.stream().sorted(Comparator.comparing(each -> !each.urgent())).toList();
    }

    public Findings backup(Optional<Long> last) {
        if (last.isEmpty()) {
            warn("the store has never been backed up", "ferrohsm backup create FILE");
        } else if (now - last.get() > OLD_BACKUP.toMillis()) {
            warn(
                    "the last backup is " + Duration.ofMillis(now - last.get()).toDays() + " days old",
                    "ferrohsm backup create FILE");
        }
        return this;
    }

    /** A place is known by its position, because its name is a path. */
    public Findings unsaved(StoreOperations.Unsaved unsaved) {
        if (unsaved.keys() > 0) {
            warn(
                    "no backup has " + unsaved.keys() + (unsaved.keys() == 1 ? " key" : " keys")
                            + unsaved.since()
                                    .filter(time -> time > 0)
                                    .map(time -> " made since " + moment(time))
                                    .orElse("")
                            + (unsaved.ofKmipClients() == 0 ? "" : "; KMIP clients made " + unsaved.ofKmipClients())
                            + (unsaved.named().isEmpty()
                                    ? ""
                                    : unsaved.named().stream()
                                            .limit(MOST_NAMED)
                                            .map(key -> GovernedAction.quoted(key.label()))
                                            .collect(Collectors.joining(", ", ", among them ", ""))),
                    unsaved.places().isEmpty() ? "ferrohsm backup create FILE" : "ferrohsm doctor");
        }
        for (int i = 0; i < unsaved.places().size(); i++) {
            StoreOperations.BackupPlace place = unsaved.places().get(i);
            String name = "place " + (i + 1) + " of backup.to";
            if (place.problem().isPresent()) {
                fail(
                        name + " has been failing"
                                + place.failingSince()
                                        .map(time -> " since " + moment(time))
                                        .orElse(""),
                        "ferrohsm doctor");
            } else if (place.isBesideStore()) {
                warn(name + " is on the store's own file system, so one failure would take both", "ferrohsm doctor");
            }
        }
        return this;
    }

    private static Instant moment(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }

    /** The {@code warnings} about single seals name files, so they are only counted. */
    public Findings seals(SealOperations.Status status, List<SealOperations.Recovery> recovery, List<String> warnings) {
        status.weakness().ifPresent(weakness -> warn(weakness.text(), weakness.command()));
        if (recovery.stream().noneMatch(SealOperations.Recovery::portable)) {
            warn(
                    "no seal opens a backup on another machine, so the keys would be lost with this one",
                    "ferrohsm seal add paper --threshold 2 --share a --share b --share c");
        }
        if (!warnings.isEmpty()) {
            warn("a seal protects less than it seems to, or will stop working", "ferrohsm doctor");
        }
        return this;
    }

    public Findings sealStates(List<SealState> seals) {
        for (SealState seal : seals) {
            String name = "the seal \"" + seal.name() + "\"";
            if (!seal.works()) {
                fail(name + " does not open, so the daemon may stay sealed after a restart", "ferrohsm seal status");
            } else if (seal.expires()
                    .filter(time -> time - now < EXPIRES_SOON.toMillis())
                    .isPresent()) {
                warn(
                        "the credentials of " + name + " expire within " + EXPIRES_SOON.toDays() + " days",
                        "ferrohsm seal status");
            }
        }
        return this;
    }

    public Findings root(SealOperations.RootStatus root) {
        if (root.rotating()) {
            warn(
                    "the rotation of the root key has not ended; if it was interrupted, it must be continued",
                    "ferrohsm seal rotate-root");
        }
        return this;
    }

    /** {@code flags} are those of CK_TOKEN_INFO. */
    public Findings pins(long slot, long flags) {
        if ((flags & Ckf.CKF_USER_PIN_LOCKED) != 0) {
            fail("the user PIN is locked, so programs cannot log in", "ferrohsm token unlock --token slot:" + slot);
        }
        if ((flags & Ckf.CKF_SO_PIN_LOCKED) != 0) {
            fail("the SO's PIN is locked", "ferrohsm doctor");
        }
        return this;
    }

    public Findings log(LogStatus log) {
        log.anchors().stream()
                .filter(anchor -> !anchor.up())
                .forEach(anchor -> fail("the anchor " + anchor.name() + " cannot be reached", "ferrohsm audit anchor"));
        return this;
    }

    public Findings cosigners(List<CosignerOperations.MemberHealth> members) {
        members.stream()
                .filter(member -> !member.up())
                .forEach(member ->
                        fail("the co-signer \"" + member.name() + "\" is not available", "ferrohsm key show LABEL"));
        return this;
    }

    public Findings webhooks(List<WebhookStatus> webhooks) {
        for (WebhookStatus each : webhooks) {
            String name = "the webhook \"" + each.webhook().name() + "\"";
            if (each.failingSince().isPresent()) {
                fail(
                        name + " is failing"
                                + each.problem().map(why -> ": " + why).orElse(""),
                        "ferrohsm webhook list");
            } else if (each.waitingSince()
                    .filter(time -> now - time > UNSENT.toMillis())
                    .isPresent()) {
                fail("no service sends the messages of " + name + ": its file may be missing", "ferrohsm webhook list");
            }
            if (each.dropped() > 0) {
                warn(name + " has given up on " + each.dropped() + " of its messages", "ferrohsm webhook list");
            }
        }
        return this;
    }

    /** The verdict on its keys says all this of a policy with a quorum. */
    public Findings policy(PolicyDocument policy, Roster roster) {
        if (policy.hasQuorum()) {
            return this;
        }
        policy.warnings().forEach(warning -> warn(warning, "ferrohsm policy show"));
        roster.groups().stream()
                .filter(group -> group.needed() > 0 && group.spare() == 0)
                .map(Group::name)
                .forEach(group -> warn(
                        "nobody in the group \"" + group
                                + "\" is spare: if one of them is away or loses their key, its quorum cannot be met",
                        "ferrohsm approver invite NAME --group " + group));
        return this;
    }

    public Findings reviews(List<RequestRecord> open) {
        open.stream()
                .filter(each -> each.state() == RequestState.PENDING
                        && each.request().subject().operation() == GovernedOperation.REVIEW)
                .forEach(each -> warn(
                        "an emergency use or a restored backup waits for its review",
                        "ferrohsm approval show " + each.request().id()));
        return this;
    }

    /** The clients whose last credential, or a KMIP certificate, has expired or is about to. Without {@code byName} they are only counted. */
    public Findings clients(List<ClientInfo> clients, boolean byName) {
        expiries(clients, "the last credential", each -> each.lastExpiry().stream(), byName);
        expiries(clients, "a KMIP certificate", each -> each.kmipExpiries().stream(), byName);
        return this;
    }

    private void expiries(
            List<ClientInfo> clients, String what, Function<ClientInfo, Stream<Long>> times, boolean byName) {
        String command = "ferrohsm client list --credentials";
        long soon = now + EXPIRES_SOON.toMillis();
        who(clients, each -> times.apply(each).anyMatch(time -> time <= now), byName)
                .ifPresent(who -> fail(what + " of " + who + " has expired", command));
        who(clients, each -> times.apply(each).anyMatch(time -> time > now && time <= soon), byName)
                .ifPresent(who ->
                        warn(what + " of " + who + " expires within " + EXPIRES_SOON.toDays() + " days", command));
    }

    public Findings openPgp(List<OpenPgpExpiry> expiries) {
        long seconds = now / 1000;
        if (expiries.stream().anyMatch(each -> each.expires() <= seconds)) {
            fail(
                    "an OpenPGP key has expired, so it signs nothing, and gpg refuses what it has signed",
                    "ferrohsm doctor");
        }
        if (expiries.stream()
                .anyMatch(each ->
                        each.expires() > seconds && each.expires() - seconds <= OpenPgpExpiry.NOTICE.toSeconds())) {
            warn("an OpenPGP key expires within " + OpenPgpExpiry.NOTICE.toDays() + " days", "ferrohsm doctor");
        }
        return this;
    }

    /** {@code approver invite} can give the right, but only {@code apply} makes the credential that it needs. */
    public Findings signIns(People people, List<ClientInfo> clients) {
        if (people.all().stream().anyMatch(key -> key.allow().contains(Right.SUSPEND.toString()))
                && clients.stream()
                        .noneMatch(each -> each.client().name().equals(SignInFile.CLIENT)
                                && !each.credentials().isEmpty())) {
            warn(
                    "the service has no credential for sign-ins, so the people with the right `suspend` cannot open the Keys page",
                    "ferrohsm apply FILE --again");
        }
        return this;
    }

    private static Optional<String> who(List<ClientInfo> clients, Predicate<ClientInfo> affected, boolean byName) {
        List<String> names = clients.stream()
                .filter(affected)
                .map(each -> each.client().name())
                .toList();
        if (names.size() > 1) {
            return Optional.of("each of " + names.size() + " clients");
        }
        return names.stream().findFirst().map(name -> byName ? "the client \"" + name + "\"" : "a client");
    }

    private void warn(String text, String command) {
        all.add(new Finding(false, text, command));
    }

    private void fail(String text, String command) {
        all.add(new Finding(true, text, command));
    }
}
