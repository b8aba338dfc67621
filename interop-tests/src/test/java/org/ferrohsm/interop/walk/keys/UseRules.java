// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.interop.walk.Answer;

/** Uses the keys through every door: all must have the same current key, and all that they acknowledged must open. */
final class UseRules {
    private final Doors doors;
    private final Model model;

    /** One for each key, by CKA_UNIQUE_ID. */
    private final Map<String, Door.Receipt> receipts = new HashMap<>();

    /** Each name as it was last checked, with the certificates of issuers. */
    private final Map<String, List<Item>> checked = new HashMap<>();

    UseRules(Doors doors, Model model) {
        this.doors = doors;
        this.model = model;
    }

    void check(Snapshot token, Consumer<String> broken) {
        for (String name : Step.NAMES) {
            List<Item> items = token.where(item -> item.name().equals(name) || model.isIssuer(item));
            boolean used = checked.containsKey(name) || !token.versions(name).isEmpty();
            if (used && !items.equals(checked.put(name, items))) {
                checkNewData(token, name, broken);
                token.versions(name).forEach(key -> checkOldData(token, key, broken));
                token.versions(name).stream().filter(Item::held).forEach(key -> doors.kmip.check(key, broken));
                if (doors.kind == Kind.EC && model.isRegular(name)) {
                    checkCertificates(token, name, broken);
                }
            }
        }
    }

    private void checkNewData(Snapshot token, String name, Consumer<String> broken) {
        Optional<Item> current = token.visible(name).stream()
                .filter(key -> model.number(key) == model.highest(name) && key.is(Item.ACTIVE))
                .findAny();
        List<Item> newestFirst = new ArrayList<>(token.visible(name));
        Collections.reverse(newestFirst);
        List<Door> all = new ArrayList<>(doors.all());
        // Each key's receipt comes from another door.
        Collections.rotate(all, -receipts.size());
        for (Door door : all) {
            Optional<byte[]> result = door.use(name);
            Optional<Door.Receipt> receipt = result.flatMap(made -> newestFirst.stream()
                    .flatMap(key -> doors.raw.receipt(key, made).stream())
                    .findFirst());
            receipt.ifPresent(made -> receipts.putIfAbsent(made.key().uid(), made));
            if (result.isPresent() && receipt.isEmpty()) {
                broken.accept("what " + door.title() + " has just acknowledged opens with no version of the key");
            } else if (model.isRegular(name) && !receipt.map(Door.Receipt::key).equals(current)) {
                broken.accept("2: " + door.title()
                        + (receipt.isEmpty()
                                ? " does not use the current key"
                                : " uses a version that is not current"));
            }
        }
    }

    private void checkOldData(Snapshot token, Item key, Consumer<String> broken) {
        Door.Receipt receipt = receipts.get(key.uid());
        if (receipt != null
                && key.disabled()
                && doors.kind == Kind.AES
                && model.isRegular(key.name())
                && token.copies(key).isEmpty()) {
            doors.all().stream()
                    .filter(door -> key.isVisible() && door.opens(key, model.number(key), receipt))
                    .forEach(door -> broken.accept("a version below the minimum decrypts through " + door.title()));
        } else if (receipt != null && !key.disabled() && key.is(Item.ACTIVE, Item.RETIRED)) {
            doors.all().stream()
                    .filter(door -> !door.opens(key, model.number(key), receipt))
                    .forEach(door -> broken.accept("acknowledged data does not open through " + door.title()));
        }
    }

    private void checkCertificates(Snapshot token, String name, Consumer<String> broken) {
        for (Item key : token.visible(name)) {
            List<Certificate> chain = model.chain(key);
            // A copy that has no certificate of its own may show that of its original.
            if (chain.isEmpty()
                    && !token.where(item -> item.isCertificate() && item.id().equals(key.id()) && !item.isPartOf(key))
                            .isEmpty()) {
                continue;
            }
            if (!certificates(doors.web.get("keys/" + name + "/certificate?version=" + model.number(key)))
                    .equals(chain)) {
                broken.accept("3: REST has another chain than the key's latest");
            }
            if (!doors.java.chain(key.label()).equals(chain)) {
                broken.accept("3: Java has another chain than the key's latest");
            }
            if (key.hasPlainLabel()
                    && !new CommandDoor(doors.site.node, doors.kind)
                            .certificate(name)
                            .equals(chain.stream().limit(1).toList())) {
                broken.accept("3: the command has another certificate than the key's latest");
            }
        }
    }

    private static List<Certificate> certificates(Answer answer) {
        return answer.done() ? Authority.read(answer.result().getBytes(UTF_8)) : List.of();
    }
}
