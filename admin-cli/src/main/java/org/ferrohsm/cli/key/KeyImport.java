// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ferrohsm.cli.command.CertificateShelf;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.KeyId;
import org.ferrohsm.cli.input.KeyUsage;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.Unreadable;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.CertificateChains;
import org.ferrohsm.cli.pki.KeyFile;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.PolicyTags;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code key import}. */
@Command(
        name = "import",
        description = "imports a private key, and its certificates, from a PEM, DER, OpenSSH or PKCS#12 file")
public final class KeyImport extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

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
            description = "sign, decrypt, unwrap, derive, separated by commas (default: sign)")
    String usage = "sign";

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

    KeyImport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        String name = label == null ? DataFiles.nameOf(file) : label;
        Unreadable.refuse(name, "--label");
        Set<KeyUsage> uses = KeyUsage.of(usage);
        byte[] keyId = id == null ? KeyGenerate.randomId() : KeyId.parse(id);
        byte[] content = TextFile.bytes(file);
        try (KeyFile found = KeyFile.read(
                        content,
                        file.toString(),
                        () -> invocation.pins().current(passphrase, "passphrase of " + file, "--passphrase"),
                        entry);
                Hsm hsm = invocation.open()) {
            CertificateChains chains = new CertificateChains(found.certificates());
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            Template.Builder secret =
                    half(name, keyId).put(Cka.CKA_SENSITIVE, true).put(Cka.CKA_EXTRACTABLE, false);
            Template.Builder open = half(name, keyId);
            KeyUsage.permit(open, secret, uses);
            if (tags != null) {
                secret.put(PolicyTags.ATTRIBUTE, tags);
            }
            KeyPairHandles pair =
                    hsm.admin().keys().importPair(session.handle(), found.pkcs8(), open.build(), secret.build());
            StoredKey key = StoredKey.read(session, pair.privateKey());
            List<byte[]> chain = chains.of(key.publicKeyInfo());
            int certificates = new CertificateShelf(session).storeChain(key, chain);
            Map<String, Object> fields = new LinkedHashMap<>(key.fields());
            fields.put("certificates", certificates);
            fields.put("token", token.info().serial());
            String beside = certificates == 0 ? "" : " with " + Plural.of(certificates, "certificate");
            invocation
                    .output()
                    .statement(
                            List.of("Imported " + key.described() + beside + ".", aboutFile(found.besides(chain))),
                            fields);
        }
        return ExitCode.OK;
    }

    private static String aboutFile(List<String> rest) {
        return rest.isEmpty()
                ? "The file still contains the key: delete it and all its copies unless something else needs them."
                : "The file still contains the key, and what was not imported: " + String.join("; ", rest)
                        + ". `ferrohsm import` takes whole files.";
    }

    private static Template.Builder half(String label, byte[] id) {
        return Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_ID, id);
    }
}
