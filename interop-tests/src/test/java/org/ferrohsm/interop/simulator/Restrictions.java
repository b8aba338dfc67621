// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.ferrohsm.core.admin.ClientOperations;

/**
 * The destroyed and hidden keys, removed clients and approvers, and new tags and policies that a command has reported as saved. A restore must not
 * undo them.
 */
final class Restrictions {
    /** Each restriction in words, with the test for a token that lacks it. */
    private final Map<String, Predicate<Inventory>> saved = new LinkedHashMap<>();

    /** Notes what one call has taken away. */
    void add(Inventory before, Inventory after) {
        before.notIn(after)
                .forEach(key -> saved.put(
                        "the destruction of " + key, token -> token.keys().containsKey(key.id())));
        after.keys().values().stream()
                .filter(key -> key.state().isHidden() && isVisible(key, before))
                .forEach(key -> saved.put("the hiding of " + key, token -> isVisible(key, token)));
        after.keys().values().stream()
                .filter(key -> lacksTags(before, key))
                .forEach(key -> saved.put("the tags of " + key, token -> lacksTags(token, key)));
        before.grants().stream()
                .map(ClientOperations.Client::name)
                .filter(name -> !hasClient(after, name))
                .forEach(name -> saved.put("the removal of the client " + name, token -> hasClient(token, name)));
        Prepared.VOTERS.stream()
                .filter(voter ->
                        before.keyOf(voter).isPresent() && after.keyOf(voter).isEmpty())
                .forEach(voter -> saved.put(
                        "the removal of " + voter, token -> token.keyOf(voter).isPresent()));
        if (after.revision() > before.revision()) {
            saved.put("the policy", token -> token.revision() < after.revision());
        }
    }

    /** Forgets those that production itself no longer has. */
    void retainIn(Inventory production) {
        saved.keySet().removeAll(missingIn(production));
    }

    void forget() {
        saved.clear();
    }

    List<String> missingIn(Inventory token) {
        return saved.entrySet().stream()
                .filter(each -> each.getValue().test(token))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isVisible(Key key, Inventory token) {
        return Optional.ofNullable(token.keys().get(key.id()))
                .filter(same -> !same.state().isHidden())
                .isPresent();
    }

    private static boolean lacksTags(Inventory token, Key key) {
        return !token.keys().getOrDefault(key.id(), key).tags().containsAll(key.tags());
    }

    static boolean hasClient(Inventory token, String name) {
        return token.grants().stream().anyMatch(client -> client.name().equals(name));
    }
}
