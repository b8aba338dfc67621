// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import static org.ferrohsm.cli.setup.Questions.wrong;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.apply.ProjectKeys;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code project add}, which declare a further CI job as {@code setup} declares the first. */
public final class Project {
    @Option(
            names = "--ci",
            required = true,
            paramLabel = "JOB",
            description =
                    "what signs: github:OWNER/REPO or github:OWNER@ID/REPO@ID, gitlab:GROUP/PROJECT, or token for any other CI")
    String ci = "";

    @Option(
            names = {"--ci-owner", "--owner"},
            required = true,
            paramLabel = "NAME",
            description = "who controls that job, and so cannot approve its requests")
    String owner = "";

    @Mixin
    JwtOptions jwt = new JwtOptions();

    @Option(
            names = "--signs",
            paramLabel = "LIST",
            description =
                    "what will be signed, which decides on the key NAME, on the key NAME-openpgp, and on their types: "
                            + Product.NAMES + ", or " + Product.ANYTHING
                            + " (default: the key NAME, of the type rsa:3072)")
    @Nullable
    String signs;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description =
                    "the tag that selects the rules for the key NAME; NAME-openpgp gets TAG-openpgp (default: release)")
    @Nullable
    String tag;

    @Option(
            names = "--key",
            split = ",",
            paramLabel = "LABEL",
            description = "existing keys that it signs with, instead of new ones")
    List<String> existing = new ArrayList<>();

    /** The job's client and its new keys, as a token in a file for {@code apply}. */
    public ObjectNode declare(String name, HsmConfig config) {
        if (!existing.isEmpty() && (signs != null || tag != null)) {
            throw wrong("--signs and --tag are for new keys, so they do not go with --key");
        }
        CiJob job = job();
        String url = url(config);
        if (job.jwt().isPresent() && url.isEmpty()) {
            throw wrong("the job's JWTs are for the service's address, and serve.url is not set: set it");
        }
        ObjectNode token = JsonNodeFactory.instance.objectNode();
        for (boolean isOpenPgp : formats()) {
            Documents.addKey(
                    token,
                    named(name, isOpenPgp),
                    Product.keyType(products(), isOpenPgp),
                    named(Objects.requireNonNullElse(tag, "release"), isOpenPgp));
        }
        Documents.addClient(token, name, job, keys(name), url);
        return token;
    }

    /** What is left to do in the job's repository. */
    public List<String> advice(String name, HsmConfig config) {
        List<String> lines = new ArrayList<>();
        for (boolean isOpenPgp : formats()) {
            String key = named(name, isOpenPgp);
            lines.add(
                    isOpenPgp
                            ? "The key " + key
                                    + " needs a certificate, on which its approvers vote: `ferrohsm key export " + key
                                    + " --format openpgp --user-id 'NAME <ADDRESS>' --out " + name + ".asc --wait`."
                            : "Commit the output of `ferrohsm key export " + key + "` to the job's repository as " + key
                                    + ".pem.");
        }
        if (!keys(name).get(0).endsWith(ProjectKeys.OPENPGP)) {
            lines.add("The job signs with this step:");
            String url = url(config);
            job().step(url.isEmpty() ? "URL" : url, keys(name).get(0), "the job's API token")
                    .lines()
                    .filter(line -> formats().contains(true) || !line.contains("For OpenPGP"))
                    .map("    "::concat)
                    .forEach(lines::add);
        }
        return lines;
    }

    private static String url(HsmConfig config) {
        String url = config.value(ConfigKey.SERVE_URL);
        return url.isEmpty() ? "" : ServiceAddress.read(url).toString();
    }

    private CiJob job() {
        CiJob job = jwt.job(
                CiKind.read(ci, jwt.subject)
                        .orElseThrow(() -> wrong("a project needs a job: use github:, gitlab: or token")),
                owner);
        jwt.check(Optional.of(job));
        return job;
    }

    private Set<Product> products() {
        return signs == null ? Set.of() : Product.read(signs);
    }

    /** For each new key, whether it is for OpenPGP. */
    private List<Boolean> formats() {
        return Stream.of(false, true)
                .filter(isOpenPgp -> existing.isEmpty()
                        && (products().isEmpty() ? !isOpenPgp : Product.needsKey(products(), isOpenPgp)))
                .toList();
    }

    private List<String> keys(String name) {
        return existing.isEmpty()
                ? formats().stream().map(isOpenPgp -> named(name, isOpenPgp)).toList()
                : existing;
    }

    private static String named(String name, boolean isOpenPgp) {
        return isOpenPgp ? name + ProjectKeys.OPENPGP : name;
    }
}
