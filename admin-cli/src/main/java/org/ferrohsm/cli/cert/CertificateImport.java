// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/** Stores the certificates of a file. Everything is checked before the first is stored, and a second run stores only what is missing. */
final class CertificateImport {
    private static final String STORED = "Stored ";
    private static final String PRESENT = "The token already has ";

    private record Step(NamedChange change, String what) {}

    private final Invocation invocation;
    private final Hsm hsm;
    private final Session session;
    private final KeyChanges changes;
    private final CertificateBundle bundle;
    private final List<CertificatePlace> additions = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<String> statements = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private int stored;
    private boolean hasChanged;

    CertificateImport(Invocation invocation, Hsm hsm, Session session, CertificateBundle bundle) {
        this.invocation = invocation;
        this.hsm = hsm;
        this.session = session;
        this.changes = new KeyChanges(invocation, hsm, session);
        this.bundle = bundle;
    }

    /** Decides what becomes of each certificate. {@code label} names those that have no key here and issued no other. */
    void plan(@Nullable String label) {
        boolean namesKey = label != null && !read(label).versions().isEmpty();
        Map<Object, CertificatePlace> places = new LinkedHashMap<>();
        for (X509Certificate certificate : bundle.certificates()) {
            String own = label == null || namesKey || bundle.isIssuer(certificate)
                    ? certificate.getSubjectX500Principal().getName()
                    : label;
            CertificatePlace place = CertificatePlace.find(hsm, session, certificate, label, own);
            places.merge(place.identity(), place, this::later);
        }
        if (namesKey && places.values().stream().noneMatch(place -> isOf(place, label))) {
            throw new CliException(
                    ExitCode.INVALID,
                    "--label names the key " + PlainText.quoted(String.valueOf(label))
                            + ", but no certificate in the file is for that key: check the file, or choose another label");
        }
        places.values().forEach(this::plan);
    }

    /** Returns a sentence for each certificate. */
    List<String> apply() {
        try {
            store();
            return statements;
        } catch (RuntimeException e) {
            if (hasChanged) {
                invocation.remark(
                        "Some of the certificates were stored before this failure. Run the command again to store the rest.");
            }
            throw e;
        }
    }

    /** A key's chain is stored in one transaction, so that a failure leaves no part of it. */
    private void store() {
        create(additions.stream()
                .filter(place -> steps.stream().noneMatch(step -> brings(step, place)))
                .toList());
        for (Step step : steps) {
            Plan done = apply(step);
            if (done.effects().isEmpty()) {
                statements.add(PRESENT + step.what());
            } else {
                statements.addAll(List.of(STORED + step.what(), KeyChanges.done(done)));
                hasChanged = true;
            }
        }
    }

    private Plan apply(Step step) {
        List<CertificatePlace> issuers =
                additions.stream().filter(place -> brings(step, place)).toList();
        if (!issuers.isEmpty()) {
            return hsm.admin().keys().importChain(session.handle(), step.change());
        }
        return changes.apply(step.change()).plan();
    }

    private static boolean brings(Step step, CertificatePlace issuer) {
        byte[] encoded = X509Text.encoded(issuer.certificate());
        return step.change().kind() == NamedChange.Kind.CERTIFY
                && step.change().chain().stream().anyMatch(each -> Arrays.equals(each, encoded));
    }

    private void create(List<CertificatePlace> places) {
        List<Template> templates =
                places.stream().map(CertificateImport::template).toList();
        for (int from = 0; from < templates.size(); from += KeyOperations.MAX_IMPORTED) {
            int to = Math.min(templates.size(), from + KeyOperations.MAX_IMPORTED);
            hsm.admin().keys().importObjects(session.handle(), templates.subList(from, to));
            hasChanged = true;
        }
    }

    /** How many certificates were new to their places. */
    int stored() {
        return stored;
    }

    /** A sentence for each certificate of the file that the token now has, and that is not valid at present. */
    List<String> warnings() {
        return warnings;
    }

    private void plan(CertificatePlace place) {
        X509Certificate certificate = place.certificate();
        String what = "the certificate of " + place.subject()
                + place.key().map(key -> " with " + key.key().described()).orElse("");
        boolean isPresent = place.present().contains(certificate);
        boolean replaces = !place.present().isEmpty() && (place.key().isPresent() || place.renews(read(place.label())));
        // A chain often carries an old issuer, which must not push out the authority's present certificate.
        if (!isPresent
                && replaces
                && bundle.isIssuer(certificate)
                && place.present().stream()
                        .anyMatch(old -> !certificate
                                .getNotBefore()
                                .toInstant()
                                .isAfter(old.getNotBefore().toInstant()))) {
            statements.add("Kept " + what + ", which is no older than the one in the file.");
            return;
        }
        X509Text.warningOnDates(certificate, Machine.clock().instant()).ifPresent(warnings::add);
        String rest = what + "." + others(place);
        stored += isPresent ? 0 : 1;
        if (place.key().isPresent()) {
            add(NamedChange.certify(place.key().get().target(), bundle.chain(certificate)), rest);
        } else if (isPresent) {
            statements.add(PRESENT + rest);
        } else if (replaces) {
            add(
                    NamedChange.storeCertificate(place.label(), X509Text.encoded(certificate))
                            .inPlaceOfCurrent(),
                    rest);
        } else {
            additions.add(place);
            statements.add(STORED + rest);
        }
    }

    private void add(NamedChange change, String what) {
        changes.plan(change);
        steps.add(new Step(change, what));
    }

    private CertificatePlace later(CertificatePlace one, CertificatePlace other) {
        boolean keepsFirst = !other.certificate()
                .getNotAfter()
                .toInstant()
                .isAfter(one.certificate().getNotAfter().toInstant());
        CertificatePlace skipped = keepsFirst ? other : one;
        statements.add("Skipped the certificate of " + skipped.subject() + " that ends at "
                + skipped.certificate().getNotAfter().toInstant()
                + ": the file has another for the same key that lasts at least as long.");
        return keepsFirst ? one : other;
    }

    private boolean isOf(CertificatePlace place, @Nullable String label) {
        return place.key().isPresent()
                && (place.label().equals(label) || read(place.label()).name().equals(label));
    }

    private NamedKey read(String label) {
        return hsm.admin().named().read(session.handle(), label);
    }

    private static String others(CertificatePlace place) {
        return place.otherKeys().isEmpty()
                ? ""
                : " The token also has that key as "
                        + place.otherKeys().stream().map(PlainText::quoted).collect(Collectors.joining(", "))
                        + "; --label chooses which one gets the certificate.";
    }

    private static Template template(CertificatePlace place) {
        try {
            return CertificateTemplate.of(place.certificate(), new byte[0], place.label());
        } catch (CertificateEncodingException e) {
            throw Fault.DATA_INVALID.because("the certificate cannot be encoded", e);
        }
    }
}
