// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.secret.SecretBytes;

/** What an operator would do to a test token's keys, under a login that is not the application's. */
final class TestKeys {
    private static final String P256 = "06082a8648ce3d030107";

    private final NamedKeyOperations named;
    private final Session session;

    TestKeys(Cryptoki application, String pin) {
        named = application.administration().named();
        session = application.open(application.tokens().get(0).slot());
        try (SecretBytes secret = SecretBytes.adopt(pin.getBytes(UTF_8))) {
            session.login(secret);
        }
    }

    void rotate(String alias) {
        apply(NamedChange.rotate(alias));
    }

    X509Certificate certify(String alias, List<String> hosts, TestAuthority authority) throws GeneralSecurityException {
        Version version = named.read(session.handle(), alias).versions().stream()
                .filter(each -> each.label().equals(alias) && !each.isHidden())
                .findFirst()
                .orElseGet(() -> generate(alias));
        AttributeValue publicKey =
                session.read(version.handle(), Cka.CKA_PUBLIC_KEY_INFO).get(Cka.CKA_PUBLIC_KEY_INFO);
        if (publicKey == null) {
            throw new KeyStoreException(alias + " is a secret key, and only a key pair can have a certificate");
        }
        X509Certificate certificate = authority.issue(alias, publicKey.asBytes(), hosts);
        apply(NamedChange.certify(
                Target.object(version.id()),
                List.of(certificate.getEncoded(), authority.certificate().getEncoded())));
        return certificate;
    }

    private Version generate(String alias) {
        Template secret = Template.builder()
                .put(Cka.CKA_PRIVATE, true)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_SIGN, true)
                .build();
        Template open = Template.builder()
                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex(P256))
                .put(Cka.CKA_VERIFY, true)
                .build();
        return apply(NamedChange.generate(alias, Ckm.CKM_EC_KEY_PAIR_GEN, secret, Optional.of(open)))
                .orElseThrow();
    }

    private Optional<Version> apply(NamedChange change) {
        return named.apply(session.handle(), change, "").version();
    }
}
