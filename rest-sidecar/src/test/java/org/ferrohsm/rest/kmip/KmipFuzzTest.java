// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.CipherData;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Fetched;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.Located;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.junit.jupiter.api.Test;

/** Any bytes get a well-formed response, and cause no failure but a refusal. The daemon is a double with one key. */
class KmipFuzzTest {
    private static final UUID ID = new UUID(1, 1);

    @Test
    void the_seeds_and_their_damaged_copies_are_answered() throws IOException {
        Random random = new Random(51);
        try (Stream<Path> seeds = Files.list(Path.of("src/test/fuzz/kmip"))) {
            for (Path file : seeds.sorted().toList()) {
                byte[] seed = Files.readAllBytes(file);
                assertTrue(succeeds(seed) || !file.toString().endsWith(".seed"), file.toString());
                for (int round = 0; round < 300; round++) {
                    byte[] damaged = seed.clone();
                    damaged[random.nextInt(seed.length)] = (byte) random.nextInt(-2, 12);
                    fuzzerTestOneInput(damaged);
                }
            }
        }
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        succeeds(input);
    }

    private static boolean succeeds(byte[] message) {
        KmipOperations daemon = daemon();
        Batch.Server server = new Batch.Server() {
            @Override
            public List<Item> perform(Operation operation, Item payload, Batch batch) {
                return new Call(daemon, "", () -> true, payload, batch, Clock.systemUTC()).perform(operation);
            }

            @Override
            public KmipException explain(RuntimeException failure) {
                if (failure instanceof KmipException refusal) {
                    return refusal;
                }
                throw failure;
            }

            @Override
            public void count(String operation, String result) {}
        };
        Item response = Ttlv.decode(new Batch(server, Clock.systemUTC()).respond(message));
        List<Item> results = response.all(Tag.BATCH_ITEM);
        assertEquals(
                results.size(),
                response.get(Tag.RESPONSE_HEADER).get(Tag.BATCH_COUNT).asInteger());
        return results.stream().allMatch(result -> result.get(Tag.RESULT_STATUS).asEnumeration() == 0);
    }

    /** It keeps the last details that it was given, so that later items of a batch read them. */
    private static KmipOperations daemon() {
        Details[] kept = {new Details(Optional.empty(), List.of())};
        return (KmipOperations) Proxy.newProxyInstance(
                KmipOperations.class.getClassLoader(),
                new Class<?>[] {KmipOperations.class},
                (proxy, method, arguments) -> {
                    if (arguments[arguments.length - 1] instanceof Details details) {
                        kept[0] = details;
                    }
                    ManagedObject key = new ManagedObject(
                            ID, 1, Kind.SYMMETRIC_KEY, 128, true, 1, State.PRE_ACTIVE, 1, kept[0], Optional.of(ID));
                    return switch (method.getName()) {
                        case "fetch" -> new Fetched(key, new byte[16]);
                        case "locate" -> new Located(List.of(ID), 1);
                        case "encrypt" -> new CipherData(new byte[32], new byte[16]);
                        case "decrypt" -> new byte[16];
                        default -> key;
                    };
                });
    }
}
