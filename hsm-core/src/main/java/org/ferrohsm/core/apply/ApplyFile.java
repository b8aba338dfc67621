// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.access.Names;
import org.ferrohsm.core.admin.ChangeOperations.Attachment;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.GovernanceFields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.people.PublicKeyFile;
import org.ferrohsm.core.governance.policy.Durations;
import org.ferrohsm.core.governance.policy.JsonFields;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.keyring.KeyKinds;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.core.token.TokenLabels;
import org.ferrohsm.platform.Accounts;

/** Reads the file of {@code ferrohsm apply}. What is not in docs/spec/apply.md is refused with its line. */
public final class ApplyFile {
    private static final String FORMAT_FIELD = "ferrohsm-apply";

    /** The format in which a file can refer to what the token has: a key of another type, a webhook's address, a certificate. */
    private static final long WITH_EXISTING = 2;

    private final Path path;
    private final String serviceUrl;
    private final Function<String, byte[]> sources;
    private long format;

    private ApplyFile(Path path, String serviceUrl, Function<String, byte[]> sources) {
        this.path = path;
        this.serviceUrl = serviceUrl.replaceFirst("/+$", "");
        this.sources = sources;
    }

    /**
     * The tokens in a file, in its order.
     *
     * @param path absolute; it is not opened
     * @param sources gives the content of {@code file:PATH} or {@code env:NAME}, or throws an HsmException
     * @throws HsmException ARGUMENTS_BAD with the line and the cause
     */
    public static List<DeclaredToken> read(
            Path path, byte[] text, String serviceUrl, Function<String, byte[]> sources) {
        return new ApplyFile(path, serviceUrl, sources).tokens(text);
    }

