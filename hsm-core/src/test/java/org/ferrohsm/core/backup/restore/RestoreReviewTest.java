// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import static org.ferrohsm.core.backup.BackupFiles.UNSEEN;
import static org.ferrohsm.core.backup.BackupFiles.backUp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.RestoreReview;
import org.ferrohsm.core.governance.approval.RestoreReview.Fact;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the administrators read after a restore, of a store that went on after its backup. */
@Tag("slow")
@Tag("one-jdk")
class RestoreReviewTest {
    @TempDir
    Path folder;

    private BackedUpStore store;
    private Path file;
    private long lastSaved;

    @BeforeEach
    void prepare() throws IOException {
        store = new BackedUpStore(folder);
        file = folder.resolve("early.backup");
    }

    @Test
    void a_restore_to_an_earlier_record_lists_the_later_changes_of_this_token_alone() throws IOException {
        UUID token = backUpAndThen(governed -> {
            Session officer = governed.officer();
            Runnable removal = () -> governed.governance().remove(officer, "carol");
            governed.approve(GovernedToken.refused(removal), governed.olga);
            removal.run();
            governed.apply(officer, GovernedToken.NEXT, governed.olga);
            governed.fixture.hsm.sessions().close(officer);
            BackedUpStore.key(governed.fixture, governed.user(), "later\nBy: somebody else");
            HsmFixture fixture = governed.fixture;
            BackedUpStore.key(fixture, fixture.login(fixture.newToken("other")), "neighbour");
        });
        HsmConfig config = config(Map.of());
        new HsmRestore(config, "test")
                .restore(
                        new FolderPlace(store.place),
                        new Selection("", Until.record(lastSaved), false),
                        config.unsealer(),
                        folder,
                        UNSEEN);

        Request review = review(token, config);
        assertTrue(
                RequestWording.headline(review)
                        .matches("Review the restore to the state of \\d+ \\w+ \\d{4}, [\\d:]{8} UTC"),
                review::description);
        assertEquals(System.getProperty("user.name"), RequestWording.askedBy(review));
        assertEquals(1, texts(review, "By").size());
        String undone = texts(review, "Undone").toString();
        assertTrue(undone.matches(".*remove the approver carol.*version 2 of the policy.*later.*"), undone);
        assertFalse(undone.contains("neighbour") || undone.contains("uid:0"), undone);
        assertEquals(1, texts(review, "Unknown").size(), review::description);
    }

    @Test
    void a_restore_of_a_file_lists_what_the_places_have_and_counts_what_does_not_fit() throws IOException {
        UUID token = backUpAndThen(governed -> {
            Session user = governed.user();
            for (int number = 0; number < 25; number++) {
                BackedUpStore.key(governed.fixture, user, "later-" + number);
            }
        });
        HsmConfig config = config(Map.of("backup.to", store.place.toString()));
        new HsmRestore(config, "test").restore(file, UNSEEN);

        Request review = review(token, config(Map.of()));
        List<String> undone = texts(review, "Undone");
        assertEquals(21, undone.size(), review::description);
        assertTrue(undone.get(0).contains("later-0"), review::description);
        assertTrue(undone.get(20).startsWith("Changes that do not fit here: 5."), review::description);
        assertFalse(String.valueOf(review.description()).contains(store.place.toString()));
    }

    @Test
    void without_a_place_that_can_be_read_the_review_does_not_claim_that_nothing_was_undone() throws IOException {
        UUID token = backUpAndThen(governed -> BackedUpStore.key(governed.fixture, governed.user(), "later"));
        Path notAFolder = Files.writeString(folder.resolve("lost"), "");
        new HsmRestore(config(Map.of("backup.to", notAFolder.toString())), "test").restore(file, UNSEEN);

        Request review = review(token, config(Map.of()));
        assertEquals(List.of(), texts(review, "Undone"));
        String unknown = texts(review, "Unknown").toString();
        assertTrue(unknown.matches(".*changes after that time cannot be listed.*could not be read.*"), unknown);
    }

    @Test
    void the_copy_of_a_later_chain_is_deleted_once_its_changes_are_listed() throws IOException {
        backUpAndThen(governed -> {});
        store.later = Duration.ofDays(8);
        try (HsmFixture fixture = store.open()) {
            fixture.hsm.continuousBackups().flush();
            BackedUpStore.key(fixture, BackedUpStore.login(fixture), "later");
            BackedUpStore.save(fixture);
        }
        assertEquals(2, store.chains().size());
        Path scratch = Files.createDirectory(folder.resolve("scratch"));
        PlaceReader reader =
                new PlaceReader(new FolderPlace(store.place), config(Map.of()).unsealer(), scratch, UNSEEN);
        Until until = Until.record(lastSaved);

        PlaceReader.Chosen chosen = reader.withLater(reader.fetch(new Selection("", until, false)), until);

        assertTrue(chosen.later().orElseThrow().sentences().toString().contains("later"));
        try (Stream<Path> left = Files.list(scratch)) {
            assertEquals(List.of(chosen.copy().folder()), left.toList());
        }
    }

    private UUID backUpAndThen(Consumer<GovernedToken> changes) throws IOException {
        try (GovernedToken governed = new GovernedToken(store.open())) {
            BackedUpStore.save(governed.fixture);
            backUp(governed.fixture, file);
            BackedUpStore.save(governed.fixture);
            lastSaved = governed.fixture.hsm.continuousBackups().position() - 1;
            changes.accept(governed);
            BackedUpStore.save(governed.fixture);
            return governed.token;
        }
    }

    private HsmConfig config(Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("store", "sqlite:" + folder.resolve("restored.db"));
        return TestTokens.withCheapPins(
                HsmConfig.of(ConfigValues.load(Map.of("HOME", store.home.toString()), settings)));
    }

    private Request review(UUID token, HsmConfig config) {
        try (HsmRuntime restored = HsmRuntime.open(config)) {
            return restored.governance().requests(token).get(0).request();
        }
    }

    private static List<String> texts(Request review, String title) {
        return RestoreReview.of(review).orElseThrow().facts().stream()
                .filter(fact -> fact.title().equals(title))
                .map(Fact::text)
                .toList();
    }
}
