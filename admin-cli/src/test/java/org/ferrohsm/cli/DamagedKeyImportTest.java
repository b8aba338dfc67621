// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Provider;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.pki.X509Text;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of other programs in which a private key does not match what comes with it. */
@Tag("slow")
class DamagedKeyImportTest extends CliTest {
    /** {@code flip} changes the byte at an offset from the end. */
    private static final String SCRIPT = """
            flip() { perl -0777 -pe "substr(\\$_, -$1, 1) ^= chr 2"; }
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=CA -keyout ca.key -out ca.crt
            openssl x509 -in ca.crt -outform DER -out ca.der
            openssl req -new -key ca.key -subj /CN=web | openssl x509 -req -CA ca.crt -CAkey ca.key -out web.crt
            openssl ecparam -name prime256v1 -genkey -noout -out ec.key
            openssl ec -in ec.key -outform DER | flip 90 > sec1.der
            openssl ec -in ec.key -conv_form hybrid -out hybrid.key
            openssl ec -in ec.key -conv_form compressed -param_enc explicit -out explicit.key
            openssl ec -in explicit.key -outform DER | flip 2 > explicit.der
            openssl genrsa 1024 | openssl rsa -traditional -outform DER | flip 2 > rsa.der
            cat ec.key web.crt > mixed.pem
            cat ec.key ca.crt > issuer.pem
            for type in ed25519 ecdsa; do
                ssh-keygen -q -N '' -C '' -t $type -f $type
                { head -1 $type; sed '1d;$d' $type | openssl base64 -d | flip $([ $type = ecdsa ] && echo 20 || echo 50) | openssl base64; tail -1 $type; } > $type.bad
            done
            openssl ec -in ca.key -no_public -out bare.key
            openssl pkcs12 -export -inkey bare.key -in ca.crt -keypbe NONE -certpbe NONE -nomac -passout pass: -out good.p12
            perl -0777 -pe 's/(\\x02\\x01\\x01\\x04\\x20.{20})(.)/$1 . ($2 ^ chr 2)/se' good.p12 > bad.p12

            mkdir tokens
            echo "directories.tokendir = $PWD/tokens" > conf
            export SOFTHSM2_CONF="$PWD/conf"
            softhsm2-util --init-token --free --label old --so-pin 123456 --pin $1
            p11="pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin $1 --label ec --id 01"
            openssl pkey -in ca.key -pubout -out ca.pub
            $p11 --write-object ec.key --type privkey
            $p11 --write-object ca.pub --type pubkey
            """;

    @TempDir
    static Path source;

    @BeforeAll
    static void writeSources() throws IOException, InterruptedException, GeneralSecurityException {
        Script.run(source, SCRIPT);
        KeyStore store = KeyStore.getInstance("JKS");
        char[] password = Operator.PIN.toCharArray();
        store.load(null, password);
        store.setKeyEntry(
                "web", KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate(), password, new Certificate[] {
                    X509Text.read(Files.readAllBytes(source.resolve("ca.der")))
                });
        try (OutputStream out = Files.newOutputStream(source.resolve("mixed.jks"))) {
            store.store(out, password);
        }
    }

    @BeforeEach
    void makeToken() {
        operator.hasToken("demo");
    }

    @ParameterizedTest
    @CsvSource({
        "key import @sec1.der, the public key",
        "key import @explicit.der, the public key",
        "key import @rsa.der, the rest of the key",
        "key import @ed25519.bad, the public key",
        "import pem @ecdsa.bad, the public key",
        "key import @mixed.pem, the certificate",
        "key import @bad.p12, the certificate",
        "import pkcs12 @bad.p12, the certificate",
        "key import @mixed.jks, the certificate",
        "import pkcs12 @mixed.jks, the certificate"
    })
    void the_key_is_refused_with_the_cause_and_nothing_is_stored(String line, String other) {
        Outcome outcome = run(line + " --passphrase env:PIN");
        String said = outcome.toString().replaceAll("\\s+", " ");
        assertTrue(outcome.code() > 1 && said.contains("does not match " + other) && !said.contains("delete"), said);
        assertEquals(0, run("key list --json").json().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"hybrid.key", "explicit.key", "ed25519", "ecdsa", "good.p12"})
    void an_intact_file_is_imported(String file) {
        Outcome outcome = run("key import @" + file);
        assertTrue(outcome.code() == 0 && outcome.out().contains("delete it"), outcome.toString());
    }

    /** Java 17 adds parameters to the algorithm when it reads the key of such a certificate. */
    @Test
    void an_ml_dsa_key_is_recognised_in_its_certificate()
            throws IOException, GeneralSecurityException, OperatorCreationException {
        Provider provider = new BouncyCastleProvider();
        KeyPair pair = KeyPairGenerator.getInstance("ML-DSA-44", provider).generateKeyPair();
        X500Name name = new X500Name("CN=web");
        Date date = Date.from(Instant.EPOCH);
        byte[] certificate = new JcaX509v3CertificateBuilder(name, BigInteger.ONE, date, date, name, pair.getPublic())
                .build(new JcaContentSignerBuilder("ML-DSA-44")
                        .setProvider(provider)
                        .build(pair.getPrivate()))
                .getEncoded();
        Files.write(source.resolve("ml-dsa.der"), pair.getPrivate().getEncoded());
        Files.write(source.resolve("ml-dsa.der"), certificate, StandardOpenOption.APPEND);
        an_intact_file_is_imported("ml-dsa.der");
    }

    @Test
    void a_file_with_only_an_issuer_is_imported_but_must_be_kept() {
        Outcome outcome = run("key import @issuer.pem");
        assertTrue(outcome.code() == 0 && outcome.out().contains("Keep the file"), outcome.toString());
        assertFalse(outcome.out().contains("delete"), outcome.out());
        assertTrue(run("key import @issuer.pem --json").err().contains("may be damaged"));
    }

    @Test
    void files_with_a_key_and_a_certificate_that_do_not_match_must_be_kept() {
        Outcome outcome = run("import pem @issuer.pem");
        assertTrue(outcome.code() == 0 && outcome.err().contains("may be damaged"), outcome.toString());
        assertFalse(outcome.err().contains("delete"), outcome.err());
    }

    @Test
    void halves_of_two_keys_under_one_name_stop_the_import_of_a_token() {
        String line = "import softhsm @tokens --token demo --json";
        assertEquals(List.of("ready", "refused"), run(line).json().findValuesAsText("result"));
        Outcome partial = run(line + " --partial");
        assertEquals(List.of("imported", "refused"), partial.json().findValuesAsText("result"));
        assertTrue(partial.err().contains("Keep the source"), partial.err());
    }

    private Outcome run(String line) {
        return operator.runs(Arrays.stream((line + " --pin env:PIN").split(" "))
                .map(word -> word.replace("@", source + "/"))
                .toArray(String[]::new));
    }
}
