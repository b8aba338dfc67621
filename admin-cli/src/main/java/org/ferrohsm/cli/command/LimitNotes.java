// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.time.Clock;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.profile.ImportLimits;
import org.ferrohsm.core.profile.ImportLimits.Limit;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.Families;

/** Says what an imported key can no longer do, and what mends it. */
public final class LimitNotes {
    private static final String COMPAT = "import it into a token with the profile compat";

    private final ImportLimits limits;
    private final ImportLimits compat;
    private final String token;

    /** {@code token} is what {@code --token} would take. */
    public LimitNotes(String profile, String token, Clock clock) {
        MechanismTable mechanisms = Families.table(new Engines());
        this.limits = new ImportLimits(Profile.named(profile), mechanisms, clock);
        this.compat = new ImportLimits(Profile.COMPAT, mechanisms, clock);
        this.token = token;
    }

    /** The attributes of a stored key that have to be read. */
    public static LongStream types() {
        return LongStream.of(
                Cka.CKA_CLASS,
                Cka.CKA_KEY_TYPE,
                Cka.CKA_LABEL,
                Cka.CKA_ID,
                Cka.CKA_START_DATE,
                Cka.CKA_END_DATE,
                Cka.CKA_SIGN,
                Cka.CKA_VERIFY,
                Cka.CKA_ENCRYPT,
                Cka.CKA_DECRYPT,
                Cka.CKA_WRAP,
                Cka.CKA_UNWRAP,
                Cka.CKA_DERIVE,
                Cka.CKA_SENSITIVE,
                Cka.CKA_EXTRACTABLE,
                Cka.CKA_ALLOWED_MECHANISMS);
    }

    /** Whether the users of this private key could read what is wrapped for it. */
    public static boolean opens(Template privateKey) {
        return Stream.of(Cka.CKA_DECRYPT, Cka.CKA_DERIVE, Cka.CKA_EXTRACTABLE).anyMatch(attributes(privateKey)::flag);
    }

    /** {@code hasOpenHalf} is for a public key whose private key {@link #opens}. */
    public List<String> of(Template stored, boolean hasOpenHalf) {
        AttributeSet key = attributes(stored);
        return limits.of(key, hasOpenHalf).stream()
                .map(limit -> note(limit, key))
                .toList();
    }

    private String note(Limit limit, AttributeSet key) {
        boolean isSecret = key.number(Cka.CKA_CLASS, -1) == Cko.CKO_SECRET_KEY;
        return switch (limit) {
            case NEEDS_TRUST ->
                "it wraps sensitive keys only once the SO has run " + trust(key)
                        + (isSecret
                                ? ". First unwrap what it has wrapped with CBC or ECB, which a trusted key refuses"
                                : "");
            case CANNOT_BE_TRUSTED ->
                "it cannot wrap sensitive keys, and the SO cannot trust it, because "
                        + (isSecret ? "it is not sensitive" : "its private key can decrypt, derive or be extracted")
                        + ": generate a new wrapping key, or " + COMPAT;
            case ONE_PURPOSE ->
                "its first use decides for good whether it encrypts and signs, wraps and unwraps, or derives."
                        + " If programs need more than one of these, " + COMPAT;
            case CANNOT_BE_WRAPPED -> "it is a wrapping key, so it cannot be wrapped itself. If it must be, " + COMPAT;
            case WRAPPED_WITH_TEMPLATE ->
                "it can be wrapped only with a key whose unwrap template has its CKA_DERIVE and"
                        + " CKA_ALLOWED_MECHANISMS: see `ferrohsm key template --help`";
            case NOT_YET_VALID -> "it cannot be used before its CKA_START_DATE. If it must be, " + COMPAT;
            case NO_LONGER_VALID ->
                "its CKA_END_DATE has passed, so it only verifies, decrypts and unwraps. If it must do more, " + COMPAT;
            case NO_MECHANISM ->
                "it cannot be used, because the token's profile has none of its mechanisms"
                        + (compat.of(key, false).contains(Limit.NO_MECHANISM) ? "" : ": " + COMPAT);
            case FEWER_MECHANISMS ->
                "the token lacks these of its allowed mechanisms: "
                        + Arrays.stream(ImportLimits.allowed(key))
                                .filter(type -> !limits.serves(type))
                                .mapToObj(Ckm::name)
                                .collect(Collectors.joining(", "))
                        + ". Have programs use its others"
                        + (Arrays.stream(ImportLimits.allowed(key)).allMatch(compat::serves) ? ", or " + COMPAT : "");
            case NO_PKCS1_DECRYPTION ->
                "it does not decrypt PKCS#1 v1.5 in a strict token: use OAEP, or the profile default";
            case NO_OWN_IVS ->
                "in a strict token, programs cannot choose its IVs for GCM or CCM: leave them to the token, or use the profile default";
        };
    }

    private ShellCommand trust(AttributeSet key) {
        AttributeValue label = key.get(Cka.CKA_LABEL);
        ShellCommand trust = ShellCommand.of("ferrohsm key trust")
                .option("--token", token)
                .option("--label", label == null ? "" : label.asText());
        byte[] id = key.bytes(Cka.CKA_ID);
        return id.length == 0 ? trust : trust.option("--id", HexFormat.of().formatHex(id));
    }

    private static AttributeSet attributes(Template stored) {
        AttributeSet.Builder key = AttributeSet.builder();
        types().forEach(type -> Stream.ofNullable(stored.get(type)).forEach(value -> key.put(type, value)));
        return key.build();
    }
}
