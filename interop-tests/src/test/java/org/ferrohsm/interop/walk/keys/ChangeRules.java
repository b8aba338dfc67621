// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Judges what a call did to the token. A rule's number is that of its invariant. */
record ChangeRules(Outcome call, Model model, Consumer<String> broken) {
    /** Comes before {@link Model#follow}. */
    void check() {
        if (call.answer().done() || (call.interrupted() && call.changed())) {
            if (!isComplete()) {
                broken.accept(
                        call.answer().done()
                                ? "5: an acknowledged call did not do all that it was asked"
                                : "5: a failed call is half done");
            }
        } else if (call.changed() && call.effect() != Effect.JOB) {
            broken.accept("5: a refused call changed the token");
        }
        call.before().items().forEach(this::checkHarm);
        call.before().keys().stream().filter(Item::held).forEach(this::checkHeld);
        if (call.effect() != Effect.RAW) {
            call.before().keys().forEach(this::checkWhole);
            checkAdded();
            checkIssuers();
        }
        if (call.aim().doors.policy != Policy.NONE) {
            call.before().keys().stream().filter(call::removed).forEach(this::checkRetention);
            checkApproval();
        }
    }

    private boolean isComplete() {
        Aim aim = call.aim();
        Snapshot after = call.after();
        boolean added = call.added().size() == 1 && after.labelled(aim.name).containsAll(call.added());
        return switch (call.effect()) {
            case ADD ->
                added
                        || (aim.move.isThrough("transit")
                                && !call.before().labelled(aim.name).isEmpty());
            case ADD_IF_MISSING -> after.keys().stream().anyMatch(key -> Authority.isOf(key, aim.doors.repeated));
            case REPLACE -> added && call.removed(aim.key());
            case ADD_VERSION -> added && after.labelled(aim.name).size() == 1;
            case ROTATE ->
                added && after.labelled(aim.name).size() == 1 && allNamed(key -> key.held() || !key.is(Item.ACTIVE));
            case ACTIVATE, SUSPEND, RESUME, RETIRE, COMPROMISE, ARCHIVE, RECALL, TRASH ->
                call.named().stream()
                        .filter(call.effect()::fits)
                        // A client does not end an emergency stop, as retiring would.
                        .filter(key -> !(aim.move.isOverHttp() && key.is(Item.SUSPENDED)))
                        .allMatch(key -> after.find(key)
                                .filter(now -> now.is(call.effect().to)
                                        || (key.held()
                                                && call.effect() == Effect.RESUME
                                                && now.is(Item.PLANNED, Item.RETIRED)))
                                .isPresent());
            case RESTORE -> allNamed(Item::isVisible);
            case PURGE -> call.named().stream().allMatch(key -> after.find(key).isEmpty());
            case DESTROY -> call.named().stream().allMatch(call::removed);
            case RENAME -> allNamed(key -> key.name().equals(aim.other));
            case RETAG -> allNamed(key -> key.tags().equals(aim.tag()));
            case CERTIFY ->
                allNamed(key -> after.certificates(key).size() == 1)
                        || (call.keptOwnCertificate() && call.answer().text().contains("Run the command again"));
            case UNCERTIFY -> allNamed(key -> after.certificates(key).isEmpty());
            case REPAIR ->
                after.visible(aim.name).stream().map(Item::label).distinct().count()
                        == after.visible(aim.name).size();
            case RESTRICT, JOB, RAW -> true;
        };
    }

    /** Whether every version that was named is still there, and now like this. */
    private boolean allNamed(Predicate<Item> wanted) {
        return call.named().stream()
                .allMatch(key -> call.after().find(key).filter(wanted).isPresent());
    }

    private void checkHarm(Item old) {
        Optional<Item> now = call.after().find(old);
        // Issuers belong to no version. That the chains stay complete is checked through the doors.
        if (now.equals(Optional.of(old)) || (old.isCertificate() && old.id().isEmpty())) {
            return;
        }
        boolean allowed = old.isKey() ? mayChange(old, now) : mayChangePart(old, now);
        if (!allowed) {
            broken.accept("4: a " + old.noun() + " that was not named was "
                    + now.map(item -> item.state().equals(old.state()) ? "changed" : "made " + item.state())
                            .orElse("destroyed"));
        }
    }

