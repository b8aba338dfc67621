// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Under version 2 of the policy, a protected key changes only with votes, and requests call it by its stored name. */
class ProtectedChangesTest {
    @TempDir
    Path folder;

    private GovernedToken governed;
    private HsmRuntime hsm;
    private Session user;
    private long key;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        hsm = governed.fixture.hsm;
        Session officer = governed.officer();
        governed.apply(officer, GovernedToken.NEXT, governed.olga);
        hsm.sessions().close(officer);
        user = governed.user();
        key = governed.key(user, "production", "release");
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void every_attribute_that_a_program_can_change_needs_the_administration() {
        AttributeSet before = user.access().open(key, Fault.KEY_HANDLE_INVALID).attributes();
        Set<Long> asked = new HashSet<>();
        before.asMap().forEach((type, value) -> {
            if (value.equals(AttributeValue.of(true)) || value.equals(AttributeValue.of(false))) {
                Template flipped =
                        Template.builder().put(type, !before.flag(type)).build();
                if (assertThrows(HsmException.class, () -> hsm.objects().change(user, key, flipped), Cka.name(type))
                                .request()
                        != null) {
                    asked.add(type);
                }
            }
        });

        assertTrue(asked.containsAll(Set.of(Cka.CKA_SIGN, Cka.CKA_WRAP_WITH_TRUSTED)), asked.toString());
        assertEquals(
                "Set another CKA_SUBJECT for the key \"production\"",
                approved(() -> hsm.objects()
                        .change(
                                user,
                                key,
                                Template.builder()
                                        .put(Cka.CKA_SUBJECT, new byte[] {0x30, 0})
                                        .build())));
    }

    @Test
    void a_new_label_needs_the_administration_in_both_ways() {
        assertEquals(
                "Set the label \"spare\" for the key \"production\"",
                approved(() -> hsm.objects().change(user, key, labelled("spare").build())));
        assertEquals(
                "Give the key \"spare\" the label \"other\"",
                approved(() -> change(NamedChange.rename(Target.named("spare"), "other"))));
    }

    @Test
    void a_stored_copy_needs_the_administration_also_by_way_of_a_session_copy() {
        long inMemory = hsm.objects()
                .copy(user, key, labelled("nightly").put(Cka.CKA_TOKEN, false).build());

        assertEquals(
                "Store a copy of the key \"production\" as \"nightly\"",
                approved(() -> hsm.objects()
                        .copy(
                                user,
                                inMemory,
                                Template.builder().put(Cka.CKA_TOKEN, true).build())));
        hsm.objects().destroy(user, inMemory);
        assertEquals(
                "Sign once with the key \"nightly\"; \"nightly\" is the same key as \"production\"",
                toSign(governed.fixture.only(user, Cko.CKO_PRIVATE_KEY, "nightly")));
    }

