// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.policy.LifecycleRule;
import org.ferrohsm.core.governance.policy.LifecycleRule.Term;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.lifecycle.KeyAge;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.object.VersionSettings;

/** The inventory of keys. Public keys are listed, and private and secret ones are also judged. */
final class KeyEvidence {
    /** The longest periods that NIST SP 800-57 part 1 suggests in table 1. */
    private static final Duration FOR_SIGNING = Duration.ofDays(1096);

    private static final Duration FOR_DERIVING = Duration.ofDays(366);
    private static final Duration FOR_OTHERS = Duration.ofDays(731);

    private static final long[] ATTRIBUTES = {
        Cka.CKA_CLASS,
        Cka.CKA_KEY_TYPE,
        Cka.CKA_LABEL,
        Cka.CKA_ID,
        Cka.CKA_UNIQUE_ID,
        Cka.CKA_SENSITIVE,
        Cka.CKA_ALWAYS_SENSITIVE,
        Cka.CKA_EXTRACTABLE,
        Cka.CKA_LOCAL,
        Cka.CKA_SIGN,
        Cka.CKA_VERIFY,
        Cka.CKA_DECRYPT,
        Cka.CKA_ENCRYPT,
        Cka.CKA_UNWRAP,
        Cka.CKA_WRAP,
        Cka.CKA_DERIVE,
        Cka.CKA_DECAPSULATE,
        Cka.CKA_ENCAPSULATE,
        Cka.CKA_PARAMETER_SET,
        Cka.CKA_MODULUS,
        Cka.CKA_PRIME,
        Cka.CKA_EC_PARAMS,
        Cka.CKA_VALUE_LEN,
        Cka.CKA_HSS_LEVELS,
        Cka.CKA_START_DATE,
        VersionId.FAMILY,
        VersionSettings.ROTATE_AFTER,
        PolicyTags.ATTRIBUTE,
        KeyState.ATTRIBUTE,
        KmipKey.CLIENT,
        KmipKey.HELD,
        KmipKey.LAST_FETCH
    };

    private final Scope scope;
    private final Assessment assessment;
    private final UseEvidence uses;
    private long secrets;
    private long knownElsewhere;
    private long held;
    private long current;
    private long active;

    KeyEvidence(Scope scope, UseEvidence uses) {
        this.scope = scope;
        this.assessment = scope.assessment();
        this.uses = uses;
    }

    void collect(OpenToken token, Optional<PolicyDocument> policy, String profile) {
        boolean isCompat = profile.equals(Profile.COMPAT.toString());
        Consumer<Template> reader = key -> add(token, policy, isCompat, StoredKey.of(key));
        for (long keyClass : new long[] {Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY, Cko.CKO_PUBLIC_KEY}) {
            Template all = Template.builder()
                    .put(Cka.CKA_CLASS, keyClass)
                    .put(Cka.CKA_TOKEN, true)
                    .build();
            token.forEach(all, ATTRIBUTES, reader);
            token.forEachHidden(all, ATTRIBUTES, reader);
        }
    }

