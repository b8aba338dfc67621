// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.admin.ServiceOperations.RequestInfo;

/**
 * What the service's pages show to approvers and operators, in words. As in {@link ServiceOperations}, each call carries the
 * caller's credential, and times are in milliseconds since 1970.
 */
public interface OverviewOperations {
    /** Which requests a list has. */
    enum Queue {
        /** Those that lack the caller's vote. */
        MINE,
        /** All other open ones. */
        OTHERS,
        PAST
    }

    /**
     * A request in the words of {@code ferrohsm approval show}.
     *
     * @param origin the job that asks, as far as the service has checked it
     * @param missing whose approval is still needed; empty unless the request is pending
     * @param difference what a change would do; empty in lists
     * @param unreadable why the difference cannot be shown
     */
    record Approval(
            RequestInfo request,
            String headline,
            String askedBy,
            Optional<String> origin,
            String missing,
            Role role,
            long usableFor,
            List<DifferenceLine> difference,
            Optional<String> unreadable) {}

    /** What the caller has to do with a request. */
    enum Role {
        /** The caller or one of its owners has asked, and so cannot vote. */
        REQUESTER,
        /** The caller is in a group that decides, and has not voted. */
        APPROVER,
        VOTED,
        ONLOOKER
    }

    /** One line of a change; {@code sign} is added, removed, changed or kept. */
    record DifferenceLine(String sign, String item, String text) {}

    /** Some requests. {@code mine} and {@code others} count the open ones, whatever the filter. */
    record ApprovalPage(List<Approval> approvals, Optional<Long> next, long mine, long others) {}

    /** What a part of a policy does to a call. */
    enum Effect {
        ALLOW,
        APPROVAL,
        DENY,
        /** It says how long keys are kept. */
        LIFECYCLE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A part of a policy in words. Names in {@code sentence} and {@code terms} stand in quotes that they cannot close. */
    record Rule(String name, Effect effect, String sentence, List<String> terms) {}

    /** The policy in force. */
    record PolicyView(long version, String text, byte[] digest, List<Rule> rules, List<String> warnings) {}

    /** A change that has been made by {@code apply} or {@code policy apply}. */
    record ChangeView(
            long time,
            Optional<UUID> request,
            String askedBy,
            List<String> approvedBy,
            List<DifferenceLine> difference) {}

    /** A key by which a person votes. Only a passkey has an {@code origin}. */
    record VotingKey(String name, String fingerprint, Optional<String> origin, List<String> groups) {}

    /** An approver. Without one who is {@code essential}, some quorum of the policy cannot be met. */
    record Person(String name, List<VotingKey> keys, List<String> accounts, List<String> allow, boolean essential) {}

    /** A group, the most of it that any quorum needs, and how many of its members can be away. */
    record Group(String name, List<String> members, long needed, long spare) {}

    /** The approvers of a token. */
    record Roster(List<Person> people, List<Group> groups) {}

    /** A time for which one of a person's keys voted for some groups. Without {@code from}, it began before the log does. */
    record Membership(String person, String key, List<String> groups, Optional<Long> from, Optional<Long> until) {}

    /** All memberships that the log tells of. If it has been pruned or restored, it knows nothing before {@code knownSince}. */
    record Memberships(List<Membership> periods, Optional<Long> knownSince) {}

    /** Something that is wrong, and what to type. It is {@code urgent} if something has already stopped working. */
    record Finding(boolean urgent, String text, String command) {}

    /** The state of the store, and what is wrong with it or with the caller's token. */
    record SystemView(List<SealOperations.Seal> seals, Optional<Long> lastBackup, List<Finding> findings) {}

    /**
     * A use of a key that succeeded.
     *
     * @param by only for a caller with the right {@code audit}
     * @param counted false while its lease is open: until then, the log only knows that the use was allowed
     */
    record KeyUse(long time, String operation, Optional<String> by, boolean counted) {}

    /** When the token got a version whose own creation is not on record: it was imported, or made by an earlier release. */
    record Arrival(UUID version, long time) {}

    /** Every part of the policy that applies to a key, whatever the caller may do with it, and its last use that the log has. */
    record KeyView(List<Rule> rules, Optional<KeyUse> lastUse, List<Arrival> arrivals) {}

    /** The KMIP client that can fetch a key, and when and with which of its credentials it last did. */
    record HeldKey(String client, Optional<Long> lastFetch, Optional<String> fetchedWith) {}

    /** Empty for a key that is not held for a client. */
    Optional<HeldKey> heldKey(String credential, String label);

    /** Open requests come oldest first, and past ones newest first. A page of past ones can be short and still have a successor. */
    ApprovalPage approvals(String credential, Queue queue, String search, Optional<Long> cursor, long limit);

    Approval approval(String credential, UUID id);

    Optional<PolicyView> policy(String credential);

    /** The newest changes, newest first. */
    List<ChangeView> changes(String credential, long limit);

    Roster people(String credential);

    Memberships memberships(String credential);

    List<ClientInfo> clients(String credential);

    SystemView system(String credential);

    KeyView key(String credential, String label);

    /** Suspends every active version, like {@code ferrohsm key suspend}: at once, whatever the policy. */
    KeyInfo suspendKey(String credential, String label, String reason);
}
