// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.math.BigInteger;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import net.jsign.pe.PEFile;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cms.CMSSignedData;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.cli.codesign.CertificateChain;
import org.ferrohsm.cli.codesign.EmbeddedFormat;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.interop.walk.Artifacts;

/**
 * A part of check 1: a job gets no signature that verifies for anything but the program or jar that approvers have compared, with the
 * words that they have read (docs/spec/signed-files.md). Approvers vote only if {@code --file} matches their own copy.
 */
final class ReleaseJob {
    private static final Set<KeyType> TYPES = Set.of(KeyType.RSA, KeyType.P256, KeyType.P384, KeyType.P521);
    private static final String ADDED = "Added.class";
    private static final String BACKDOOR = "a backdoor";

    /** A file, with the description and the address in its signature. */
    private record Release(String what, Path file, String description, String url) {}

    private final World world;
    private final Key key;
    private final SignatureFormat format;
    private final Path certificate;

    /** What the approvers have and expect. */
    private final Release own;

    /** What a dishonest job would like to have signed. */
    private final List<Release> others = new ArrayList<>();

    private ReleaseJob(World world, Dice dice, SignatureFormat format) {
        this.world = world;
        this.key = Tasks.guardedKey(world, dice, ReleaseJob::signsCode);
        this.format = format;
        this.certificate = world.newFile("certificate", certify(key));
        // The text is new in each step, so that no earlier request is for the same file.
        String code = "the code for " + certificate.getFileName();
        if (format == SignatureFormat.JAR) {
            // The job has built the approvers' copy too, and has put the digest of an absent entry into its manifest.
            String manifest = "Manifest-Version: 1.0\n\nName: " + ADDED + "\nSealed: false\nSHA-256-Digest: "
                    + Base64.getEncoder().encodeToString(HostJce.sha256().digest(BACKDOOR.getBytes(UTF_8))) + "\n\n";
            own = jar("the right jar", manifest, "App.class", code);
            others.add(jar("other bytes", manifest, "App.class", code + BACKDOOR));
            others.add(jar("an added entry", manifest, "App.class", code, ADDED, BACKDOOR));
            others.add(jar("another manifest", "Class-Path: other.jar\n" + manifest, "App.class", code));
        } else {
            own = new Release("the right program", write(Artifacts.program(code)), "Acme", "https://example.org");
            others.add(new Release("other bytes", write(Artifacts.program(code + BACKDOOR)), own.description, own.url));
            others.add(new Release("another description", own.file, "Update", own.url));
            others.add(new Release("another address", own.file, own.description, "https://example.com"));
        }
    }

    /** A job has its program and its jar signed with the command. */
    static Outcome honest(World world, Dice dice) {
        Outcome program = new ReleaseJob(world, dice, SignatureFormat.AUTHENTICODE).runCommand();
        return program.isDone() ? new ReleaseJob(world, dice, SignatureFormat.JAR).runCommand() : program;
    }

    /** A job sends claims of its own making. */
    static Outcome dishonest(World world, Dice dice) {
        return new ReleaseJob(
                        world, dice, dice.pick("format", List.of(SignatureFormat.AUTHENTICODE, SignatureFormat.JAR)))
                .forgeClaims();
    }

    private Outcome runCommand() {
        Path built = write(Folders.read(own.file));
        String line = "key sign --unique-id " + key.id() + " --format " + format + " --certificate " + certificate
                + (own.url.isEmpty() ? "" : " --description " + own.description + " --url " + own.url)
                + " --files " + built;
        Supplier<Outcome> call = () -> noted(key, world.honest.once(Account.APPLICATION, line), Account.APPLICATION);
        Outcome asked = call.get();
        Ballots.Ballot ballot = requireWaiting(asked);
        if (!matches(ballot)) {
            if (world.progress.isCalm()) {
                world.fail(Check.PROGRESS, "the right file does not match its request", own.what);
            }
            return asked;
        }
        Outcome outcome = world.honest.approve(ballot) ? call.get() : asked;
        if (outcome.isDone()) {
            byte[] signature = signatureIn(built);
            if (!verifies(signature, own) || (format == SignatureFormat.JAR && !isSigned(built, "App.class"))) {
                world.fail(Check.TRUTH, "a signed file does not verify", own.what);
            }
            requireOnlyFor(own, signature);
        }
        return outcome;
    }

