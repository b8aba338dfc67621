// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Item;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.core.token.PrivateRows;

/** The credential for a KMIP certificate that a file lists. Each is an item of its own, so that adding one leaves the others valid. */
final class KmipCredential {
    /** Stands between the client and the fingerprint in the item's name. */
    private static final String SEPARATOR = "/sha256:";

    private KmipCredential() {}

    static boolean isNamed(String item) {
        return item.contains(SEPARATOR);
    }

    /** The client of any credential's item. */
    static String clientOf(String item) {
        return item.split(SEPARATOR, -1)[0];
    }

    /** The items among these that are a client's. */
    static List<String> ofClient(String client, Map<String, ?> items) {
        return items.keySet().stream()
                .filter(item -> clientOf(item).equals(client))
                .toList();
    }

    /** Whether a file names a certificate that is enrolled already, by its fingerprint. */
    static boolean isFingerprint(String reference) {
        return reference.matches("sha256:[0-9a-f]{64}");
    }

    /** Its end is not known until the file is compared with the token. */
    static void declareEnrolled(DeclaredToken token, String client, String fingerprint, SourceLine line) {
        token.all(Kind.CREDENTIAL).put(client + "/" + fingerprint, new Declared(Fields.NONE, line));
    }

    static void declare(DeclaredToken token, String client, String reference, byte[] file, SourceLine line) {
        try {
            X509Certificate certificate = KmipFile.leaf(PemBlock.certificates(file), reference);
            token.all(Kind.CREDENTIAL)
                    .put(
                            client + SEPARATOR + KmipFile.fingerprint(certificate),
                            new Declared(until(certificate.getNotAfter().toInstant()), line));
        } catch (CertificateException e) {
            throw Fault.ARGUMENTS_BAD.because(reference + " is not a certificate: " + e.getMessage(), e);
        }
    }

    /** When the certificate of a credential's item ends; empty for the other kinds. */
    static Optional<Instant> end(String item, Fields fields) {
        return isNamed(item) ? Optional.of(Instant.parse(fields.text("until"))) : Optional.empty();
    }

    private static Fields until(Instant end) {
        return Fields.NONE.with("for", "kmip").with("until", end.toString());
    }

    /** Its item's name, if a change has made it. One from {@code client kmip} has no file in the token. */
    static Optional<String> nameOf(Registry.Rows rows, String client, CredentialInfo credential) {
        return credential
                .kmipCertificate()
                .filter(any -> rows.get(row(client, credential.id())).isPresent())
                .map(fingerprint -> client + SEPARATOR + fingerprint);
    }

    static Fields fieldsOf(CredentialInfo credential) {
        return until(Instant.ofEpochMilli(credential.expires()))
                .with("account", credential.presenter().orElse(""))
                .with("id", credential.id());
    }

    /** The name under which the token keeps the file of any credential. With the id, a revoked secret never passes for a later one. */
    static String keptAs(String item, Fields held) {
        return isNamed(item) ? keptAs(clientOf(item), held.text("id")) : item;
    }

    private static String keptAs(String client, String id) {
        return client + "/" + id;
    }

    private static String row(String client, String id) {
        return KeptFile.rowOf(Kind.CREDENTIAL, keptAs(client, id));
    }

    static Consumer<Changes.Writer> store(Clients clients, Session officer, PrivateRows sealer, Item step) {
        Fields after = step.after().orElseThrow();
        String client = clientOf(step.name());
        String fingerprint = step.name().substring(client.length() + SEPARATOR.length());
        long end = Instant.parse(after.text("until")).toEpochMilli();
        Clients.Prepared made = clients.prepareForKmip(officer, client, fingerprint, end, after.text("account"));
        String text = KmipFile.text(made.credential().secret());
        KeptFile file = KeptFile.seal(sealer, KmipFile.name(fingerprint), after.text("account"), text);
        return writer -> {
            writer.put(
                    AuditAction.CLIENT_CHANGE, made.store().apply(writer.state().rows()));
            writer.put(row(client, made.credential().info().id()), file.encode());
        };
    }

    static void revoke(Changes.Writer writer, Item step) {
        String client = clientOf(step.name());
        step.before().map(before -> before.text("id")).ifPresent(id -> {
            Clients.revocation(writer.state().rows(), client, id)
                    .ifPresent(change -> writer.put(AuditAction.CLIENT_CHANGE, change));
            writer.put(row(client, id), null);
        });
    }
}
