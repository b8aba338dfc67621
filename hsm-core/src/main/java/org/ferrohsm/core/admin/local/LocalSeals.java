// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.seal.ShareHolders;
import org.ferrohsm.core.secret.SecretBytes;

/** The seals of a store that is open. */
record LocalSeals(LocalAdministration hsm) implements SealOperations {
    @Override
    public SealOperations.Status status() {
        return hsm.runtime().seals().status();
    }

    @Override
    public List<SealOperations.Check> check() {
        return hsm.asOfficer("check the seals").seals().check();
    }

    @Override
    public SealOperations.Status unseal(SecretBytes secret) {
        return hsm.runtime().seals().unseal(hsm.application().caller(), secret);
    }

    @Override
    public SealOperations.RootStatus root() {
        return hsm.runtime().seals().rotation().status();
    }

    @Override
    public void rotateRoot(SecretBytes secret) {
        hsm.runtime().seals().rotation().start(hsm.application(), secret);
    }

    @Override
    public SealOperations.RootStatus reencrypt() {
        return hsm.runtime().seals().rotation().step(hsm.application());
    }

    @Override
    public void add(String name, Optional<String> type, SecretBytes secret) {
        hsm.runtime().seals().add(hsm.application(), name, type, secret);
    }

    @Override
    public void rotate(String name, SecretBytes secret) {
        hsm.runtime().seals().rotate(hsm.application(), name, secret);
    }

    @Override
    public void putShares(String name, boolean replaces, List<String> holders, SecretBytes shares) {
        hsm.runtime().seals().putShares(hsm.application(), name, replaces, holders, shares);
    }

    @Override
    public void nameHolders(String name, List<String> holders) {
        hsm.runtime().seals().nameHolders(hsm.application(), name, holders);
    }

    @Override
    public List<String> holders(String name) {
        return hsm.asOfficer("list the holders of shares")
                .seals()
                .holders(name)
                .map(ShareHolders::names)
                .orElse(List.of());
    }

    @Override
    public void remove(String name, SecretBytes secret) {
        hsm.runtime().seals().remove(hsm.application(), name, secret);
    }

    @Override
    public List<SealOperations.Recovery> recovery() {
        return hsm.asOfficer("list the seals' files").seals().recovery();
    }

    @Override
    public List<String> warnings() {
        return hsm.asOfficer("check the seals").seals().warnings();
    }

    @Override
    public void addElsewhere(String name) {
        hsm.runtime().seals().addElsewhere(hsm.application(), name);
    }

    @Override
    public String rootFingerprint() {
        return hsm.runtime().seals().rootFingerprint();
    }
}
