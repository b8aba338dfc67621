// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.openpgp.OpenPgpNotes;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.OpenPgpKeyFile;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Outcome;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.service.KeyImport.Halves;
import org.jspecify.annotations.Nullable;

/** The import of an OpenPGP secret key: the key that signs with its certificate, and its primary key if that is wanted. */
final class OpenPgpImport {
    private record Part(String label, OpenPgpKey key, Halves halves) {}

    private final Invocation invocation;
    private final OpenPgpCertificate certificate;
    private final List<Part> parts = new ArrayList<>();
    private final List<String> rest;

    /** Decrypts all that is to be imported, so that a wrong passphrase changes nothing. */
    OpenPgpImport(
            Invocation invocation, OpenPgpKeyFile file, String label, @Nullable String primaryLabel, Template asked) {
        this.invocation = invocation;
        certificate = file.certificate();
        Instant now = Machine.clock().instant();
        OpenPgpKey signing = primaryLabel == null ? file.chosenKey(now) : file.signingKey(now);
        parts.add(new Part(label, signing, file.halves(signing, asked)));
        if (primaryLabel != null) {
            if (signing.equals(certificate.key()) || primaryLabel.equals(label) || asked.get(Cka.CKA_ID) != null) {
                throw new CliException(
                        ExitCode.USAGE,
                        "--primary needs a label of its own, and a signing subkey: if that has expired, choose it with --entry."
                                + " It does not go with --id");
            }
            parts.add(new Part(primaryLabel, certificate.key(), file.halves(certificate.key(), asked)));
        }
        rest = file.besides(parts.stream().map(Part::key).collect(Collectors.toSet()));
    }

    /** The subkey comes first: its certificate limits the primary key from the moment that it arrives. A repeat goes on where it stopped. */
    void store(Hsm hsm, Token token, Session session, Confirmation confirmation) {
        List<String> lines = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>();
        OpenPgpCertificate stored = certificate;
        for (Part part : parts) {
            Outcome outcome = new KeyChanges(invocation, hsm, session)
                    .add(
                            NamedChange.create(
                                    part.label, part.halves.privateKey(), Optional.of(part.halves.publicKey())),
                            confirmation);
            outcomes.add(outcome);
            Version version = outcome.version().orElseThrow();
            stored = certify(hsm, session, version);
            lines.add((outcome.plan().has(Action.ADD) ? "Imported " : "The token has ")
                    + (part.key.equals(certificate.key()) ? "the primary key " : "the subkey ")
                    + part.key.fingerprint() + " as " + PlainText.quoted(version.label()) + ".");
        }
        lines.add("Its OpenPGP certificate has the fingerprint " + stored.key().fingerprint() + ".");
        lines.addAll(OpenPgpNotes.of(stored, List.of(parts.get(0).key)));
        rest.forEach(each -> lines.add("Not imported: " + each + "."));
        lines.add(
                "The file and the keyring that it came from can still sign without the token: keep only what you need, offline.");
        Outcome first = outcomes.get(0);
        Map<String, Object> fields = new LinkedHashMap<>(
                StoredKey.read(session, first.version().orElseThrow().handle()).fields());
        fields.put("certificates", 1);
        fields.put("fingerprint", stored.key().fingerprint());
        fields.put("notImported", rest);
        fields.put("token", token.info().serial());
        invocation.output().statement(lines, KeyChanges.withEffects(first.plan(), fields));
    }

    private OpenPgpCertificate certify(Hsm hsm, Session session, Version version) {
        try {
            return OpenPgpCertificate.read(hsm.admin()
                    .named()
                    .certifyOpenPgp(session.handle(), version.id(), "", certificate.encoded(), true)
                    .getBytes(US_ASCII));
        } catch (HsmException | CliException e) {
            invocation.remark("The token has the key as " + PlainText.quoted(version.label())
                    + ", but not yet this certificate. The same command goes on from here.");
            throw e;
        }
    }
}