    /** The same for a file that another process has sent. */
    static List<DeclaredToken> read(Declaration declaration) {
        if (!declaration.path().matches("/[^\\x00]*[^\\x00/]")) {
            throw Fault.ARGUMENTS_BAD.because("the file's path must be absolute");
        }
        return read(
                pathOf(declaration.path()),
                declaration.text(),
                declaration.serviceUrl(),
                reference -> declaration.attachments().stream()
                        .filter(attachment -> attachment.reference().equals(reference))
                        .map(Attachment::content)
                        .findFirst()
                        .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(reference + " was not sent with the file")));
    }

    private static Path pathOf(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw Fault.ARGUMENTS_BAD.because("\"" + text + "\" is not a valid path", e);
        }
    }

    private String name() {
        return String.valueOf(path.getFileName());
    }

    private List<DeclaredToken> tokens(byte[] text) {
        if (text.length > SmallText.MAX) {
            throw Fault.ARGUMENTS_BAD.because(name() + " is too long (over 1 MiB): check that it is the right file");
        }
        SmallText.decode(text, name());
        JsonFields document = JsonFields.parse(text, "file " + name());
        if (document.names().contains("ferrohsm-policy")) {
            throw document.wrong(
                    "ferrohsm-policy",
                    "this is a policy: use `ferrohsm policy apply`, or name it in the field \"policy\"");
        }
        document.allowOnly(FORMAT_FIELD, "$schema", "description", "tokens");
        format = document.number(FORMAT_FIELD);
        if (format < 1 || format > WITH_EXISTING) {
            throw document.wrong(FORMAT_FIELD, "\"" + FORMAT_FIELD + "\" must be 1 or " + WITH_EXISTING);
        }
        document.optionalText("$schema");
        document.optionalText("description");
        JsonFields tokens = document.object("tokens");
        if (tokens.names().isEmpty()) {
            throw document.wrong("tokens", "\"tokens\" is empty");
        }
        return tokens.names().stream()
                .map(label -> token(label, tokens.object(label), line(tokens, label)))
                .toList();
    }

    SourceLine line(JsonFields object, String field) {
        return new SourceLine(name(), object.line(field));
    }

    private DeclaredToken token(String label, JsonFields object, SourceLine line) {
        line.check(() -> TokenLabels.requireLabel(label));
        if (label.isEmpty()
                || !label.equals(label.strip())
                || !label.equals(Printable.line(label))
                || label.matches("(?i)slot:[0-9]+")) {
            throw line.wrong(
                    "a token's label cannot be empty, look like slot:N, have control characters, or begin or end with a space");
        }
        object.allowOnly("profile", "policy", "modules", "keys", "people", "clients", "issuers", "webhooks");
        Optional<String> profile = Optional.ofNullable(object.optionalText("profile"))
                .map(name ->
                        line(object, "profile").get(() -> Profile.named(name).toString()));
        DeclaredToken token = new DeclaredToken(label, profile, line, serviceUrl);
        String policy = object.optionalText("policy");
        if (policy != null) {
            token.all(Kind.POLICY).put("", policy(policy, line(object, "policy")));
        }
        modules(token, object.texts("modules"), line(object, "modules"));
        section(object, "keys", (name, fields, at) -> token.all(Kind.KEY).put(name, key(name, fields, at)));
        section(object, "people", (name, fields, at) -> person(token, name, fields, at));
        section(object, "clients", (name, fields, at) -> client(token, name, fields, at));
        section(object, "issuers", (name, fields, at) -> token.all(Kind.ISSUER).put(name, issuer(fields, at)));
        section(object, "webhooks", (name, fields, at) -> webhook(token, name, fields, at));
        SignInCredential.declare(token);
        return token;
    }

    private interface ItemReader {
        void read(String name, JsonFields fields, SourceLine line);
    }

    private void section(JsonFields token, String field, ItemReader reader) {
        JsonFields section = token.optionalObject(field);
        if (section != null) {
            section.names().forEach(name -> reader.read(name, section.object(name), line(section, name)));
        }
    }

    /** A path in the file as an absolute one. */
    String absolute(String reference) {
        return path.resolveSibling(pathOf(reference)).normalize().toString();
    }

    byte[] file(String reference) {
        return sources.apply("file:" + reference);
    }

    private Declared policy(String reference, SourceLine line) {
        byte[] text = line.get(() -> file(reference));
        line.check(() -> SmallText.decode(text, reference));
        try {
            PolicyReader.read(text);
        } catch (HsmException e) {
            throw line.wrong(reference + ": " + e.getMessage());
        }
        return new Declared(GovernanceFields.ofPolicy(text), line);
    }

    private void modules(DeclaredToken token, List<String> references, SourceLine line) {
        if (token.policy().isEmpty()) {
            if (!references.isEmpty()) {
                throw line.wrong("\"modules\" needs the \"policy\" that names them");
            }
            return;
        }
        PolicyDocument policy = PolicyReader.read(token.policy().get());
        for (String reference : references) {
            token.modules.add(
                    line.get(() -> ModuleCode.of(reference, file(reference)).requireIn(policy, reference)));
        }
        line.check(() -> ModuleCode.requireAll(
                policy,
                sha256 -> token.modules.stream()
                        .anyMatch(module -> module.sha256().equals(sha256)),
                "list its file in \"modules\""));
    }

    private Declared key(String label, JsonFields object, SourceLine line) {
        line.check(() -> KeyKinds.checkLabel(label));
        if (format < WITH_EXISTING) {
            object.allowOnly("type", "usage", "tags");
        }
        object.allowOnly("type", "existing-types", "usage", "tags");
        List<String> others = object.texts("existing-types");
        List<KeySpec> existing = line(object, "existing-types")
                .get(() -> others.stream().map(KeySpec::parse).toList());
        String type = object.text("type");
        List<String> words = object.texts("usage");
        KeySpec spec = line(object, "type").get(() -> KeySpec.parse(type));
        Set<KeyUsage> uses = line(object, "usage").get(() -> KeyUsage.parseAll(words));
        line(object, "usage").check(() -> spec.type().usesFor(uses));
        List<String> usage = uses.stream().map(KeyUsage::toString).toList();
        List<String> tags = object.texts("tags");
        line(object, "tags").check(() -> tags.forEach(Names::requireName));
        return new Declared(
                Fields.NONE
                        .with("type", spec.toString())
                        .withSet("existing-types", existing)
                        .withSet("usage", usage)
                        .withSet("tags", tags),
                tags.isEmpty() ? line : line(object, "tags"));
    }

    private void person(DeclaredToken token, String name, JsonFields object, SourceLine line) {
        line.check(() -> Names.requireName(name));
        object.allowOnly("groups", "allow", "accounts", "keys");
        List<String> groups = object.texts("groups");
        List<String> allow = object.texts("allow");
        line.check(() -> People.requireRoles(groups, allow));
        List<String> accounts = object.texts("accounts");
        if (!accounts.stream().allMatch(JobOrigin.ACCOUNT.asMatchPredicate().or(Accounts::isAccount))) {
            throw object.wrong(
                    "accounts",
                    "an account must look like uid:1000; `id -u USER` prints the number. On Windows it is sid:S-1-5-..., from `whoami /user`."
                            + " At a forge it is github:NAME or gitlab:NAME, in lower case");
        }
        Fields roles = Fields.NONE
                .with("person", name)
                .withSet("groups", groups)
                .withSet("allow", allow)
                .withSet("accounts", accounts);
        token.people.put(name, new Declared(roles, line));
        JsonFields keys = object.optionalObject("keys");
        for (String keyName : keys == null ? List.<String>of() : keys.names()) {
            SourceLine at = line(Objects.requireNonNull(keys), keyName);
            at.check(() -> Names.requireName(keyName));
            String key = HexFormat.of().formatHex(publicKey(keys.text(keyName), at));
            if (token.all(Kind.APPROVER).put(keyName, new Declared(roles.with("key", key), at)) != null) {
                throw at.wrong("another person has a key named " + keyName);
            }
        }
    }

    private byte[] publicKey(String reference, SourceLine line) {
        String text = line.get(() -> SmallText.ascii(file(reference)));
        if (text.contains("PRIVATE KEY-----")) {
            throw line.wrong(
                    reference + " has a private key, which its owner must keep: use the file that ends in .pub");
        }
        try {
            return PublicKeyFile.read(text);
        } catch (HsmException e) {
            throw line.wrong(reference + ": " + e.getMessage());
        }
    }

    private void client(DeclaredToken token, String name, JsonFields object, SourceLine line) {
        object.allowOnly("owners", "allow", "keys", "issuers", "subjects", "jwt", "kmip");
        Fields fields = Fields.NONE;
        for (String list : List.of("owners", "allow", "keys", "issuers", "subjects")) {
            fields = fields.withSet(list, object.texts(list));
        }
        Fields read = fields;
        Client client = line(object, "allow").get(() -> ItemFields.client(name, read));
        line.check(() -> Clients.check(client));
        line.check(() -> Clients.requireNoReleaseConflict(client));
        client.kmipConflict().ifPresent(why -> {
            throw line.wrong(why);
        });
        if (client.keys().isEmpty() && client.rights().stream().anyMatch(ItemFields::isAboutKeys)) {
            throw line.wrong("say which keys these rights are for: \"keys\": [\"LABEL\"], or [\"*\"] for all");
        }
        token.all(Kind.CLIENT).put(name, new Declared(fields, line));
        for (String reference : object.texts("kmip")) {
            SourceLine at = line(object, "kmip");
            if (!client.rights().contains(Right.KMIP)) {
                throw at.wrong("a client with certificates for KMIP needs the right \"kmip\"");
            }
            if (format >= WITH_EXISTING && KmipCredential.isFingerprint(reference)) {
                KmipCredential.declareEnrolled(token, name, reference, at);
            } else {
                at.check(() -> KmipCredential.declare(token, name, reference, file(reference), at));
            }
        }
        JsonFields jwt = object.optionalObject("jwt");
        if (jwt != null) {
            token.all(Kind.CREDENTIAL)
                    .put(name, new Declared(new IdentityReader(this, jwt).read(serviceUrl), line(object, "jwt")));
        }
    }

    private Declared issuer(JsonFields object, SourceLine line) {
        object.allowOnly("audiences", "url", "algorithm", "max-lifetime", "rotate-after", "cache-for");
        Fields fields = Fields.NONE.with("audiences", object.texts("audiences"));
        for (String field : List.of("url", "algorithm")) {
            String text = object.optionalText(field);
            fields = text == null ? fields : fields.with(field, List.of(text));
        }
        for (String field : List.of("max-lifetime", "rotate-after", "cache-for")) {
            String text = object.optionalText(field);
            if (text != null) {
                Duration duration = Durations.parse(text)
                        .orElseThrow(() ->
                                object.wrong(field, "\"" + text + "\" is not a duration such as 90s, 5m, 12h or 30d"));
                fields = fields.with(field, Durations.text(duration));
            }
        }
        return new Declared(fields, line);
    }

    private void webhook(DeclaredToken token, String name, JsonFields object, SourceLine line) {
        object.allowOnly("format", "url");
        String form = object.text("format");
        if (format >= WITH_EXISTING && !object.names().contains("url")) {
            token.all(Kind.WEBHOOK).put(name, new Declared(Fields.NONE.with("format", form), line));
            return;
        }
        String source = object.text("url");
        if (!source.matches("(file|env):.+")) {
            throw object.wrong("url", "a webhook's address is a secret, so \"url\" must be file:PATH or env:NAME");
        }
        String url = line(object, "url")
                .get(() -> SmallText.clean(sources.apply(source), source).strip());
        token.webhookUrls.put(name, url);
        token.all(Kind.WEBHOOK)
                .put(name, new Declared(line.get(() -> ItemFields.of(WebhookFile.describe(name, form, url))), line));
    }
}