    @Test
    void a_key_that_was_generated_in_a_session_gets_its_id_when_it_is_first_stored() {
        long inMemory = governed.fixture.aesKey(
                user, 32, Template.builder().put(Cka.CKA_SENSITIVE, true).put(PolicyTags.ATTRIBUTE, "release"));
        Function<String, Template> stored = alias ->
                labelled(alias).put(Cka.CKA_TOKEN, true).put(Cka.CKA_ID, alias).build();

        hsm.objects().copy(user, inMemory, stored.apply("first"));

        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> hsm.objects().copy(user, inMemory, stored.apply("second")),
                "a copy must have the same");
        assertEquals(
                32,
                user.access()
                        .open(inMemory, Fault.KEY_HANDLE_INVALID)
                        .firstSecret()
                        .<Integer>use(value -> value.length));
    }

    @Test
    void a_session_copy_is_shown_as_the_stored_key() {
        long inMemory = hsm.objects()
                .copy(user, key, labelled("nightly").put(Cka.CKA_TOKEN, false).build());

        assertEquals("Sign once with the key \"production\"", toSign(inMemory));
    }

    @Test
    void the_quorum_reads_of_a_copy_and_can_retag_and_destroy_it_whatever_its_flags() {
        String ofCopy = approved(() -> hsm.objects()
                .copy(
                        user,
                        key,
                        labelled("spare")
                                .put(Cka.CKA_DESTROYABLE, false)
                                .put(Cka.CKA_MODIFIABLE, false)
                                .build()));
        assertTrue(ofCopy.endsWith(", with CKA_MODIFIABLE false, CKA_DESTROYABLE false"), ofCopy);
        String ofOriginal = headline(refused(() -> change(NamedChange.destroy(Target.named("production")))));
        assertTrue(ofOriginal.endsWith("; its copy \"spare\" stays"), ofOriginal);
        approved(() -> change(NamedChange.retag(Target.named("spare"), "release,slow")));

        Runnable destroy = () -> change(NamedChange.destroy(Target.named("spare")));
        UUID request = refused(destroy);
        Stream.of(governed.alice, governed.bob, governed.olga).forEach(voter -> governed.approve(request, voter));
        destroy.run();

        assertEquals(0, hsm.objects().search(user, labelled("spare").build()).length);
    }

    @Test
    void a_session_copy_of_a_destroyed_key_keeps_its_name_and_is_stored_only_with_votes() {
        long inMemory = hsm.objects()
                .copy(user, key, labelled("nightly").put(Cka.CKA_TOKEN, false).build());
        Runnable destroy = () -> change(NamedChange.destroy(Target.named("production")));
        UUID request = refused(destroy);
        Stream.of(governed.alice, governed.bob).forEach(voter -> governed.approve(request, voter));
        destroy.run();

        assertEquals(
                "Sign once with the key \"production\"; \"production\" has been DESTROYED, and this is the requester's copy",
                toSign(inMemory));
        assertEquals(
                "Store a copy of the key \"production\", which has been DESTROYED, as \"nightly\"",
                approved(() -> hsm.objects()
                        .copy(
                                user,
                                inMemory,
                                Template.builder().put(Cka.CKA_TOKEN, true).build())));
    }

    @Test
    void a_suspension_before_the_destruction_stops_session_copies_and_operations_that_have_begun() {
        long free = governed.key(user, "free", "");
        long inMemory = hsm.objects()
                .copy(user, free, labelled("copy").put(Cka.CKA_TOKEN, false).build());
        hsm.crypto().signInit(user, MechanismCall.of(Ckm.CKM_ECDSA_SHA256), free);

        change(NamedChange.move(Target.named("free"), KeyOperations.Transition.SUSPEND));
        change(NamedChange.destroy(Target.named("free")));

        assertFault(
                Fault.KEY_FUNCTION_NOT_PERMITTED,
                () -> hsm.crypto().sign(user, new byte[1], Output.UNLIMITED),
                "suspended");
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> governed.sign(user, inMemory, "build"), "suspended");
    }

    @Test
    void the_public_key_changes_and_goes_only_with_votes_although_it_has_no_tags() {
        long half = governed.fixture.only(user, Cko.CKO_PUBLIC_KEY, "production");

        assertEquals(
                "Set CKA_VERIFY to false for the public key \"production\"",
                approved(() -> hsm.objects()
                        .change(
                                user,
                                half,
                                Template.builder().put(Cka.CKA_VERIFY, false).build())));
        assertEquals(
                "Destroy the public key \"production\"",
                approved(() -> hsm.objects().destroy(user, half)));
    }

    @Test
    void no_second_public_key_becomes_the_model_for_a_rotation() {
        Template id = Template.builder().put(Cka.CKA_ID, new byte[] {7}).build();
        long half = governed.fixture.only(user, Cko.CKO_PUBLIC_KEY, "production");
        approved(() -> hsm.objects().change(user, key, id));
        hsm.objects().change(user, half, id);

        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> hsm.objects().copy(user, half, labelled("other").build()),
                "already has a public key");
        hsm.sessions().logout(user);
        assertFault(
                Fault.USER_NOT_LOGGED_IN,
                () -> hsm.objects().copy(user, half, labelled("other").build()),
                "log in first");
    }

    @Test
    void a_logout_does_not_free_the_public_key_and_that_of_another_key_needs_no_votes() {
        governed.key(user, "free", "");
        hsm.objects().destroy(user, governed.fixture.only(user, Cko.CKO_PUBLIC_KEY, "free"));
        hsm.sessions().logout(user);

        assertFault(
                Fault.USER_NOT_LOGGED_IN,
                () -> hsm.objects().destroy(user, governed.fixture.only(user, Cko.CKO_PUBLIC_KEY, "production")),
                "may protect the private key");
    }

    private String toSign(long handle) {
        return headline(refused(() -> governed.sign(user, handle, "build")));
    }

    private void change(NamedChange change) {
        hsm.lifecycle().named().apply(user, change, "");
    }

    private static Template.Builder labelled(String label) {
        return Template.builder().put(Cka.CKA_LABEL, label);
    }

    /** Returns what the administration has read. */
    private String approved(Runnable change) {
        UUID request = refused(change);
        governed.approve(request, governed.olga);
        change.run();
        return headline(request);
    }

    private String headline(UUID request) {
        return RequestWording.headline(governed.request(request).request());
    }
}
