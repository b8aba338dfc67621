// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.ferrohsm.cli.LineTest.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UnsavedKeysCommandTest extends KmipFixture {
    private String credential = "";

    @BeforeEach
    void enrolClient() throws IOException {
        operator.hasToken("acme");
        exits(0, ADD + SO);
        exits(0, "client kmip db1 --out @/db1" + SO);
        credential = credential("db1/client.pem");
    }

    @Test
    void the_doctor_names_a_clients_key_until_a_backup_has_it() {
        UUID id = register(credential, "master");
        assertContains(exits(0, "doctor").out(), "\"db1/master\" (" + id + ") of the KMIP client db1");

        exits(0, "backup create @/first.backup");
        assertContains(exits(0, "doctor").out(), "no key is missing from the backups");
    }

    @Test
    void unknown_ids_are_recorded_without_filling_the_log() {
        long added = call(admin -> {
            long before = admin.audit().summary().last().orElseThrow();
            for (int i = 0; i < 600; i++) {
                UUID id = new UUID(7, i / 2);
                assertThrows(HsmException.class, () -> admin.kmip().fetch(credential, id));
            }
            return admin.audit().summary().last().orElseThrow() - before;
        });

        assertTrue(added < 210, added + " records");
        assertContains(exits(0, "audit show --format records").out(), new UUID(7, 199).toString());
    }

    @Test
    void a_name_whose_registration_failed_is_free_for_the_retry() throws IOException {
        backUp(60);
        UUID saved = register(credential, "old");
        leave();

        HsmException failure = assertThrows(HsmException.class, () -> register(credential, "new"));
        assertEquals(Optional.of(Reason.NOT_SAVED), failure.reason());
        assertContains(
                String.valueOf(failure.getMessage()), folder.resolve("place").toString());
        assertArrayEquals(VALUE, fetch(credential, saved));
        assertContains(exits(0, "key suspend db1/old" + USER).err(), "not saved yet");
        assertContains(exits(15, "doctor").out(), "has been failing since");

        comeBack();
        assertArrayEquals(VALUE, fetch(credential, register(credential, "new")));
    }

    @Test
    void a_command_that_takes_a_right_away_warns_although_its_verb_does_not_say_so() throws IOException {
        backUp(60);
        exits(0, "key generate --label wrapper --type aes:256 --usage wrap" + USER);
        exits(0, "key trust --label wrapper --yes" + SO);
        exits(0, "user request gus --out @/gus.request");
        exits(0, "user add gus --request @/gus.request" + SO);
        exits(0, "user request gus --out @/gus.second");
        exits(0, "key generate --label unwrapper --type aes:256 --usage unwrap" + USER);
        exits(0, "issuer create shop --url https://id.example --audience a,b" + SO);
        leave();

        for (String line : List.of(
                "key trust --label wrapper --withdraw --yes",
                "client add db1 --owner dba --allow kmip,fetch --keys db1/* --replace",
                "user add gus --request @/gus.second --replace",
                "key template --label unwrapper --unwrap-template CKA_DERIVE=false --yes",
                "issuer update shop --audience a",
                "approver enroll ann --group admins --public @/ann.key.pub",
                "person add bob --group admins --public @/bob.key.pub",
                "token unlock --new-pin env:PIN")) {
            assertContains(exits(0, line + SO).err(), "not saved yet");
        }
        for (String dryRun : List.of("person add cy --group admins --public @/cy.key.pub" + SO, APPLY)) {
            assertFalse(exits(0, dryRun + " --dry-run").err().contains("in force"), dryRun);
        }
    }

    @Test
    void a_salvage_says_that_it_leaves_out_what_only_a_place_has() throws IOException {
        assertFalse(exits(0, "store salvage sqlite:@/first.db").out().contains("backup.to"));
        backUp(60);
        assertContains(exits(0, "store salvage sqlite:@/second.db").out(), "has not read the places of backup.to");
    }

    @Test
    void a_key_that_no_place_has_is_held_in_every_process() throws IOException {
        backUp(60);
        exits(0, "key generate --label old --type ec:P-256" + USER);
        selfSigned("other");
        Files.writeString(folder.resolve("data"), "data");
        String sign = "key sign held --in @/data --out @/data.sig" + USER;
        String load = "import pem @/other.key" + USER;
        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()));
                SecretBytes pin = SecretBytes.adopt(Operator.PIN.getBytes(StandardCharsets.UTF_8))) {
            long session = hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin).handle();
            hsm.admin().named().apply(session, generation("saved"), "");
            leave();
            hsm.admin().keys().importNamed(session, generation("held"));
        }

        exits(13, load);
        assertContains(exits(13, sign).err(), "backup.to");
        exits(13, "job start rotate --labels old --older-than 0s --yes" + USER);
        assertFalse(exits(0, "key list" + USER).out().contains("old@"));

        backUp(0);
        exits(0, sign);
        exits(0, "key generate --label unsaved --type aes:256" + USER);
        comeBack();
        exits(0, "job resume 1" + USER);
        assertContains(exits(0, "key list" + USER).out(), "old@1");
    }

    @Test
    void one_approval_covers_both_steps_of_a_rotation() throws IOException {
        backUp(60);
        exits(17, APPLY);
        approve();
        exits(0, APPLY);
        exits(17, "key rotate files --yes" + USER);
        approve();
        exits(0, "key rotate files --yes" + USER);

        assertContains(exits(0, "key list" + USER).out(), "files@1");
        assertContains(exits(15, "doctor --keys" + USER).out(), "no key is missing from the backups");
    }

    @Test
    void apply_and_issuers_fail_while_the_place_is_away_and_the_approval_stays_good() throws IOException {
        backUp(60);
        exits(17, APPLY);
        approve();
        leave();
        String issuer = "issuer create other --audience a --url https://other.example" + SO;
        assertContains(exits(13, issuer).err(), "backup.to");
        assertContains(exits(13, APPLY).err(), "backup.to");

        comeBack();
        exits(0, APPLY);
        assertContains(exits(15, "doctor").out(), "no key is missing from the backups");
    }

    @Test
    void nothing_waits_once_the_setting_has_left_the_file_that_had_it() throws IOException {
        byte[] before = Files.readAllBytes(operator.configuration());
        backUp(60);
        register(credential, "saved");
        Files.write(operator.configuration(), before);

        register(credential, "unsaved");
        assertContains(exits(0, "doctor").out(), "set backup.to");
    }

    @Test
    void the_doctor_misses_the_file_of_a_kmip_certificate() throws IOException {
        assertFalse(exits(0, "doctor").out().contains("client reissue"));
        Files.delete(clients().resolve(KmipFile.name(KmipFile.fingerprint(certificate("db1/client.pem")))));
        assertContains(exits(0, "doctor").out(), "lacks the file for a KMIP certificate of db1");
    }

    @Test
    void after_a_change_of_seals_new_keys_count_as_unsaved_until_a_copy_is_verified() throws IOException {
        backUp(60);
        exits(0, "seal rotate-root --yes");
        exits(0, "seal add second --type file");
        assertContains(exits(0, "doctor").out(), "no key is missing from the backups");
        exits(0, "seal remove default --yes");
        assertArrayEquals(VALUE, fetch(credential, register(credential, "new")));
        assertContains(exits(0, "backup verify @/place").out(), "may be the store's own key file");
        exits(0, "token list");
        assertContains(exits(15, "doctor").out(), "count as unsaved (new keys: 1)");

        try (Stream<Path> files = Files.walk(operator.folder())) {
            Files.copy(
                    files.filter(file -> file.endsWith("second.key"))
                            .findFirst()
                            .orElseThrow(),
                    folder.resolve("copy"));
        }
        assertContains(exits(0, "backup verify @/place --secret file:@/copy").out(), "The seal second is verified");
        exits(0, "token list");
        assertContains(exits(0, "doctor").out(), "no key is missing from the backups");
    }

    @Test
    void a_restored_store_does_not_create_a_place_that_it_has_had() throws IOException {
        backUp(60);
        register(credential, "saved");
        exits(0, "backup restore @/place --store sqlite:@/restored.db");
        leave();

        assertContains(
                exits(13, "key generate --label new --type aes:256 --store sqlite:@/restored.db" + USER)
                        .err(),
                "backup.to");
        assertFalse(Files.exists(folder.resolve("place")));
    }

    @Test
    void a_rotation_keeps_its_approval_if_the_place_has_just_gone() throws IOException {
        backUp(60);
        exits(17, APPLY);
        approve();
        exits(0, APPLY);
        exits(17, "key rotate files --yes" + USER);
        approve();
        leave();
        exits(13, "key rotate files --yes" + USER);

        comeBack();
        exits(0, "key rotate files --yes" + USER);
    }

    static NamedChange generation(String label) {
        return KeySpec.parse("ec:P-256").generate(label, Set.of(KeyUsage.SIGN), Template.builder(), Template.builder());
    }

    private void leave() throws IOException {
        Files.move(folder.resolve("place"), folder.resolve("away"));
        backUp(1);
    }

    private void comeBack() throws IOException {
        Files.move(folder.resolve("away"), folder.resolve("place"));
        backUp(60);
    }

    private void backUp(int wait) throws IOException {
        Files.write(
                operator.configuration(),
                Files.readAllLines(operator.configuration()).stream()
                        .filter(line -> !line.startsWith("backup."))
                        .toList());
        Files.writeString(
                operator.configuration(),
                "backup.to = " + folder.resolve("place") + "\nbackup.wait = " + wait + "\n",
                StandardOpenOption.APPEND);
    }
}
