// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.command.LimitNotes;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.UnknownNames;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.KeyId;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.Unreadable;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.CertificateChains;
import org.ferrohsm.cli.pki.KeyFile;
import org.ferrohsm.cli.pki.OpenPgpKeyFile;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.Outcome;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.openpgp.Packets;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.KeyImport.Halves;
import org.ferrohsm.crypto.object.PolicyTags;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code key import}. */
@Command(
        name = "import",
        description =
                "imports a private key and its certificates, or a public key, from a PEM, DER, OpenSSH, PKCS#12 or OpenPGP file")
public final class KeyImport extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Parameters(paramLabel = "FILE", description = "the key, e.g. server.key or server.p12")
    Path file = Path.of("");

    @Option(names = "--label", paramLabel = "LABEL", description = "its name (default: the file's name)")
    @Nullable
    String label;

    @Option(names = "--id", paramLabel = "HEX", description = "its CKA_ID in hexadecimal (default: random)")
    @Nullable
    String id;

    @Option(
            names = "--usage",
            paramLabel = "USES",
            description = "sign, decrypt, unwrap, derive, decapsulate, separated by commas"
                    + " (default: sign; derive for X25519, decapsulate for ML-KEM, wrap for a public RSA key)")
    @Nullable
    String usage;

    @Option(names = "--tags", paramLabel = "TAGS", description = "policy tags, separated by commas")
    @Nullable
    String tags;

    @Option(
            names = "--passphrase",
            paramLabel = "SOURCE",
            description = "the file's passphrase: env:NAME or file:PATH (default: prompt if the file needs one)")
    @Nullable
    String passphrase;

    @Option(names = "--entry", paramLabel = "NAME", description = "which key to import, if the file has several")
    @Nullable
    String entry;

    @Option(
            names = "--primary",
            paramLabel = "LABEL",
            description =
                    "also import the primary key of an OpenPGP subkey, with this name (default: it stays offline)")
    @Nullable
    String primary;

    private boolean hasReadPassphrase;

    KeyImport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        String name = label == null ? DataFiles.nameOf(file) : label;
        Unreadable.refuse(name, "--label");
        Template.Builder asked = Template.builder();
        Set<KeyUsage> uses = KeyUsage.parseAll(usage == null ? List.of() : List.of(usage));
        if (id != null) {
            asked.put(Cka.CKA_ID, KeyId.parse(id));
        }
        if (tags != null) {
            asked.put(PolicyTags.ATTRIBUTE, tags);
        }
        byte[] content = TextFile.bytes(file);
        Template open = asked.build();
        Template secret = open.toBuilder()
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_EXTRACTABLE, false)
                .build();
        if (Packets.isOpenPgp(content)) {
            importOpenPgp(content, name, uses, secret);
        } else if (primary != null) {
            throw new CliException(ExitCode.USAGE, "--primary is only for OpenPGP keys, and " + file + " has none");
        } else {
            KeyFile.publicKeyAlone(content, file.toString())
                    .ifPresentOrElse(
                            publicKey -> importPublic(publicKey, name, uses, open),
                            () -> importPrivate(content, name, uses, secret));
        }
        if (passphrase != null && !hasReadPassphrase) {
            invocation.remark("The key in " + file + " is not encrypted, so --passphrase was not used.");
        }
        return ExitCode.OK;
    }

    private void importOpenPgp(byte[] content, String name, Set<KeyUsage> uses, Template secret) {
        if (!Packets.hasSecretKey(content)) {
            throw new CliException(
                    ExitCode.INVALID,
                    file + " has no OpenPGP secret key: export one with `gpg --export-secret-keys`, or store a"
                            + " certificate with `ferrohsm cert import`");
        }
        if (!Set.of(KeyUsage.SIGN).containsAll(uses)) {
            throw new CliException(ExitCode.USAGE, "an OpenPGP key can only be imported to sign: leave out --usage");
        }
        if (primary != null) {
            Unreadable.refuse(primary, "--primary");
        }
        try (OpenPgpKeyFile found = new OpenPgpKeyFile(content, file.toString(), this::passphrase, entry)) {
            OpenPgpImport work = new OpenPgpImport(invocation, found, name, primary, secret);
            try (Hsm hsm = invocation.open()) {
                Token token = choice.in(hsm);
                work.store(hsm, token, login(hsm, token), confirmation);
            }
        }
    }

    private SecretBytes passphrase() {
        hasReadPassphrase = true;
        return invocation.pins().current(passphrase, "passphrase of " + file, "--passphrase");
    }

    private Session login(Hsm hsm, Token token) {
        Session session = pin.login(invocation, hsm, token);
        if (tags != null && !tags.isEmpty()) {
            UnknownNames.checkTags(invocation, hsm, session);
        }
        return session;
    }

    private void importPublic(byte[] publicKey, String name, Set<KeyUsage> uses, Template asked) {
        if (passphrase != null || entry != null) {
            throw new CliException(
                    ExitCode.USAGE, file + " has only a public key, which takes neither --passphrase nor --entry");
        }
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            new PublicKeyImport(invocation, hsm, token, login(hsm, token)).store(publicKey, name, uses, asked);
        }
    }

    private void importPrivate(byte[] content, String name, Set<KeyUsage> uses, Template secret) {
        try (KeyFile found = KeyFile.read(content, file.toString(), this::passphrase, entry);
                Hsm hsm = invocation.open()) {
            Halves halves = found.halves(uses, secret);
            List<byte[]> inFile = found.certificatesFor(halves.publicKeyInfo());
            Token token = choice.in(hsm);
            Session session = login(hsm, token);
            NamedKeyOperations named = hsm.admin().named();
            List<Found> related = named.withPublicKey(session.handle(), halves.publicKeyInfo());
            Outcome outcome = new KeyChanges(invocation, hsm, session)
                    .add(
                            NamedChange.create(name, halves.privateKey(), Optional.of(halves.publicKey()))
                                    .withChain(inFile.isEmpty() ? waiting(session, related, halves) : inFile),
                            confirmation);
            List<byte[]> stored = hasCertificate(session, outcome, inFile) ? inFile : List.of();
            List<String> rest = found.besides(stored);
            stored.stream()
                    .flatMap(each -> X509Text.warningOnDates(
                            X509Text.read(each), Machine.clock().instant())
                            .stream())
                    .forEach(invocation::remark);
            remarkOnLimits(hsm, token, session, outcome, halves);
            boolean mayBeDamaged = KeyFile.areForOthers(inFile, halves.publicKeyInfo());
            if (mayBeDamaged) {
                invocation.remark(
                        "Warning: none of the file's certificates is for this key, so the key may be damaged.");
            }
            String advice = mayBeDamaged ? "Keep the file until you have tried the key." : adviceOnFile();
            report(outcome, session, token, copies(related, outcome), rest, advice);
        }
    }

    private void remarkOnLimits(Hsm hsm, Token token, Session session, Outcome outcome, Halves halves) {
        LimitNotes limits = new LimitNotes(
                hsm.admin().tokens().profile(token.slot()), token.info().serial(), Machine.clock());
        Template secret = session.read(
                outcome.version().orElseThrow().handle(), LimitNotes.types().toArray());
        Template.Builder open = halves.publicKey().toBuilder();
        for (long name : new long[] {Cka.CKA_LABEL, Cka.CKA_ID}) {
            Optional.ofNullable(secret.get(name)).ifPresent(value -> open.put(name, value));
        }
        limits.of(secret, false).forEach(note -> invocation.remark("The private key is limited: " + note + "."));
        limits.of(open.build(), LimitNotes.opens(secret))
                .forEach(note -> invocation.remark("The public key is limited: " + note + "."));
    }

    /** The newest certificate that was stored for this key before the key itself, if there is one. */
    private static List<byte[]> waiting(Session session, List<Found> related, Halves halves) {
        List<byte[]> keyless = related.stream()
                .filter(each -> each.objectClass() == Cko.CKO_CERTIFICATE)
                .map(each -> session.read(each.handle(), Cka.CKA_ID, Cka.CKA_VALUE))
                .filter(certificate -> AttributeValue.empty().equals(certificate.get(Cka.CKA_ID)))
                .flatMap(certificate -> Stream.ofNullable(certificate.get(Cka.CKA_VALUE)))
                .map(AttributeValue::asBytes)
                .toList();
        return new CertificateChains(keyless).of(halves.publicKeyInfo());
    }

    /** A key that the token already had keeps a certificate that is newer than the file's. */
    private static boolean hasCertificate(Session session, Outcome outcome, List<byte[]> chain) {
        return outcome.plan().has(Action.ADD)
                || outcome.version().flatMap(Version::certificate).stream()
                        .map(part -> StoredKey.certificate(session, part.handle()))
                        .anyMatch(stored -> chain.stream().anyMatch(given -> Arrays.equals(given, stored)));
    }

    private static List<String> copies(List<Found> related, Outcome outcome) {
        return related.stream()
                .filter(each -> each.objectClass() == Cko.CKO_PRIVATE_KEY
                        && !each.name().equals(outcome.key().name()))
                .map(each -> "The token also has this key as " + PlainText.quoted(each.label()) + ", which is "
                        + each.state() + ".")
                .toList();
    }

    /** Said before the advice to delete the file: a use cannot be added later, and the key cannot be exported. */
    private static String uses(StoredKey key) {
        List<String> has = key.usage();
        List<String> lacks = KeyType.ofFamily(key.keyType()).uses().stream()
                .map(KeyUsage::toString)
                .filter(use -> !has.contains(use))
                .toList();
        return "It can " + (has.isEmpty() ? "do nothing" : String.join(" and ", has)) + "."
                + (lacks.isEmpty()
                        ? ""
                        : " It cannot " + String.join(" or ", lacks)
                                + ": if it must, destroy it and import it again with --usage.");
    }

    private String adviceOnFile() {
        return invocation.settings().dropIn().isPresent()
                ? "Keep the file: the drop-in's store is only for tests."
                : "The file still contains the key: delete it and all its copies unless something else needs them.";
    }

    private void report(
            Outcome outcome, Session session, Token token, List<String> copies, List<String> rest, String advice) {
        Plan done = outcome.plan();
        StoredKey key = StoredKey.read(session, outcome.version().orElseThrow().handle());
        int certificates = done.effects().stream()
                        .filter(effect -> effect.action() != Action.RELABEL)
                        .mapToInt(effect -> effect.parts().size())
                        .sum()
                - (done.has(Action.ADD) ? 1 : 0);
        List<String> lines = new ArrayList<>();
        if (done.has(Action.ADD)) {
            lines.add("Imported " + key.described()
                    + (certificates == 0 ? "" : " with " + Plural.of(certificates, "certificate")) + ".");
        }
        if (!done.has(Action.ADD) || done.has(Action.RELABEL)) {
            lines.add(KeyChanges.done(done));
        }
        lines.addAll(copies);
        lines.add(uses(key));
        lines.add(
                rest.isEmpty()
                        ? advice
                        : "The file still contains the key, and what was not imported: " + String.join("; ", rest)
                                + ". `ferrohsm import` takes whole files.");
        Map<String, Object> fields = new LinkedHashMap<>(key.fields());
        fields.put("certificates", certificates);
        fields.put("notImported", rest);
        fields.put("token", token.info().serial());
        invocation.output().statement(lines, KeyChanges.withEffects(done, fields));
    }
}
