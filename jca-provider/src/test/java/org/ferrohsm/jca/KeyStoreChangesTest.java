// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.key.ObjectAttributes;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.token.Token;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renaming, replacing and deleting entries harms no key that the program did not name. */
@Tag("slow")
class KeyStoreChangesTest {
    private TestToken files;
    private Provider provider;
    private KeyStore store;
    private Token token;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        files = TestToken.in(folder);
        provider = files.provider();
        store = TestToken.keyStore(provider);
        token = assertInstanceOf(OpaqueKey.class, add("web")).reference().token();
    }

    @Test
    void a_rename_without_a_password_takes_every_version_along_with_its_parts() throws Exception {
        Certificate first = store.getCertificate("web");
        operator(NamedChange.rotate("web"));
        certify("web", "second");

        store.setEntry("site", store.getEntry("web", null), null);
        assertFalse(store.containsAlias("web"));
        store.store(null, null);

        assertEquals(Set.of("site", "site@1"), Set.copyOf(Collections.list(store.aliases())));
        assertEquals(List.of("site", "site@1"), labels(Cko.CKO_PUBLIC_KEY));
        assertEquals(List.of("site", "site@1"), labels(Cko.CKO_CERTIFICATE));
        assertEquals(first, store.getCertificate("site@1"));
    }

    @Test
    void a_key_that_moves_to_another_alias_survives_a_new_key_under_its_old_one() throws Exception {
        Key old = store.getKey("web", null);
        store.setEntry("previous", store.getEntry("web", null), null);
        add("web");
        store.store(null, null);

        assertEquals(old, store.getKey("previous", null));
        assertNotEquals(old, store.getKey("web", null));
        assertEquals(List.of("previous", "web"), labels(Cko.CKO_PUBLIC_KEY));
    }

    @Test
    void two_keys_can_exchange_their_aliases() throws Exception {
        Key mail = add("mail");
        Key web = store.getKey("web", null);
        KeyStore.Entry ofMail = store.getEntry("mail", null);
        store.setEntry("mail", store.getEntry("web", null), null);
        store.setEntry("web", ofMail, null);
        store.store(null, null);

        assertEquals(List.of(web, mail), List.of(store.getKey("mail", null), store.getKey("web", null)));
        assertEquals(List.of("mail", "web"), labels(Cko.CKO_CERTIFICATE));
    }

    @Test
    void a_replacement_does_not_destroy_a_successor_that_the_program_never_saw() throws Exception {
        add("web");
        operator(NamedChange.rotate("web"));

        String refusal = assertThrows(ProviderException.class, () -> store.store(null, null))
                .toString();
        assertTrue(refusal.contains("load the key store again"), refusal);
        assertEquals(List.of("web", "web@1"), labels(Cko.CKO_PRIVATE_KEY));
    }

    @Test
    void a_new_key_replaces_the_old_one_with_its_public_key_and_certificate() throws Exception {
        add("web");
        store.store(null, null);
        for (long objectClass : new long[] {Cko.CKO_PRIVATE_KEY, Cko.CKO_PUBLIC_KEY, Cko.CKO_CERTIFICATE}) {
            assertEquals(List.of("web"), labels(objectClass));
        }
    }

    @Test
    void deleting_the_original_leaves_no_parts_under_its_name_and_deleting_a_copy_takes_none() throws Exception {
        OpaqueKey key = (OpaqueKey) store.getKey("web", null);
        token.call(session -> key.reference()
                .with(
                        session,
                        handle -> session.copy(
                                handle,
                                Template.builder().put(Cka.CKA_LABEL, "spare").build())));
        store.deleteEntry("spare");
        store.store(null, null);
        assertEquals(List.of("web"), labels(Cko.CKO_PUBLIC_KEY));
        assertEquals(List.of("web"), labels(Cko.CKO_CERTIFICATE));

        store.deleteEntry("web");
        store.store(null, null);
        assertEquals(List.of(), labels(Cko.CKO_PUBLIC_KEY));
        assertEquals(List.of(), labels(Cko.CKO_CERTIFICATE));
    }

    @Test
    void an_entry_that_the_policy_keeps_goes_to_the_trash_with_its_public_key_and_certificate() throws Exception {
        files.applyPolicy("""
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "officers", "count": 1}]},
                 "lifecycle": [{"tags": ["kept"], "trash": "P30D"}]}
                """);
        Template curve = Template.builder()
                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex("06082a8648ce3d030107"))
                .build();
        Template tagged = Template.builder()
                .put(Cka.CKA_SIGN, true)
                .put(PolicyTags.ATTRIBUTE, "kept")
                .build();
        operator(NamedChange.generate("mail", Ckm.CKM_EC_KEY_PAIR_GEN, tagged, Optional.of(curve)));
        certify("mail", "mail");

        store.deleteEntry("mail");
        store.store(null, null);

        assertEquals(List.of("web"), Collections.list(store.aliases()));
        Version kept = token.call(session -> token.named().read(session.handle(), "mail"))
                .versions()
                .get(0);
        assertEquals("trashed", kept.state());
        assertTrue(kept.publicKey().orElseThrow().hidden()
                && kept.certificate().orElseThrow().hidden());
    }

    @Test
    void a_loaded_key_store_follows_a_first_and_a_renewed_certificate() throws Exception {
        operator(NamedChange.rotate("web"));
        assertNull(store.getCertificate("web"));
        for (String subject : List.of("first", "renewed")) {
            Certificate stored = certify("web", subject);
            assertArrayEquals(new Certificate[] {stored}, store.getCertificateChain("web"));
        }
    }

    @Test
    void a_key_without_a_label_is_found_by_its_id_or_its_certificate_before_any_listing() throws Exception {
        OpaqueKey key = (OpaqueKey) store.getKey("web", null);
        token.call(session -> key.reference().with(session, handle -> {
            session.change(handle, Template.builder().put(Cka.CKA_LABEL, "").build());
            return handle;
        }));
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(FerroKeySpec.builder().id((byte) 0xab).build());
        Key bare = generator.generateKeyPair().getPrivate();

        assertEquals(key, TestToken.keyStore(provider).getKey("web", null));
        assertEquals(bare, TestToken.keyStore(provider).getKey("ab", null));
    }

    @Test
    void a_permanent_key_with_the_alias_as_its_label_replaces_the_entry_that_the_program_has_seen() throws Exception {
        Key next = addPermanent("web", "web");
        store.store(null, null);

        assertEquals(List.of("web"), Collections.list(store.aliases()));
        assertEquals(next, store.getKey("web", null));
        assertEquals(List.of("web"), labels(Cko.CKO_CERTIFICATE));
    }

    @Test
    void a_key_that_the_program_has_not_seen_under_that_label_stays_as_an_older_version() throws Exception {
        Key old = store.getKey("web", null);
        store = TestToken.keyStore(provider);
        Key next = addPermanent("web", "web");
        store.store(null, null);

        assertEquals(List.of(old, next), List.of(store.getKey("web@1", null), store.getKey("web", null)));
        assertEquals(List.of("1 web@1 active", "2 web active"), versions("web"));
    }

    @Test
    void a_permanent_key_replaces_an_entry_with_older_versions_and_takes_the_next_number() throws Exception {
        operator(NamedChange.rotate("web"));
        addPermanent("web", "pending");
        store.store(null, null);
        assertEquals(List.of("1 web@1 retired", "3 web active"), versions("web"));

        store.deleteEntry("web@1");
        store.store(null, null);
        assertTrue(store.containsAlias("web"));
        Key last = addPermanent("web", "web");
        store.store(null, null);

        assertEquals(List.of("4 web active"), versions("web"));
        assertEquals(last, store.getKey("web", null));
    }

    @Test
    void a_permanent_key_replaces_an_entry_that_the_policy_keeps_in_the_trash() throws Exception {
        files.applyPolicy("""
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "officers", "count": 1}]},
                 "lifecycle": [{"trash": "P30D"}]}
                """);
        Key next = addPermanent("web", "pending");
        store.store(null, null);

        assertEquals(List.of("1 web@1 trashed", "2 web active"), versions("web"));
        assertEquals(next, store.getKey("web", null));
        assertEquals(List.of("web"), labels(Cko.CKO_PUBLIC_KEY));
    }

    private Key addPermanent(String alias, String label) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(FerroKeySpec.builder().label(label).build());
        KeyPair pair = generator.generateKeyPair();
        store.setKeyEntry(alias, pair.getPrivate(), null, new Certificate[] {
            TestCertificates.selfSigned(alias, pair, "SHA256withECDSA", provider)
        });
        return pair.getPrivate();
    }

    private List<String> versions(String name) {
        return token.call(session -> token.named().read(session.handle(), name)).versions().stream()
                .map(version -> version.number() + " " + version.label() + " " + version.state())
                .toList();
    }

    private Key add(String alias) throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC", provider).generateKeyPair();
        store.setKeyEntry(alias, pair.getPrivate(), null, new Certificate[] {
            TestCertificates.selfSigned(alias, pair, "SHA256withECDSA", provider)
        });
        return store.getKey(alias, null);
    }

    /** Gives a key a certificate from outside the key store. */
    private Certificate certify(String name, String subject) throws Exception {
        OpaqueKey key = (OpaqueKey) store.getKey(name, null);
        PublicKey open =
                token.call(session -> key.reference().with(session, handle -> KeyReader.publicKey(session, handle)));
        Certificate certificate =
                TestCertificates.selfSigned(subject, new KeyPair(open, (PrivateKey) key), "SHA256withECDSA", provider);
        operator(NamedChange.certify(Target.named(name), List.of(certificate.getEncoded())));
        return certificate;
    }

    private void operator(NamedChange change) {
        token.call(session -> token.named().apply(session.handle(), change, ""));
    }

    private List<String> labels(long objectClass) {
        Template wanted = Template.builder()
                .put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_TOKEN, true)
                .build();
        return token.call(session -> Arrays.stream(session.search(wanted))
                .mapToObj(handle ->
                        ObjectAttributes.read(session, handle, Cka.CKA_LABEL).text(Cka.CKA_LABEL))
                .sorted()
                .toList());
    }
}