    private void add(OpenToken token, Optional<PolicyDocument> policy, boolean isCompat, StoredKey stored) {
        AttributeSet key = asSet(stored.attributes());
        Algorithm algorithm = Algorithm.of(key);
        uses.identify(stored.uuid(), algorithm);
        LifecycleRule rule = LifecycleRule.of(policy, key);
        boolean isPublic = stored.keyClass() == Cko.CKO_PUBLIC_KEY;
        boolean isActive = !isPublic && stored.state().equals(KeyState.ACTIVE.toString());
        // A key from outside is at least as old as its copy here, and no date that a user sets makes a key younger.
        Optional<Instant> arrived = Identities.created(stored.uuid()).map(Instant::ofEpochMilli);
        Optional<Instant> created = KeyAge.created(stored.uuid(), key, policy.isPresent())
                .map(Instant::ofEpochMilli)
                .map(time -> arrived.filter(time::isAfter).orElse(time));
        // As for the job that rotates keys, an older version has no period, even if it is still active.
        Optional<Duration> period =
                isActive && !key.contains(VersionId.FAMILY) ? Optional.of(period(key, rule)) : Optional.empty();
        Row row = scope.add(
                Sheet.KEYS,
                token.name(),
                stored.label(),
                stored.className(),
                algorithm.name(),
                algorithm.strength(),
                stored.usage(),
                key.flag(Cka.CKA_LOCAL) ? "generated" : "imported or derived",
                stored.state(),
                created,
                created.map(this::days),
                period.map(Duration::toDays),
                PolicyTags.of(key),
                retention(rule),
                rule.hold(),
                isPublic ? "" : protection(key, isCompat),
                stored.uniqueId());

        if (KmipKey.isHeld(key)) {
            held++;
            scope.add(
                    Sheet.HELD_KEYS,
                    token.name(),
                    stored.label(),
                    KmipKey.client(key),
                    stored.state(),
                    stored.lastFetch().map(KmipKey.Fetch::time),
                    stored.lastFetch().map(KmipKey.Fetch::credential),
                    stored.uniqueId());
        }
        String which = token.describe("key", stored.label());
        if (!isPublic) {
            judgeProtection(key, isCompat, which, row);
        }
        if (isActive) {
            judge(algorithm, which, row);
        }
        period.ifPresent(most -> {
            if (!failsPeriod(created.or(() -> arrived), most, which, row)
                    && created.filter(time -> !scope.isFuture(time)).isEmpty()) {
                assessment.unseen(row, which + " is of unknown age.", Check.CRYPTO_PERIODS);
            }
        });
    }

    private static String protection(AttributeSet key, boolean isCompat) {
        if (KmipKey.isHeld(key)) {
            return "held for a client";
        }
        if (isCompat || !key.flag(Cka.CKA_SENSITIVE)) {
            return key.flag(Cka.CKA_EXTRACTABLE) ? "readable" : "not guaranteed";
        }
        return key.flag(Cka.CKA_EXTRACTABLE) ? "can be wrapped" : "stays inside";
    }

    /** The profiles promise nothing for other keys (docs/reference/profiles.md). */
    private void judgeProtection(AttributeSet key, boolean isCompat, String which, Row row) {
        secrets++;
        knownElsewhere += key.flag(Cka.CKA_LOCAL) && key.flag(Cka.CKA_ALWAYS_SENSITIVE) ? 0 : 1;
        if (!key.flag(Cka.CKA_SENSITIVE)) {
            assessment.fail(
                    Check.PROTECTED_KEYS,
                    row,
                    which
                            + (key.flag(Cka.CKA_EXTRACTABLE)
                                    ? " is extractable and not sensitive."
                                    : " is not sensitive."));
        } else if (isCompat) {
            assessment.fail(
                    Check.PROTECTED_KEYS,
                    row,
                    which + " is in a compat token, which protects no key from a program with the PIN.");
        }
    }

    void collectIssuers(OpenToken token, List<IssuerInfo> issuers) {
        for (IssuerInfo issuer : issuers) {
            for (IssuerOperations.PublishedKey key : issuer.keys()) {
                if (key.state() == IssuerOperations.KeyState.ACTIVE) {
                    String label = "issuer:" + issuer.settings().name();
                    Algorithm algorithm = Algorithm.ofIssuer(issuer.settings().algorithm(), key.publicKey());
                    uses.identifyIssuer(token.id(), label, algorithm);
                    Instant since = Instant.ofEpochMilli(key.since());
                    Row row = scope.add(
                            Sheet.KEYS,
                            token.name(),
                            label,
                            "private",
                            algorithm.name(),
                            algorithm.strength(),
                            "sign",
                            "generated",
                            KeyState.ACTIVE,
                            since,
                            days(since),
                            FOR_SIGNING.toDays(),
                            "",
                            "",
                            "",
                            "stays inside",
                            key.kid());
                    secrets++;
                    judge(algorithm, token.describe("key", label), row);
                    failsPeriod(Optional.of(since), FOR_SIGNING, token.describe("key", label), row);
                }
            }
        }
    }

