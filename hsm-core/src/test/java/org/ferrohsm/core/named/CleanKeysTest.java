// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.MigratedPolicy;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.store.api.StoreReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A rule with approvals takes only clean keys, by whatever way they come. */
class CleanKeysTest {
    private static final String POLICY = GovernedToken.NEXT.replace("\"rules\": [", """
            "rules": [{"name": "named", "keys": {"labels": ["prod-*"]}, "operations": ["sign"],
                       "approvals": [{"group": "release", "count": 2}]},
            """);

    private static final String FIRST_FORMAT =
            GovernedToken.POLICY.replace("\"ferrohsm-policy\": 3", "\"ferrohsm-policy\": 1");

    @TempDir
    Path folder;

    private GovernedToken governed;
    private HsmRuntime hsm;
    private Session user;
    private Session officer;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        hsm = governed.fixture.hsm;
        user = governed.user();
        officer = hsm.sessions()
                .open(hsm.newApplication("officer"), governed.slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(officer, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void a_policy_is_refused_before_the_vote_until_the_copy_of_a_protected_key_is_gone() {
        long copy = migrateWithCopy();
        assertEquals(List.of("release"), List.copyOf(objections().keySet()));
        assertEquals(
                objections().get("release"),
                CleanKeys.objections(hsm.lifecycle().named().guard(), user, "release"));
        assertUnclean("\"spare\" is a copy of \"release\" without its tags", this::applyPolicy);
        assertEquals(List.of(), governed.governance().requests(governed.token));
        hsm.objects().destroy(user, copy);
        assertEquals(Map.of("release", List.of()), objections());
        approved(this::applyPolicy);
    }

    @Test
    void a_copy_may_not_escape_a_rule_that_only_limits_the_formats() {
        String policy = POLICY.replace("\"rules\": [", """
                "rules": [{"name": "framed", "keys": {"labels": ["release"]}, "operations": ["sign"], "formats": ["x509"]},
                """);
        migrateWithCopy();
        approved(() -> tag("spare"));
        assertUnclean("rule \"framed\"", () -> governed.governance().apply(officer, bytes(policy)));
        approved(this::applyPolicy);
    }

    @Test
    void an_approved_policy_is_refused_if_something_was_planted_during_the_vote() {
        governed.key(user, "prod-1", "");
        governed.approve(refused(this::applyPolicy), governed.olga);
        long planted = secret("prod-1@77", "");
        assertUnclean("\"prod-1@77\" does not belong to the key \"prod-1\"", this::applyPolicy);
        hsm.objects().destroy(user, planted);
        applyPolicy();
    }

    @Test
    void an_object_that_comes_between_the_check_and_the_commit_stops_the_change() {
        long key = governed.key(user, "prod-1", "");
        Predicate<StoreReader> stillClean =
                CleanKeys.admit(hsm.lifecycle().named().guard(), user, PolicyReader.read(bytes(POLICY)), List.of());
        secret("unrelated", "");
        assertEquals(true, user.access().store().read(stillClean::test));
        copy(key, "spare");
        assertEquals(false, user.access().store().read(stillClean::test));
    }

    @Test
    void a_key_gets_no_protecting_tag_or_label_while_it_has_a_copy() {
        approved(this::applyPolicy);
        long key = governed.key(user, "release", "");
        long copy = copy(key, "spare");
        assertUnclean("tag both with one `ferrohsm apply`", () -> tag("release"));
        assertUnclean("rule \"named\"", () -> change(NamedChange.rename(Target.named("release"), "prod-1")));
        assertUnclean("rule \"named\"", () -> hsm.objects().change(user, key, labelled("prod-1")));
        hsm.objects().destroy(user, copy);
        approved(() -> tag("release"));
    }

    @Test
    void a_new_key_is_refused_behind_older_keys_and_beside_planted_ones() {
        approved(this::applyPolicy);
        IntStream.range(0, 16).forEach(i -> secret("crowded", ""));
        assertUnclean("too many older keys have the label", () -> secret("crowded", "release"));
        secret("taken@2", "");
        assertUnclean("\"taken@2\" does not belong", () -> secret("taken", "release"));
        secret("far@99", "");
        assertUnclean("\"far@99\" does not belong", () -> secret("far", "release"));
        hsm.objects().create(user, known("plain", "").build());
        assertUnclean(
                "is a copy of",
                () -> hsm.objects().create(user, known("guarded", "release").build()));
        secret("fresh", "release");
    }

    @Test
    void a_large_token_finds_unusual_labels_from_before_its_policy() {
        IntStream.range(0, 200).forEach(i -> secret("key-" + i, ""));
        long planted = secret("next@99", "");
        hsm.objects().change(user, secret("plain", ""), labelled("\tthen"));
        change(NamedChange.rename(Target.named("key-1"), "last@50"));
        approved(this::applyPolicy);

        for (String name : List.of("next", "then", "last")) {
            assertUnclean("does not belong", () -> secret(name, "release"));
        }
        hsm.objects().destroy(user, planted);
        secret("next", "release");
    }

    @Test
    void a_copy_of_a_free_key_cannot_be_unwrapped_under_a_protecting_tag() {
        approved(this::applyPolicy);
        long wrapping = governed.fixture.wrappingKey(user);
        long key = governed.fixture.aesKey(user, 32, stored("plain", "").put(Cka.CKA_EXTRACTABLE, true));
        MechanismCall call = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP);
        byte[] wrapped = Objects.requireNonNull(
                hsm.keys().wrap(user, call, wrapping, key, Output.UNLIMITED).bytes());
        Template template = stored("guarded", "release")
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .build();
        assertUnclean("is a copy of", () -> hsm.keys().unwrap(user, call, wrapping, wrapped, template));
    }

    @Test
    void a_protected_key_can_be_rotated_and_stays_clean() {
        approved(this::applyPolicy);
        governed.key(user, "release", "release");
        approved(() -> change(NamedChange.rotate("release")));
        approved(() -> change(NamedChange.rotate("release")));
        assertEquals(Map.of("release", List.of()), objections());
    }

    @Test
    void a_key_in_the_archive_is_checked_when_it_comes_back() {
        long copy = migrateWithCopy();
        approved(() -> move(Transition.RETIRE));
        approved(() -> move(Transition.ARCHIVE));
        approved(this::applyPolicy);
        assertUnclean("is a copy of", () -> move(Transition.RECALL));
        hsm.objects().destroy(user, copy);
        approved(() -> move(Transition.RECALL));
    }

    @Test
    void a_compat_token_gets_no_such_policy_and_a_token_with_one_never_becomes_compat() {
        Session compat = governed.fixture.open(governed.fixture.newToken("old", Profile.COMPAT));
        hsm.sessions().login(compat, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        assertUnclean("the profile compat", () -> governed.governance().apply(compat, bytes(POLICY)));
        approved(this::applyPolicy);
        assertUnclean(
                "the profile compat",
                () -> hsm.slots()
                        .initToken(
                                hsm.newApplication("owner"),
                                governed.slot,
                                HsmFixture.pin(HsmFixture.SO_PIN),
                                "governed",
                                Profile.COMPAT));
    }

    @Test
    void a_migrated_compat_token_can_replace_its_policy() {
        long slot = governed.fixture.newToken("old", Profile.COMPAT);
        Session compat = governed.fixture.open(slot);
        hsm.sessions().login(compat, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        Stream.of(governed.alice, governed.bob, governed.olga)
                .forEach(voter -> governed.governance().enroll(compat, voter.approver()));
        MigratedPolicy.put(hsm, slot, FIRST_FORMAT);

        GovernedToken.refused(() -> governed.governance().apply(compat, bytes(POLICY)));
    }

    /** Leaves a protected key and a copy without its tags, as a migration can. Returns the copy. */
    private long migrateWithCopy() {
        MigratedPolicy.put(hsm, governed.slot, FIRST_FORMAT.replaceAll("(?s)\"rules\".*", """
                "rules": [{"name": "known", "keys": {"tags": ["release"]}, "operations": ["sign"]}]}"""));
        long copy = copy(governed.key(user, "release", ""), "spare");
        approved(() -> tag("release"));
        MigratedPolicy.put(hsm, governed.slot, FIRST_FORMAT);
        return copy;
    }

    private Map<String, List<String>> objections() {
        return CleanKeys.objections(hsm.lifecycle().named().guard(), user);
    }

    private void applyPolicy() {
        governed.governance().apply(officer, bytes(POLICY));
    }

    private void tag(String label) {
        change(NamedChange.retag(Target.named(label), "release"));
    }

    private void move(Transition transition) {
        change(NamedChange.move(Target.named("release"), transition));
    }

    private void change(NamedChange change) {
        hsm.lifecycle().named().apply(user, change, "");
    }

    private long copy(long key, String label) {
        return hsm.objects().copy(user, key, labelled(label));
    }

    private static Template labelled(String label) {
        return Template.builder().put(Cka.CKA_LABEL, label).build();
    }

    private long secret(String label, String tags) {
        return governed.fixture.aesKey(user, 32, stored(label, tags));
    }

    private static Template.Builder known(String label, String tags) {
        return stored(label, tags)
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_VALUE, new byte[32]);
    }

    private static Template.Builder stored(String label, String tags) {
        Template.Builder template = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_LABEL, label);
        return tags.isEmpty() ? template : template.put(PolicyTags.ATTRIBUTE, tags);
    }

    private void approved(Runnable change) {
        governed.approve(refused(change), governed.olga);
        change.run();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void assertUnclean(String because, Executable change) {
        HsmException refusal = assertThrows(HsmException.class, change);
        assertTrue(String.valueOf(refusal.getMessage()).contains(because), refusal.getMessage());
        assertNull(refusal.request());
    }
}
