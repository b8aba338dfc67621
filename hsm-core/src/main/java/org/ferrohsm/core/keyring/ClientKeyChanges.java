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
public record ClientKeyChanges(NamedKeys named, DeletionGuard deletion) {
    /** Approvers must be able to read all of them. */
    private static final int LONGEST_TAGS = 256;

    private static final Set<Transition> OFFERED =
            Set.of(Transition.SUSPEND, Transition.RESUME, Transition.RETIRE, Transition.TRASH, Transition.RESTORE);

    /** Makes {@link Change#configure} leave a setting as it is. */
    private static final long UNCHANGED = -1;

    /** The version that a change is kept under while it waits. */
    static ClientKeyVersion subject(VersionedKey versionedKey, KeyRequest request) {
        boolean ofOneVersion = request.action() instanceof Destroy
                || (request.action() instanceof ChangeState state && !state.wholeKey());
        return ofOneVersion ? versionedKey.version(request.version()) : versionedKey.newest();
    }

    /** The result's data is the text of the effects. */
    CallResult run(ClientCall caller, VersionedKey versionedKey, ClientKeyVersion key, KeyAction action) {
        Change change = change(caller, versionedKey, key, action);
        String reason = action instanceof ChangeState state ? state.reason() : "";
        Plan plan = named.applyForClient(caller.session(), Authority.CLIENT, versionedKey.whole(caller), change, reason)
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

    private Change change(ClientCall caller, VersionedKey versionedKey, ClientKeyVersion key, KeyAction action) {
        if (action instanceof ChangeState state) {
            return move(versionedKey, key, state);
        } else if (action instanceof Destroy) {
            return destroy(versionedKey, key);
        } else if (action instanceof DestroyBelow below) {
            return destroyBelow(caller, versionedKey, limit(versionedKey, below.version()));
        } else if (action instanceof DestroyAll) {
            return Change.destroy(ids(versionedKey.versions()));
        }
        requireUnambiguous(versionedKey);
        if (action instanceof Edit edit) {
            return edit(caller, versionedKey, edit);
        } else if (action instanceof Rotate rotate) {
            return rotation(versionedKey, key, rotate);
        } else if (action instanceof RetireBelow below) {
            return Change.retireBelow(limit(versionedKey, below.version()));
        } else if (action instanceof Configure settings) {
            return Change.configure(
                    limit(versionedKey, settings.minEncryption().orElse(UNCHANGED)),
                    limit(versionedKey, settings.minDecryption().orElse(UNCHANGED)),
                    settings.rotateAfter().orElse(UNCHANGED));
        }
        throw new IllegalStateException(action.getClass() + " is no change");
    }

    private static Change move(VersionedKey versionedKey, ClientKeyVersion key, ChangeState state) {
        if (!OFFERED.contains(state.transition())) {
            throw Fault.ARGUMENTS_BAD.because("the right " + state.right() + " does not cover that change of state");
        }
        // It is no version, so nothing could find it in the trash.
        if (key.isPublicOnly() && state.transition() == Transition.TRASH) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("a public key by itself cannot go to the trash: destroy it");
        }
        return Change.moveForClient(
                ids(state.wholeKey() ? versionedKey.versions() : List.of(key)), state.transition(), state.wholeKey());
    }

    private static List<UUID> ids(List<ClientKeyVersion> versions) {
        return versions.stream().map(ClientKeyVersion::id).toList();
    }

    /** What the policy would say to a client's rotation. */
    Decision explainRotation(Session session, GovernanceService governance, ClientKeyVersion key) {
        return governance.activePolicy(session.access().token()).isEmpty()
                ? new Decision.Allow("no policy is in force", List.of())
                : governance.explain(session, key.handle(), GovernedOperation.ROTATE, null);
    }

    private static Change destroy(VersionedKey versionedKey, ClientKeyVersion key) {
        if (versionedKey.versions().size() > 1
                && !versionedKey.ambiguous()
                && !versionedKey.claimants().isEmpty()
                && key.id().equals(versionedKey.newest().id())) {
            throw Fault.OPERATION_ACTIVE.because(
                    "destroying the newest version would leave the key without a current one: rotate the key, or destroy the older versions first");
        }
        return Change.destroy(List.of(key.id()));
    }

    private Change destroyBelow(ClientCall caller, VersionedKey versionedKey, long limit) {
        List<ClientKeyVersion> older = versionedKey.versions().stream()
                .filter(each -> each.number() < limit)
                .toList();
        for (ClientKeyVersion each : older) {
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

    private static long limit(VersionedKey versionedKey, long limit) {
        if (limit > versionedKey.newest().number()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the newest version is " + versionedKey.newest().number() + ", and it must stay in use");
        }
        return limit;
    }

    private static Change edit(ClientCall caller, VersionedKey versionedKey, Edit edit) {
        if (edit.tags().orElse("").getBytes(StandardCharsets.UTF_8).length > LONGEST_TAGS) {
            throw Fault.DATA_LEN_RANGE.because("the tags can have at most " + LONGEST_TAGS + " characters together");
        }
        if (versionedKey.newest().isPublicOnly()) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("a public key by itself cannot be edited: import it again");
        }
        String label = versionedKey.newest().label();
        if (!edit.label().equals(label)) {
            VersionedKeys.requireLabel(caller, edit.label());
        }
        return Change.of(NamedChange.edit(Target.named(label), Optional.of(edit.label()), edit.tags()));
    }

    private static Change rotation(VersionedKey versionedKey, ClientKeyVersion replaced, Rotate rotate) {
        if (!replaced.id().equals(versionedKey.newest().id())) {
            throw NamedKeys.conflict();
        }
        if (KeyUsage.statedBy(replaced.type().keyType()).stream()
                .noneMatch(use -> replaced.attributes().flag(use.attribute()))) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "a key that only encrypts, verifies or wraps cannot be rotated");
        }
        return rotate.retiresOlder() ? Change.of(NamedChange.rotate(replaced.label())) : Change.addVersion();
    }

    private static void requireUnambiguous(VersionedKey versionedKey) {
        if (versionedKey.ambiguous()) {
            versionedKey.version(0);
        }
    }
}
