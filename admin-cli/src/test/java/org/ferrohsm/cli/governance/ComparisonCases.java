// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;
import org.jspecify.annotations.Nullable;

/** Requests, what an approver gives for them, and whether that matches. The command and the pages must both agree. */
final class ComparisonCases {
    private static final Engines ENGINES = new Engines();

    static final String KEY_HASH = "5a".repeat(64);

    /** Longer than what is read at once. */
    private static final String PROGRAM = "the program, version 1.0\n".repeat(10_000);

    private static final String V4 = "harmless" + hex("04001308 0000 04ff00000006");
    private static final String CERTIFICATE = hex("3012 a003020102 020101 3000 3000 3000 3000 3000");
    private static final String LIST = hex("3009 020101 3000 3000 1700");

    /** Files are text in ISO 8859-1, which has a character for each byte. A path with a slash is given by its folder. */
    record Case(
            String name,
            boolean matches,
            long mechanism,
            String description,
            String signed,
            @Nullable SignatureFormat format,
            Map<String, String> requested,
            Map<String, String> given) {
        boolean byMu() {
            return mechanism == Ckm.CKM_ML_DSA_EXTERNAL_MU;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private ComparisonCases() {}

    static List<Case> all() {
        return Stream.of(mechanisms(), meanings(), sets(), mus())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Case> mechanisms() {
        String sha256 = digest("SHA-256", PROGRAM);
        String info = hex("3041300d060960864801650304020205000430") + digest("SHA-384", PROGRAM);
        String padded = sha256 + "\nand a harmless line\n";
        return List.of(
                one("a message", true, Ckm.CKM_ECDSA_SHA256, PROGRAM, PROGRAM),
                one("a message for EdDSA", true, Ckm.CKM_EDDSA, PROGRAM, PROGRAM),
                one("a message for HashML-DSA", true, Ckm.CKM_HASH_ML_DSA_SHA512, PROGRAM, PROGRAM),
                one("a message for an HMAC", true, Ckm.CKM_SHA256_HMAC, PROGRAM, PROGRAM),
                one("another message", false, Ckm.CKM_ECDSA_SHA256, "another", PROGRAM),
                one("a message that SHA-1 hashes", false, Ckm.CKM_SHA1_RSA_PKCS, PROGRAM, PROGRAM),
                one("a digest", true, Ckm.CKM_ECDSA, sha256, PROGRAM),
                one("a digest for PSS", true, Ckm.CKM_RSA_PKCS_PSS, digest("SHA-512", PROGRAM), PROGRAM),
                one("a digest for HashML-DSA", true, Ckm.CKM_HASH_ML_DSA, sha256, PROGRAM),
                one("a digest of SHA-1", false, Ckm.CKM_ECDSA, digest("SHA-1", PROGRAM), PROGRAM),
                one("a digest that is hashed again", false, Ckm.CKM_ECDSA_SHA256, sha256, PROGRAM),
                one("a digest as EdDSA's message", false, Ckm.CKM_EDDSA, sha256, PROGRAM),
                one("a digest as ML-DSA's message", false, Ckm.CKM_ML_DSA, sha256, PROGRAM),
                one("a digest without its DigestInfo", false, Ckm.CKM_RSA_PKCS, sha256, PROGRAM),
                one("a DigestInfo", true, Ckm.CKM_RSA_PKCS, info, PROGRAM),
                one("a DigestInfo that ECDSA cuts", false, Ckm.CKM_ECDSA, info, PROGRAM),
                one("a file that is a DigestInfo", false, Ckm.CKM_RSA_PKCS, info, info),
                one("a file that is a digest", false, Ckm.CKM_RSA_PKCS_PSS, sha256, sha256),
                one("a file that begins with a digest", false, Ckm.CKM_ECDSA, padded, padded),
                one("raw RSA", false, Ckm.CKM_RSA_X_509, PROGRAM, PROGRAM),
                new Case(
                        "what the token calls unusual",
                        false,
                        Ckm.CKM_EDDSA,
                        "sign once " + SignedInput.UNUSUAL,
                        PROGRAM,
                        null,
                        Map.of(),
                        Map.of("app", PROGRAM)));
    }

    private static List<Case> meanings() {
        return List.of(
                whole("a trailer of version 4", false, PROGRAM + V4),
                whole("a trailer of version 5", false, "harmless" + hex("05ff0000000000000006")),
                whole("a trailer of version 6", false, "harmless" + hex("06ff00000008")),
                whole("a signature of version 3 on a key", false, hex("99000c04") + "harmless" + hex("2000000000")),
                whole("an end that only looks like a trailer", true, "harmless" + hex("04ff10000000")),
                whole("an empty file", true, ""),
                one("a trailer behind a digest", false, Ckm.CKM_ECDSA, digest("SHA-256", V4), V4),
                one("a digest for OpenPGP's EdDSA", false, Ckm.CKM_EDDSA, digest("SHA-512", V4), digest("SHA-512", V4)),
                one("a checksum in hexadecimal", true, Ckm.CKM_EDDSA, sum(V4), sum(V4)),
                whole("a certificate", false, CERTIFICATE),
                whole("a revocation list", false, LIST),
                whole("a certificate of indefinite length", false, hex("3080 020101 3080") + PROGRAM),
                whole("a certificate with a long tag", false, hex("3f10") + CERTIFICATE.substring(1)),
                whole("a certificate with a large issuer", false, hex("308400ffffff 020101 3000 3083020000") + PROGRAM),
                whole("a signed certificate", true, hex("3007 3000 3000 030100")),
                whole("a public key", true, hex("3008 3003060100 030100")),
                whole("text that begins with a zero", true, "0.1.2\n"),
                new Case(
                        "a certificate under the command's name",
                        true,
                        Ckm.CKM_ECDSA_SHA256,
                        "",
                        CERTIFICATE,
                        null,
                        Map.of(),
                        Map.of("web.pem.unsigned", CERTIFICATE)));
    }

    private static List<Case> sets() {
        Map<String, String> two = Map.of("job/app.tar", "backdoor", "notes", "text");
        String sums = "# ours\n" + sum("backdoor") + "  app.tar\nSHA256 (notes) = " + sum("text") + "\n";
        Map<String, String> twins = Map.of("linux/app", "one", "mac/app", "two");
        return List.of(
                set("the files", true, two, Map.of("app.tar", "backdoor", "notes", "text")),
                set(
                        "the files under other names, and more",
                        true,
                        two,
                        Map.of("a", "backdoor", "b", "text", "c", "more")),
                set(
                        "a folder",
                        true,
                        two,
                        Map.of("dist/a/app.tar", "backdoor", "dist/notes", "text", "dist/c", "more")),
                set("checksums", true, two, Map.of("SUMS", sums)),
                set(
                        "checksums from PowerShell",
                        true,
                        two,
                        Map.of("SUMS", hex("fffe") + sums.replaceAll("(?s).", "$0\0"))),
                set("checksums and one of the files", true, two, Map.of("SUMS", sums, "notes", "text")),
                set("checksums of two hashes", true, two, Map.of("SUMS", sums, "MD5", "0".repeat(32) + "  notes\n")),
                set("checksums among other text", false, two, Map.of("SUMS", "A user writes:\n" + sums)),
                set("too few files", false, two, Map.of("notes", "text")),
                set("swapped files", false, two, Map.of("app.tar", "text", "notes", "backdoor")),
                set("checksums against a file", false, two, Map.of("SUMS", sums, "app.tar", "harmless")),
                set("checksums against a folder", false, two, Map.of("SUMS", sums, "dist/app.tar", "harmless")),
                set(
                        "checksums against a file of a similar name",
                        false,
                        two,
                        Map.of("SUMS", sums, "App.tar", "harmless")),
                set(
                        "checksums against others",
                        false,
                        two,
                        Map.of("SUMS", sums, "MINE", sum("harmless") + " *app.tar")),
                set(
                        "a folder with a hidden namesake",
                        false,
                        two,
                        Map.of("dist/app.tar", "harmless", "dist/.x/app.tar", "backdoor", "dist/notes", "text")),
                set(
                        "an apt repository, whose components have namesakes",
                        true,
                        Map.of("dists/stable/Release", "suite"),
                        Map.of("dists/stable/Release", "suite", "dists/stable/main/binary-amd64/Release", "part")),
                set(
                        "a namesake at another path than the requested one",
                        false,
                        Map.of("dists/stable/Release", "part"),
                        Map.of("dists/stable/Release", "suite", "dists/stable/main/binary-amd64/Release", "part")),
                set(
                        "a hidden folder that ends like the requested path",
                        false,
                        Map.of("dist/app", "backdoor"),
                        Map.of("mine/app", "harmless", "mine/.x/dist/app", "backdoor")),
                set(
                        "two swapped files of one name",
                        false,
                        twins,
                        Map.of("dist/linux/app", "two", "dist/mac/app", "one")),
                set("two files of one name", true, twins, Map.of("dist/linux/app", "one", "dist/mac/app", "two")),
                set(
                        "a namesake that only checksums have",
                        false,
                        twins,
                        Map.of("app", "one", "SUMS", sum("two") + "  app")),
                set("a trailer in what OpenPGP signs", true, Map.of("app", V4), Map.of("app", V4)),
                set("a certificate in a set", false, Map.of("a.unsigned", LIST), Map.of("a.unsigned", LIST)),
                bare("a bare set", true, Ckm.CKM_ECDSA, PROGRAM),
                bare("a trailer in a bare set", false, Ckm.CKM_ECDSA, V4),
                bare("a digest in a bare set for EdDSA", false, Ckm.CKM_EDDSA, digest("SHA-256", V4)));
    }

    private static List<Case> mus() {
        String says = "sign once with the key \"a\", and take the data for an external mu, with tr " + KEY_HASH;
        String sums = mu(PROGRAM) + "  app\n";
        Map<String, String> both = Map.of("app", PROGRAM, "SHA512SUMS", "0".repeat(128) + "  app\n");
        return List.of(
                oneMu("a mu", true, says, PROGRAM, PROGRAM),
                oneMu("the mu of an empty file", true, says, "", ""),
                oneMu("the mu of a file whose padding is one byte", true, says, "x".repeat(69), "x".repeat(69)),
                oneMu("the mu of a file that fills a block", true, says, "x".repeat(70), "x".repeat(70)),
                oneMu("the mu of another file", false, says, "another", PROGRAM),
                oneMu("a file that is a mu", false, says, PROGRAM, hex(mu(PROGRAM))),
                oneMu("the mu of a certificate", false, says, CERTIFICATE, CERTIFICATE),
                oneMu("a mu without a key", false, "", PROGRAM, PROGRAM),
                oneMu("a mu with two keys", false, says + says, PROGRAM, PROGRAM),
                setOfMu("a set of mu", true, Map.of("app", PROGRAM), Map.of("dist/app", PROGRAM)),
                setOfMu("a set of mu that has a file of checksums", true, both, both),
                setOfMu("another file in a set of mu", false, Map.of("app", "backdoor"), Map.of("app", PROGRAM)),
                setOfMu("a mu in a file of checksums", false, Map.of("app", PROGRAM), Map.of("SUMS", sums)),
                setOfMu("a certificate in a set of mu", false, Map.of("app", LIST), Map.of("app", LIST)));
    }

    private static Case oneMu(String name, boolean matches, String description, String signed, String file) {
        return new Case(
                name,
                matches,
                Ckm.CKM_ML_DSA_EXTERNAL_MU,
                description,
                hex(mu(signed)),
                null,
                Map.of(),
                Map.of("app", file));
    }

    private static Case setOfMu(
            String name, boolean matches, Map<String, String> requested, Map<String, String> given) {
        return new Case(name, matches, Ckm.CKM_ML_DSA_EXTERNAL_MU, "", "", SignatureFormat.BARE, requested, given);
    }

    static String mu(String content) {
        return HexFormat.of()
                .formatHex(new ExternalMu(HexFormat.of().parseHex(KEY_HASH)).digest(content.getBytes(ISO_8859_1)));
    }

    private static Case one(String name, boolean matches, long mechanism, String signed, String file) {
        return new Case(name, matches, mechanism, "", signed, null, Map.of(), Map.of("app", file));
    }

    private static Case whole(String name, boolean matches, String file) {
        return one(name, matches, Ckm.CKM_SHA256_RSA_PKCS, file, file);
    }

    private static Case set(String name, boolean matches, Map<String, String> requested, Map<String, String> given) {
        return new Case(name, matches, Ckm.CKM_ECDSA, "", "", SignatureFormat.OPENPGP, requested, given);
    }

    private static Case bare(String name, boolean matches, long mechanism, String file) {
        return new Case(
                name,
                matches,
                mechanism,
                "",
                "",
                SignatureFormat.BARE,
                Map.of("app", file),
                Map.of("app", file, "SUMS", sum(file) + "  app\n"));
    }

    static String sum(String content) {
        return HexFormat.of().formatHex(digest("SHA-256", content).getBytes(ISO_8859_1));
    }

    private static String digest(String hash, String content) {
        return new String(ENGINES.digest(hash).digest(content.getBytes(ISO_8859_1)), ISO_8859_1);
    }

    private static String hex(String digits) {
        return new String(HexFormat.of().parseHex(digits.replace(" ", "")), ISO_8859_1);
    }
}
