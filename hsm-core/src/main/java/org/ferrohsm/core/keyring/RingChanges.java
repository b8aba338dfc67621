// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.ChangeState;
import org.ferrohsm.core.admin.KeyAction.Configure;
import org.ferrohsm.core.admin.KeyAction.Destroy;
import org.ferrohsm.core.admin.KeyAction.DestroyAll;
import org.ferrohsm.core.admin.KeyAction.DestroyBelow;
import org.ferrohsm.core.admin.KeyAction.Edit;
import org.ferrohsm.core.admin.KeyAction.RetireBelow;
import org.ferrohsm.core.admin.KeyAction.Rotate;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Effect;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.VersionSettings;

/** Translates the actions that change a client's key. */
public record RingChanges(NamedKeys named, DeletionGuard deletion) {
    /** Approvers must be able to read all of them. */
    private static final int LONGEST_TAGS = 256;

    private static final Set<Transition> OFFERED =
            Set.of(Transition.SUSPEND, Transition.RESUME, Transition.RETIRE, Transition.TRASH, Transition.RESTORE);

    /** Makes {@link Change#configure} leave a setting as it is. */
    private static final long UNCHANGED = -1;

    /** The version that a change is kept under while it waits. */
    static RingKey subject(KeyRing ring, KeyRequest request) {
        boolean ofOneVersion = request.action() instanceof Destroy
                || (request.action() instanceof ChangeState state && !state.wholeKey());
        return ofOneVersion ? ring.version(request.version()) : ring.newest();
    }

    /** The result's data is the text of the effects. */
    CallResult run(ClientCall caller, KeyRing ring, RingKey key, KeyAction action) {
        Change change = change(caller, ring, key, action);
        String reason = action instanceof ChangeState state ? state.reason() : "";
        Plan plan = named.applyForClient(caller.session(), Authority.CLIENT, ring.whole(caller), change, reason)
                .plan();
        if (action.right() == Right.DESTROY) {
            deletion.forgetIfGone(caller, key.label());
        }
        long version = plan.effects().stream()
                .filter(effect -> effect.action() == Action.ADD)
                .map(Effect::number)
                .findFirst()
                .orElse(key.number());
        return new CallResult(
                action.right(), version, "", plan.text().getBytes(StandardCharsets.UTF_8), Optional.empty());
    }

    private Change change(ClientCall caller, KeyRing ring, RingKey key, KeyAction action) {
        if (action instanceof ChangeState state) {
            return move(ring, key, state);
        } else if (action instanceof Destroy) {
            return destroy(ring, key);
        } else if (action instanceof DestroyBelow below) {
            return destroyBelow(caller, ring, limit(ring, below.version()));
        } else if (action instanceof DestroyAll) {
            return Change.destroy(ids(ring.versions()));
        }
        requireUnambiguous(ring);
        if (action instanceof Edit edit) {
            return edit(caller, ring, edit);
        } else if (action instanceof Rotate rotate) {
            return rotation(ring, key, rotate);
        } else if (action instanceof RetireBelow below) {
            return Change.retireBelow(limit(ring, below.version()));
        } else if (action instanceof Configure settings) {
            return Change.configure(
                    limit(ring, settings.minEncryption().orElse(UNCHANGED)),
                    limit(ring, settings.minDecryption().orElse(UNCHANGED)),
                    settings.rotateAfter().orElse(UNCHANGED));
        }
        throw new IllegalStateException(action.getClass() + " is no change");
    }

    private static Change move(KeyRing ring, RingKey key, ChangeState state) {
        if (!OFFERED.contains(state.transition())) {
            throw Fault.ARGUMENTS_BAD.because("the right " + state.right() + " does not cover that change of state");
        }
        // It is no version, so nothing could find it in the trash.
        if (key.isPublicOnly() && state.transition() == Transition.TRASH) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("a public key by itself cannot go to the trash: destroy it");
        }
        return Change.moveForClient(
                ids(state.wholeKey() ? ring.versions() : List.of(key)), state.transition(), state.wholeKey());
    }

    private static List<UUID> ids(List<RingKey> versions) {
        return versions.stream().map(RingKey::id).toList();
    }

    /** What the policy would say to a client's rotation. */
    Decision explainRotation(Session session, GovernanceService governance, RingKey key) {
        return governance.inForce(session.access().token()).isEmpty()
                ? new Decision.Allow("no policy is in force", List.of())
                : governance.explain(session, key.handle(), GovernedOperation.ROTATE, null);
    }

    private static Change destroy(KeyRing ring, RingKey key) {
        if (ring.versions().size() > 1
                && !ring.ambiguous()
                && !ring.claimants().isEmpty()
                && key.id().equals(ring.newest().id())) {
            throw Fault.OPERATION_ACTIVE.because(
                    "destroying the newest version would leave the key without a current one: rotate the key, or destroy the older versions first");
        }
        return Change.destroy(List.of(key.id()));
    }

    private Change destroyBelow(ClientCall caller, KeyRing ring, long limit) {
        List<RingKey> older =
                ring.versions().stream().filter(each -> each.number() < limit).toList();
        for (RingKey each : older) {
            KeyState state = each.state(caller.session(), named.objects());
            if (state == KeyState.ACTIVE || state == KeyState.PLANNED) {
                throw Fault.ARGUMENTS_BAD.because("version " + each.number()
                        + " is still in use, so nothing was destroyed: rewrap its data, and raise \"min_encryption_version\" and \"min_decryption_version\" to "
                        + limit + " first");
            }
            if (!VersionSettings.isDisabled(each.attributes())) {
                throw Fault.ARGUMENTS_BAD.because("version " + each.number()
                        + " still decrypts, so nothing was destroyed: raise \"min_decryption_version\" to " + limit
                        + " first, and check that nothing misses it");
            }
        }
        return Change.destroy(ids(older));
    }

    private static long limit(KeyRing ring, long limit) {
        if (limit > ring.newest().number()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the newest version is " + ring.newest().number() + ", and it must stay in use");
        }
        return limit;
    }

    private static Change edit(ClientCall caller, KeyRing ring, Edit edit) {
        if (edit.tags().orElse("").getBytes(StandardCharsets.UTF_8).length > LONGEST_TAGS) {
            throw Fault.DATA_LEN_RANGE.because("the tags can have at most " + LONGEST_TAGS + " characters together");
        }
        if (ring.newest().isPublicOnly()) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("a public key by itself cannot be edited: import it again");
        }
        String label = ring.newest().label();
        if (!edit.label().equals(label)) {
            KeyRings.requireLabel(caller, edit.label());
        }
        return Change.of(NamedChange.edit(Target.named(label), Optional.of(edit.label()), edit.tags()));
    }

    private static Change rotation(KeyRing ring, RingKey replaced, Rotate rotate) {
        if (!replaced.id().equals(ring.newest().id())) {
            throw NamedKeys.conflict();
        }
        if (KeyUsage.statedBy(replaced.type().keyType()).stream()
                .noneMatch(use -> replaced.attributes().flag(use.attribute()))) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "a key that only encrypts, verifies or wraps cannot be rotated");
        }
        return rotate.retiresOlder() ? Change.of(NamedChange.rotate(replaced.label())) : Change.addVersion();
    }

    private static void requireUnambiguous(KeyRing ring) {
        if (ring.ambiguous()) {
            ring.version(0);
        }
    }
}
