// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyRecoverTest {
    @TempDir
    Path folder;

    private Operator operator;

    @BeforeEach
    void makeStore() throws IOException {
        operator = new Operator(folder);
        operator.hasToken("prod");
    }

    /** Runs a line, in which {@code @/} stands for the folder. */
    private Operator.Outcome runs(String line) {
        return operator.runs(line.replace("@/", folder + "/").split(" ", -1));
    }

    private Operator.Outcome does(String line) {
        Operator.Outcome outcome = runs(line);
        assertEquals(0, outcome.code(), line + ": " + outcome.err());
        return outcome;
    }

    private Operator.Outcome user(String line) {
        return does(line + " --pin env:PIN");
    }

    private void refused(int code, String words, String line) {
        Operator.Outcome outcome = runs(line + " --pin env:PIN");
        assertEquals(code, outcome.code(), outcome.err());
        assertTrue(outcome.err().contains(words), outcome.err());
    }

    private String keys() {
        return user("key list --json").out();
    }

    private void restore(String backup) throws IOException {
        Path old = Files.createDirectory(folder.resolve("old"));
        for (String name : List.of("store.db", "store.db-wal", "store.db-shm", "store.db-rev")) {
            if (Files.exists(folder.resolve(name))) {
                Files.move(folder.resolve(name), old.resolve(name));
            }
        }
        does("backup restore @/" + backup);
    }

    @Test
    void a_destroyed_key_comes_back_with_its_id_its_certificate_and_the_state_that_it_last_had() throws IOException {
        user("key generate --type ec:P-256 --label signer");
        user("cert self-sign signer --subject CN=signer --out @/signer.pem");
        does("backup create @/one.backup");
        user("key compromise signer --yes");
        JsonNode before = user("key show signer --json").json();

        user("key destroy signer --yes");

        JsonNode lost = user("backup show @/one.backup --json").json().get(0);
        assertEquals("compromised", lost.get("state").asText());
        assertTrue(user("key recover --all --from @/one.backup").err().contains("only if you name them: 1"));
        String said = user("key recover signer --from @/one.backup").out();

        assertTrue(said.contains("it was destroyed on purpose at "), said);
        assertEquals(before, user("key show signer --json").json());
        does("cert export signer --out @/back.pem");
        assertEquals(-1, Files.mismatch(folder.resolve("signer.pem"), folder.resolve("back.pem")));
        refused(3, "no key \"signer\" that the token lacks", "key recover signer --from @/one.backup");
        does("audit verify");
        user("doctor --keys");
    }

    @Test
    void an_old_store_gives_back_what_a_restore_has_lost_and_no_name_gets_two_keys() throws IOException {
        user("key generate --type aes:256 --label orders");
        does("backup create @/early.backup");
        user("key rotate orders");
        user("key rotate orders");
        user("key generate --type aes:256 --label late");
        Files.writeString(folder.resolve("plain"), "an order");
        user("key encrypt orders --in @/plain --out @/sealed");
        restore("early.backup");
        user("key generate --type aes:256 --label late");

        refused(8, "another key has its name and number", "key recover --all --from @/old");
        user("key recover late --label late-before --from sqlite:@/old/store.db");

        user("key decrypt orders --in @/sealed --out @/opened");
        assertEquals("an order", Files.readString(folder.resolve("opened")));
        List<String> labels = new ArrayList<>();
        user("key list --json")
                .json()
                .forEach(key -> labels.add(key.get("label").asText()));
        assertEquals(
                List.of("late", "late-before", "orders", "orders@1", "orders@2"),
                labels.stream().sorted().toList());
        assertEquals(0, user("backup show @/old/store.db --json").json().size());
        user("doctor --keys");
    }

    @Test
    void a_place_has_a_key_that_was_made_and_destroyed_between_two_full_backups() throws IOException {
        Path place = Files.createDirectory(folder.resolve("place"));
        Files.writeString(operator.configuration(), "backup.to = " + place + "\n", StandardOpenOption.APPEND);
        user("key generate --type aes:256 --label first");
        user("key generate --type aes:256 --label brief");
        user("key destroy brief --yes");
        Path stray = Files.createDirectories(place.resolve(new UUID(0, 0) + "/20200101T000000Z-00000000"));
        Files.writeString(stray.resolve("0000000000.backup"), "damaged");

        assertTrue(user("key recover brief --from @/place").err().contains("a part of the backup place was left out"));
        assertTrue(keys().contains("brief"));
    }

    @Test
    void a_key_from_a_copy_of_the_store_is_no_lost_key() {
        does("backup create @/one.backup");
        String copy = " --store sqlite:@/copy.db";
        does("backup restore @/one.backup" + copy);
        user("key generate --type ec:P-256 --label planted" + copy);
        does("backup create @/copy.backup" + copy);

        refused(8, "in a copy of this store", "key recover planted --from @/copy.backup");
        refused(8, "in a copy of this store", "key recover planted --from @/copy.db");
        assertFalse(keys().contains("planted"));

        String said = user("key recover planted --as-import --from @/copy.db").out();
        assertTrue(said.contains("anybody may know its value"), said);
    }

    @Test
    void a_backup_opens_after_new_pins_seals_and_root_keys() throws IOException {
        user("key generate --type aes:256 --label first");
        does("backup create @/first.backup");
        does("seal rotate-root --yes");
        user("key generate --type aes:256 --label second");
        does("backup create @/second.backup");
        Files.copy(folder.resolve("seal.key"), folder.resolve("old-seal"));
        user("key destroy first --yes");
        user("key destroy second --yes");
        does("seal add spare --type file");
        does("seal remove default --yes");
        does("seal rotate-root --yes");
        Files.deleteIfExists(folder.resolve("seal.key"));
        user("token set-pin --new-pin env:NEXT");
        operator.environment().put("PIN", "11223344");

        user("key recover first --from @/first.backup");
        refused(13, "Give a seal of that time with --secret", "key recover second --from @/second.backup");
        user("key recover second --from @/second.backup --secret file:@/old-seal");
    }

    @Test
    void a_source_that_is_damaged_or_foreign_is_refused_with_the_cause() throws IOException {
        does("backup create @/one.backup");
        byte[] bytes = Files.readAllBytes(folder.resolve("one.backup"));
        Files.write(folder.resolve("short"), Arrays.copyOf(bytes, 300));
        Operator other = new Operator(Files.createDirectory(folder.resolve("other")));
        other.hasToken("prod");

        refused(10, folder.resolve("short") + " is truncated", "backup show @/short");
        refused(2, "is not a backup", "backup show @/ferrohsm.conf");
        refused(2, "there is no such file", "backup show @/none");
        refused(10, "is from another store", "backup show @/other");
    }
}
