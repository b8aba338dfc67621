// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.TokenOperations;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;

/** Tokens and users in this process. */
record LocalTokens(LocalAdministration hsm) implements TokenOperations {
    @Override
    public List<Long> slots() {
        return Arrays.stream(hsm.runtime().slots().slotIds(false)).boxed().toList();
    }

    @Override
    public UUID id(long session) {
        return hsm.token(session);
    }

    @Override
    public String profile(long slot) {
        return hsm.runtime().slots().profile(slot).toString();
    }

    @Override
    public void initialize(long slot, SecretBytes soPin, String label, Optional<String> profile) {
        Profile chosen = profile.map(Profile::named).orElseGet(hsm.runtime().config()::tokenProfile);
        hsm.runtime().slots().initToken(hsm.application(), slot, soPin, label, chosen);
    }

    @Override
    public void delete(long slot, SecretBytes soPin) {
        hsm.runtime().tokenDeletion().delete(hsm.application(), slot, soPin);
    }

    @Override
    public void discard(long slot) {
        hsm.runtime().tokenDeletion().discard(hsm.application(), slot);
    }

    @Override
    public List<User> users(long session) {
        List<User> users = new ArrayList<>();
        hsm.asOfficer("list a token's users")
                .sessions()
                .users(hsm.session(session))
                .forEach(
                        (holder, pin) -> users.add(new User(holder.name(), holder.role() == Role.SO, pin.triesLeft())));
        return users;
    }

    @Override
    public void addUser(long session, String name, boolean officer, SecretBytes pin) {
        hsm.runtime().sessions().addUser(hsm.session(session), holder(name, officer), pin);
    }

    @Override
    public void addRequestedUser(long session, String request, boolean replace) {
        hsm.runtime().sessions().addRequestedUser(hsm.session(session), request, replace);
    }

    @Override
    public void removeUser(long session, String name, boolean officer) {
        hsm.runtime().sessions().removeUser(hsm.session(session), holder(name, officer));
    }

    @Override
    public void resetTries(long slot) {
        hsm.runtime().slots().resetTries(hsm.application(), slot);
    }

    @Override
    public void resetSoPin(long session, SecretBytes pin) {
        hsm.runtime().sessions().resetOfficerPin(hsm.session(session), pin);
    }

    @Override
    public TimeReport resetTime(long session, boolean isDryRun) {
        return hsm.services().time().run(hsm.session(session), isDryRun);
    }

    private static Holder holder(String name, boolean officer) {
        return Holder.named(officer ? Role.SO : Role.USER, name);
    }
}