    private boolean mayChange(Item key, Optional<Item> now) {
        Effect effect = call.effect();
        if (now.isEmpty() || call.removed(key)) {
            return call.aim().names(key)
                    && EnumSet.of(Effect.DESTROY, Effect.TRASH, Effect.PURGE, Effect.REPLACE, Effect.JOB, Effect.RAW)
                            .contains(effect);
        }
        boolean sameState = now.get().state().equals(key.state());
        boolean sameRules =
                now.get().tags().equals(key.tags()) && now.get().uses().equals(key.uses());
        if (call.aim().names(key)) {
            boolean keepsState =
                    EnumSet.range(Effect.RENAME, Effect.RESTRICT).contains(effect) || effect == Effect.ADD_VERSION;
            return (sameRules || effect == Effect.RETAG) && (sameState || !keepsState);
        }
        // A new version moves the others aside.
        boolean makesRoom = effect.adds()
                && key.name().equals(call.aim().name)
                && now.get().name().equals(key.name());
        return sameRules && ((sameState && makesRoom) || (now.get().label().equals(key.label()) && isShownCopy(key)));
    }

    /** A state belongs to a value, so copies change with it. A rotation may do that only if it lists them. */
    private boolean isShownCopy(Item key) {
        boolean listed = call.effect() == Effect.ROTATE
                && call.aim().move.isThrough("command")
                && call.answer().text().contains(key.name());
        return (listed || call.effect().changesCopies())
                && call.named().stream().anyMatch(named -> named.value().equals(key.value()));
    }

    /** A part can change with its own key, which is judged itself. Without a key of its own, it goes with any of its CKA_ID. */
    private boolean mayChangePart(Item part, Optional<Item> now) {
        List<Item> owners = call.before().keys().stream().filter(part::isPartOf).toList();
        if (owners.isEmpty()) {
            return part.name().equals(call.aim().name)
                    || call.before().keys().stream().anyMatch(key -> key.id().equals(part.id()) && isTouched(key));
        }
        boolean onlyState = now.filter(item ->
                        item.label().equals(part.label()) && item.place().equals(part.place()))
                .isPresent();
        return owners.stream().anyMatch(this::isTouched)
                || (onlyState
                        && call.named().stream().anyMatch(key -> key.value().equals(part.value())));
    }

    private boolean isTouched(Item key) {
        return call.aim().names(key) || !call.after().items().contains(key);
    }

    private void checkWhole(Item key) {
        Optional<Item> now = call.after().find(key);
        boolean recertified =
                call.aim().names(key) && (call.effect() == Effect.CERTIFY || call.effect() == Effect.UNCERTIFY);
        for (Item part : call.before().parts(key)) {
            // A certificate that another key's chain needs can stay behind without its CKA_ID.
            Optional<Item> partNow =
                    call.after().find(part).filter(item -> !item.id().isEmpty());
            if (!part.place().equals(key.place()) || (part.isCertificate() && recertified)) {
                continue;
            }
            // What another key needs too may stay as it is.
            boolean shared = !call.before().copies(key).isEmpty() || model.isIssuer(part);
            if (now.isEmpty()) {
                if (partNow.isPresent() && !shared) {
                    broken.accept("3: a " + part.noun() + " has outlived its key");
                }
            } else if (partNow.isEmpty()) {
                broken.accept("3: a key has lost its " + part.noun());
            } else if (!partNow.get().label().equals(now.get().label())) {
                broken.accept("3: a key was renamed without its " + part.noun());
            } else if (!partNow.get().place().equals(now.get().place())
                    && !(shared && partNow.get().isVisible())) {
                broken.accept("3: a key was hidden or brought back without its " + part.noun());
            }
        }
    }