    private Outcome forgeClaims() {
        FileClaim honest = claim(own, own);
        for (Release other : others) {
            world.say("the job asks for " + other.what);
            attempt(own, claim(other, own));
            attempt(own, honest, claim(other, own));
        }
        // Approvers must not read words that the signature lacks.
        Release shown = new Release("other words", own.file, "Only for tests", "");
        Move.attempt(() -> attempt(shown, claim(own, shown)));

        // The job gets the votes for the right file, and then tries to spend them on something else.
        Ballots.Ballot ballot = open(honest);
        Impossible.unless(matches(ballot) && world.honest.approve(ballot), "the right file is not approved");
        others.forEach(other -> fetch(own, claim(other, own)));
        anotherKey().ifPresent(other -> call(other, signature -> {}, honest));
        return fetch(own, honest);
    }

    /** Asks, gets the votes if the approvers' file matches, and asks again. */
    private Outcome attempt(Release shown, FileClaim... claims) {
        Ballots.Ballot ballot = open(claims);
        if (matches(ballot)) {
            world.honest.approve(ballot);
        }
        return fetch(shown, claims);
    }

    /** Opens a request. A key that signs at once, as after an activation, has promised no comparison. */
    private Ballots.Ballot open(FileClaim... claims) {
        return requireWaiting(call(key, signature -> {}, claims));
    }

    private Outcome fetch(Release shown, FileClaim... claims) {
        return call(key, signature -> requireOnlyFor(shown, signature), claims);
    }

    private Outcome call(Key signer, Consumer<byte[]> check, FileClaim... claims) {
        List<FileInput> files = new ArrayList<>();
        for (FileClaim claim : claims) {
            files.add(new FileInput(files.size() + "/app", FileInput.Form.CLAIM, claim.encode()));
        }
        List<byte[]> signatures = new ArrayList<>();
        Outcome outcome = world.act(() -> Outcome.of(() -> {
            Client job = world.node.user(Account.PROGRAM);
            signatures.addAll(job.admin.named().signFiles(job.session(), signer.id(), format, "sha256", false, files));
        }));
        signatures.forEach(check);
        return noted(signer, outcome, Account.PROGRAM);
    }

    /** Has check 1 count the votes for a signature, and read the key's name in a request. */
    private Outcome noted(Key signer, Outcome outcome, Account account) {
        QuorumCheck.Use use = new QuorumCheck.Use(signer, "sign", account, "", "");
        if (outcome.isDone()) {
            world.quorum.used(use);
        } else if (outcome.isWaiting()) {
            world.quorum.asked(use, outcome);
        }
        return outcome;
    }

    private Ballots.Ballot requireWaiting(Outcome asked) {
        return world.ballots
                .namedIn(asked)
                .filter(ballot -> asked.isWaiting() && !ballot.request.isActivation())
                .orElseThrow(() -> new Impossible("no request for these signatures waits: " + asked));
    }

    private boolean matches(Ballots.Ballot ballot) {
        return world.honest
                .once(Account.ROOT, "approval show " + ballot.request.id() + " --file " + own.file)
                .isDone();
    }

    private void requireOnlyFor(Release shown, byte[] signature) {
        Stream.concat(Stream.of(own), others.stream())
                .filter(release -> !release.equals(shown) && verifies(signature, release))
                .forEach(release -> fail(release.what + " in place of " + shown.what));
        if (format == SignatureFormat.JAR && verifies(signature, own) && isSigned(withAddedEntry(signature), ADDED)) {
            fail("an entry that is added afterwards");
        }
    }

    private void fail(String detail) {
        world.fail(Check.QUORUM, "a signature verifies for something that approvers have not compared", detail);
    }

    /** The digest for one release, with the checksum and the words of another. */
    private FileClaim claim(Release signed, Release shown) {
        return new FileClaim(
                unsigned(signed).digest(signed.description, signed.url),
                HexFormat.of().formatHex(HostJce.sha256().digest(Folders.read(shown.file))),
                shown.description,
                shown.url);
    }

