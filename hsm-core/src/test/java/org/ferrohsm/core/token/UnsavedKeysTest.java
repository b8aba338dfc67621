// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.memory.MemoryStore;
import org.junit.jupiter.api.Test;

class UnsavedKeysTest {
    private final Random random = new Random(66);
    private final List<UnsavedNote> expected = new ArrayList<>();
    private final List<UUID> known = new ArrayList<>();

    @Test
    void the_totals_and_the_order_follow_any_mix_of_keys_backups_and_erasures() {
        try (TokenStore store = new MemoryStore()) {
            store.write(tx -> {
                for (long seq = 1; seq <= 3000; seq++) {
                    step(tx, seq);
                    compare(UnsavedKeys.of(tx));
                }
                UnsavedKeys.saved(tx, Long.MAX_VALUE);
                assertEquals(List.of("audit.unsaved"), tx.entryNames(Scopes.STORE));
                return true;
            });
        }
    }

    private void step(StoreWriter tx, long seq) {
        int move = random.nextInt(100);
        UUID token = new UUID(1, random.nextInt(3));
        UUID old = known.isEmpty() ? token : known.get(Math.max(0, known.size() - 1 - random.nextInt(30)));
        if (move < 70) {
            UUID id = move < 5 ? old : new UUID(2, seq);
            String client = random.nextBoolean() ? "db1" : "";
            UnsavedNote note = new UnsavedNote(
                    id, token, seq, seq, random.nextBoolean(), true, client, "a b", UnsavedNote.NONE, UnsavedNote.NONE);
            UnsavedKeys.add(tx, note);
            expected.removeIf(each -> each.id().equals(id));
            expected.add(0, note);
            known.add(id);
        } else if (move < 90) {
            UnsavedKeys.remove(tx, old);
            expected.removeIf(each -> each.id().equals(old));
        } else if (move < 93) {
            UnsavedKeys.release(tx, old);
            expected.replaceAll(each -> each.id().equals(old) ? each.released() : each);
        } else if (move < 95) {
            UnsavedKeys.clear(tx, token);
            expected.removeIf(each -> each.token().equals(token));
        } else {
            long through = seq - random.nextInt(20);
            UnsavedKeys.saved(tx, through);
            expected.removeIf(each -> each.seq() <= through);
        }
    }

    private void compare(UnsavedKeys list) {
        assertEquals(
                expected,
                list.newestFirst()
                        .map(note -> note.between(UnsavedNote.NONE, UnsavedNote.NONE))
                        .toList());
        assertEquals(expected.size(), list.keys());
        assertEquals(expected.stream().filter(UnsavedNote::isHeld).count(), list.held());
        assertEquals(expected.stream().filter(UnsavedNote::isOfClient).count(), list.ofClients());
        assertEquals(expected.stream().map(UnsavedNote::time).min(Long::compare), list.since());
    }
}
