// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.HexFormat;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.rest.kmip.KmipClient;

/** A KMIP client, which knows its keys by their ids and needs their values. */
record KmipDoor(KmipClient client) {
    static Stream<Move> moves() {
        return Stream.of(
                new Move("kmip-create", Effect.ADD, Move.Scope.NONE, "", aim -> aim.doors.kmip.create(aim.name))
                        .onlyFor(Kind.AES),
                new Move(
                                "kmip-rename",
                                Effect.RENAME,
                                Move.Scope.ALL,
                                "",
                                aim -> aim.doors.kmip.rename(
                                        aim.before.labelled(aim.name).get(0), aim.other))
                        // A version that has been given the new name already would keep its label.
                        .onlyIf(aim -> aim.before.labelled(aim.name).size() == 1
                                && aim.before.labelled(aim.name).stream()
                                        .allMatch(key -> key.held()
                                                && !aim.doors
                                                        .kmip
                                                        .client
                                                        .locate(aim.other)
                                                        .contains(key.uid()))),
                change("activate", Effect.ACTIVATE, KmipClient::activate),
                change("revoke", Effect.RETIRE, (client, id) -> client.revoke(id, false)),
                change("compromise", Effect.COMPROMISE, (client, id) -> client.revoke(id, true)),
                change("destroy", Effect.TRASH, KmipClient::destroy));
    }

    private static Move change(String verb, Effect effect, BiConsumer<KmipClient, String> call) {
        return new Move("kmip-" + verb, effect, Move.Scope.ONE, "", aim -> aim.doors.kmip.change(aim.key(), call))
                .onlyIf(aim -> aim.key().held());
    }

    private Answer create(String name) {
        return Answer.of(() -> client.create(name));
    }

    private Answer rename(Item key, String name) {
        return change(key, (client, id) -> client.rename(id, name));
    }

    private Answer change(Item key, BiConsumer<KmipClient, String> call) {
        return Answer.of(() -> {
            call.accept(client, key.uid());
            return true;
        });
    }

    /** Outside the trash a key is found. It is handed out, with its own value, unless somebody has stopped that. */
    void check(Item key, Consumer<String> broken) {
        if (!key.is(Item.TRASHED) && !client.finds(key.uid())) {
            broken.accept("KMIP does not find a key that exists");
        }
        boolean isDue = key.is(Item.PLANNED, Item.ACTIVE, Item.RETIRED);
        try {
            byte[] value = client.get(key.uid());
            if (!isDue || !checkValue(value).equals(key.value())) {
                broken.accept("KMIP hands out a key that is " + key.state() + ", or another value");
            }
        } catch (KmipClient.Refused e) {
            if (isDue || (e.reason.equals("ITEM_NOT_FOUND") && !key.is(Item.TRASHED))) {
                broken.accept("KMIP has lost a key that is " + key.state());
            }
        }
    }

    private static String checkValue(byte[] value) {
        return Node.unchecked(() -> {
            Cipher aes = Cipher.getInstance("AES/CBC/NoPadding");
            aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(value, "AES"), new IvParameterSpec(new byte[16]));
            return HexFormat.of().formatHex(aes.doFinal(new byte[16]), 0, 3);
        });
    }
}