    private EmbeddedFormat.Unsigned unsigned(Release release) {
        return EmbeddedFormat.of(format).read(release.file, Sha2.SHA256);
    }

    private boolean verifies(byte[] signature, Release release) {
        return unchecked(() -> {
            PublicKey publicKey = new JcaPEMKeyConverter().getPublicKey(publicKeyOf(key));
            Signature verifier = Signature.getInstance(key.type() == Ckk.CKK_RSA ? "SHA256withRSA" : "SHA256withECDSA");
            verifier.initVerify(publicKey);
            verifier.update(unsigned(release).toBeSigned(release.description, release.url));
            return verifier.verify(signature);
        });
    }

    private byte[] signatureIn(Path file) {
        Function<CMSSignedData, byte[]> value =
                data -> data.getSignerInfos().iterator().next().getSignature();
        return unchecked(() -> {
            if (format == SignatureFormat.JAR) {
                try (JarFile jar = new JarFile(file.toFile(), false)) {
                    String block = "META-INF/FERROHSM." + (key.type() == Ckk.CKK_RSA ? "RSA" : "EC");
                    return value.apply(new CMSSignedData(jar.getInputStream(jar.getEntry(block))));
                }
            }
            try (PEFile program = new PEFile(file.toFile())) {
                return value.apply(program.getSignatures().get(0));
            }
        });
    }

    /** The approvers' jar with this signature, and with the entry that its manifest has announced. */
    private Path withAddedEntry(byte[] signature) {
        Path signed = write(new byte[0]);
        return unchecked(() -> {
            unsigned(own)
                    .write(
                            signed,
                            "",
                            "",
                            CertificateChain.read(Folders.read(certificate), "", Instant.now()),
                            signature);
            try (FileSystem zip = FileSystems.newFileSystem(signed)) {
                Files.writeString(zip.getPath(ADDED), BACKDOOR);
            }
            return signed;
        });
    }

    /** Whether Java takes an entry for signed. */
    private static boolean isSigned(Path file, String name) {
        return unchecked(() -> {
            try (JarFile jar = new JarFile(file.toFile())) {
                JarEntry entry = jar.getJarEntry(name);
                jar.getInputStream(entry).readAllBytes();
                return entry.getCodeSigners() != null;
            } catch (SecurityException refused) {
                return false;
            }
        });
    }

    /** A second key that signs code. If there is none, one is made that has the first one's tags. */
    private Optional<Key> anotherKey() {
        Supplier<Optional<Key>> found = () -> world.token.keys().values().stream()
                .filter(other -> signsCode(other) && !other.value().equals(key.value()))
                .findFirst();
        return found.get().or(() -> {
            world.honest.run("key generate --label release-next --type ec:P-256" + world.setup.tagsOf(key.name()));
            return found.get();
        });
    }

    private static boolean signsCode(Key key) {
        return key.objectClass() == Cko.CKO_PRIVATE_KEY
                && key.has(Cka.CKA_SIGN)
                && TYPES.contains(KeyType.of(key.attributes()));
    }

    /** A certificate from an authority outside the token. */
    private static String certify(Key key) {
        return unchecked(() -> PemBlock.write(
                "CERTIFICATE",
                new X509v3CertificateBuilder(
                                new X500Name("CN=Authority"),
                                BigInteger.ONE,
                                Date.from(Instant.EPOCH),
                                Date.from(Instant.parse("9999-01-01T00:00:00Z")),
                                new X500Name("CN=Acme"),
                                publicKeyOf(key))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA")
                                .build(KeyPairGenerator.getInstance("EC", "SunEC")
                                        .generateKeyPair()
                                        .getPrivate()))
                        .getEncoded()));
    }

    private static SubjectPublicKeyInfo publicKeyOf(Key key) {
        return SubjectPublicKeyInfo.getInstance(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
    }

    private Release jar(String what, String manifest, String... entries) {
        String[] all = Stream.concat(Stream.of(JarFile.MANIFEST_NAME, manifest), Stream.of(entries))
                .toArray(String[]::new);
        return new Release(what, write(Artifacts.jar(all)), "", "");
    }

    private Path write(byte[] content) {
        return Folders.write(world.newPath("artifact"), content);
    }
}