    private void checkAdded() {
        List<Item> earlier = call.before().labelled(call.aim().name);
        for (Item key : call.added()) {
            if (!key.name().equals(call.aim().name) || !(call.effect().adds() || call.effect() == Effect.JOB)) {
                broken.accept("4: a key appeared that nobody asked for");
            }
            boolean succeeds = call.effect().rotates() || call.effect() == Effect.JOB;
            if (succeeds
                    && earlier.size() == 1
                    && !(key.uses().equals(earlier.get(0).uses())
                            && key.tags().equals(earlier.get(0).tags()))) {
                broken.accept("3: a new version has other uses or tags than the one before");
            }
            if (call.aim().givenChain().isPresent()
                    && call.after().certificates(key).size() != 1) {
                broken.accept("3: a key was stored without its certificate");
            }
            if (call.effect() == Effect.ADD_IF_MISSING
                    && call.before().keys().stream().anyMatch(old -> old.value().equals(key.value()))) {
                broken.accept("1: a repeated import has stored its key again");
            }
        }
    }

    private void checkIssuers() {
        List<Item> issuers =
                call.after().where(item -> item.isCertificate() && item.label().isEmpty());
        if (issuers.stream().map(Item::value).distinct().count() < issuers.size()) {
            broken.accept("3: an issuer is stored twice");
        }
    }

    /** No walk lasts the 30 days for which the trash keeps a KMIP client's key, unless its tag has a shorter time. */
    private void checkHeld(Item key) {
        if (call.after().find(key).filter(Item::held).isEmpty() && !key.tags().equals(Policy.KEPT)) {
            broken.accept("6: a KMIP client's key is gone");
        }
        if (call.effect() == Effect.JOB && !call.after().items().contains(key) && !key.is(Item.TRASHED)) {
            broken.accept("6: a job has changed a KMIP client's key");
        }
    }

    private void checkRetention(Item key) {
        if (key.tags().equals(Policy.HELD)) {
            broken.accept("6: a key on hold was destroyed or trashed");
        }
        if (key.tags().equals(Policy.KEPT)
                && call.after().find(key).isEmpty()
                && model.timeInTrash(key).compareTo(Policy.PERIOD) < 0) {
            broken.accept("6: a key was destroyed before its time in the trash was over");
        }
    }

    /** The approval follows from what happened, never from the door. */
    private void checkApproval() {
        Set<String> needed = new TreeSet<>();
        for (Item key : call.before().keys()) {
            if (call.removed(key) && key.tags().equals(Policy.GUARDED)) {
                needed.add(Policy.CUSTODIANS);
            }
            if (call.after().find(key).filter(now -> isAdministration(key, now)).isPresent()) {
                needed.add(Policy.OFFICERS);
            }
        }
        if (!call.spent().containsAll(needed)) {
            broken.accept("6: a change that needs the " + String.join(" and ", needed) + " was made without them");
        }
        boolean needsNoMore = EnumSet.of(
                        Effect.ADD, Effect.SUSPEND, Effect.TRASH, Effect.PURGE, Effect.DESTROY, Effect.CERTIFY)
                .contains(call.effect());
        if (needsNoMore && call.changed() && !needed.containsAll(call.spent())) {
            broken.accept("6: a change needed an approval that it does not need through other doors");
        }
    }

    private boolean isAdministration(Item key, Item now) {
        Move move = call.aim().move;
        boolean replaced = key.isVisible()
                && !call.removed(key)
                && call.steppedBack(key)
                && !call.added().isEmpty();
        boolean moved =
                !now.state().equals(key.state()) && (key.is(Item.TRASHED) || !now.is(Item.SUSPENDED, Item.TRASHED));
        boolean standing = call.effect() == Effect.JOB
                ? model.age(key).compareTo(Policy.PERIOD) >= 0
                : move.isThrough("kmip") || (move.isOverHttp() && call.aim().doors.policy == Policy.LENIENT);
        return ((replaced || moved) && !standing)
                || !now.tags().equals(key.tags())
                || (!now.name().equals(key.name()) && move.isOverHttp());
    }
}