    private boolean failsPeriod(Optional<Instant> created, Duration period, String which, Row row) {
        current++;
        boolean overdue =
                created.filter(time -> time.plus(period).isBefore(scope.now())).isPresent();
        if (overdue) {
            assessment.fail(
                    Check.CRYPTO_PERIODS,
                    row,
                    which + " is overdue: it is " + Words.count(days(created.orElseThrow()), "day")
                            + " old, and its crypto period is " + span(period) + ".");
        }
        return overdue;
    }

    private void judge(Algorithm algorithm, String which, Row row) {
        active++;
        String text = which + " is " + algorithm.name();
        if (algorithm.strength().isEmpty()) {
            assessment.unseen(row, text + ", whose strength is not known.", Check.STRENGTH_112, Check.STRENGTH_128);
        }
        algorithm.strength().ifPresent(bits -> {
            if (bits < 112) {
                assessment.fail(Check.STRENGTH_112, row, text + ", with at most " + bits + " bits of strength.");
            }
            if (bits < 128) {
                assessment.fail(Check.STRENGTH_128, row, text + ", with at most " + bits + " bits of strength.");
            }
        });
        if (!algorithm.inCnsa()) {
            assessment.fail(Check.CNSA_KEYS, row, text + ".");
        }
    }

    /** The standard's, unless the operator has set a shorter one. */
    private static Duration period(AttributeSet key, LifecycleRule rule) {
        Optional<Duration> automatic = Optional.of(VersionSettings.rotateAfter(key))
                .filter(seconds -> seconds > 0)
                .map(Duration::ofSeconds);
        boolean onlySigns = key.number(Cka.CKA_CLASS, -1) == Cko.CKO_PRIVATE_KEY
                && Stream.of(Cka.CKA_DECRYPT, Cka.CKA_UNWRAP, Cka.CKA_DERIVE, Cka.CKA_DECAPSULATE)
                        .noneMatch(key::flag);
        boolean isMaster = key.number(Cka.CKA_CLASS, -1) == Cko.CKO_SECRET_KEY && key.flag(Cka.CKA_DERIVE);
        Duration standard = onlySigns ? FOR_SIGNING : isMaster ? FOR_DERIVING : FOR_OTHERS;
        return Stream.concat(rule.term(Term.ROTATE_AFTER).stream(), automatic.stream())
                .filter(own -> own.compareTo(standard) < 0)
                .min(Duration::compareTo)
                .orElse(standard);
    }

    private static List<String> retention(LifecycleRule rule) {
        return Arrays.stream(Term.values())
                .filter(term -> term != Term.ROTATE_AFTER)
                .flatMap(term -> rule.term(term).map(duration -> term + " " + span(duration)).stream())
                .toList();
    }

    private static String span(Duration duration) {
        return duration.toDays() > 0
                ? Words.count(duration.toDays(), "day")
                : Words.count(duration.toSeconds(), "second");
    }

    private long days(Instant since) {
        return Duration.between(since, scope.now()).toDays();
    }

    private static AttributeSet asSet(Template attributes) {
        AttributeSet.Builder set = AttributeSet.builder();
        attributes.types().forEach(type -> set.put(type, Objects.requireNonNull(attributes.get(type))));
        return set.build();
    }

    void conclude() {
        assessment.conclude(
                Check.PROTECTED_KEYS,
                secrets,
                "stored key",
                knownElsewhere == 0
                        ? ""
                        : "The value of " + Words.count(knownElsewhere, "key")
                                + " can be known elsewhere: imported, derived or once readable."
                                + (held == 0
                                        ? ""
                                        : " That includes " + Words.count(held, "key")
                                                + " held for KMIP clients, which can fetch them."));
        assessment.conclude(Check.CRYPTO_PERIODS, current, "active key", "");
        for (Check check : List.of(Check.STRENGTH_112, Check.STRENGTH_128, Check.CNSA_KEYS)) {
            assessment.conclude(check, active, "active key", "");
        }
    }
}
