// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.PublicSubkeyPacket;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.SignatureSubpacket;
import org.bouncycastle.bcpg.SignatureSubpacketTags;
import org.bouncycastle.bcpg.UserIDPacket;
import org.bouncycastle.bcpg.sig.EmbeddedSignature;
import org.bouncycastle.bcpg.sig.KeyExpirationTime;
import org.bouncycastle.bcpg.sig.KeyFlags;
import org.bouncycastle.bcpg.sig.PreferredAlgorithms;
import org.bouncycastle.bcpg.sig.RevocationReason;
import org.bouncycastle.bcpg.sig.RevocationReasonTags;
import org.bouncycastle.openpgp.PGPSignature;
import org.ferrohsm.core.admin.OpenPgpChange.Cause;
import org.ferrohsm.core.fault.Fault;

/**
 * Signatures that are to be added to a certificate. None is ever taken away: verifiers merge certificates, and Sequoia judges a
 * release by the self-signatures of its day. The signatures are planned first, so that they can be approved before one is made.
 */
public final class Amendment {
    /** Room that only the revocation of a key may take. */
    private static final int RESERVE = 20;

    /** Gives a key's signature of a digest, as PKCS#11 returns it. */
    public interface Signer {
        byte[] sign(OpenPgpKey key, byte[] digest);
    }

    /** One signature. A binding has the subkey's {@code back} signature, or gets a new one if {@code signsBack}. */
    private record Step(
            Component on,
            int type,
            Instant time,
            List<SignatureSubpacket> statements,
            Optional<SelfSignature> back,
            boolean signsBack) {}

    private final OpenPgpCertificate before;
    private final OpenPgpKey issuer;
    private final Instant now;
    private final List<Step> steps = new ArrayList<>();

    /** Signatures by the certificate's own primary key. */
    public Amendment(OpenPgpCertificate before, Instant now) {
        this(before, before.key(), now);
    }

    private Amendment(OpenPgpCertificate before, OpenPgpKey issuer, Instant now) {
        this.before = before;
        this.issuer = issuer;
        this.now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /** The first certificate of a key, which certifies and signs, and never expires. */
    public static Amendment first(OpenPgpKey key, String userId, Instant now) {
        return new Amendment(new OpenPgpCertificate(List.of(Component.of(key.packet()))), now).addUserId(userId);
    }

    /** Certifications of those user IDs of another certificate that {@code issuer} has not certified yet. */
    public static Amendment certifying(OpenPgpCertificate other, OpenPgpKey issuer, Instant now) {
        Amendment amendment = new Amendment(other, issuer, now);
        other.users()
                .filter(user -> !user.isRevoked() && user.foreign().stream().noneMatch(issuer::isIssuerOf))
                .forEach(user -> amendment.add(user, PGPSignature.DEFAULT_CERTIFICATION, List.of()));
        return amendment;
    }

    /** It gets the flags, the preferences and the expiry that the key has. */
    public Amendment addUserId(String userId) {
        return addUserId(userId, before.expires());
    }

    public Amendment addUserId(String userId, Optional<Instant> expires) {
        List<SignatureSubpacket> statements = before.userBindings()
                .max(Comparator.comparing(SelfSignature::time))
                .map(SelfSignature::statements)
                .orElseGet(() -> List.of(
                        new KeyFlags(false, KeyFlags.CERTIFY_OTHER | KeyFlags.SIGN_DATA),
                        new PreferredAlgorithms(SignatureSubpacketTags.PREFERRED_HASH_ALGS, false, new int[] {
                            Sha2.SHA512.tag(), Sha2.SHA384.tag(), Sha2.SHA256.tag()
                        })));
        return add(
                user(userId),
                PGPSignature.POSITIVE_CERTIFICATION,
                until(expires, issuer, without(SignatureSubpacketTags.PRIMARY_USER_ID, statements)));
    }

    public Amendment revokeUserId(String userId) {
        return add(
                user(userId),
                PGPSignature.CERTIFICATION_REVOCATION,
                List.of(new RevocationReason(false, RevocationReasonTags.USER_NO_LONGER_VALID, "")));
    }

    /** Signs again these user IDs, the photos, and the primary key if it has been, unless they have that expiry and a strong hash. */
    public Amendment renew(Predicate<String> userIds, Optional<Instant> expires) {
        Stream.of(
                        Stream.of(before.component(issuer)),
                        before.photos().filter(photo -> !photo.isRevoked()),
                        before.users().filter(user -> !user.isRevoked() && userIds.test(user.userId())))
                .flatMap(Function.identity())
                .forEach(each -> renew(each, issuer, expires, false));
        return this;
    }

    /** The same for a subkey. If it {@code isAtHand}, it can replace a weak signature of its own too. */
    public Amendment renewSubkey(OpenPgpKey subkey, Optional<Instant> expires, boolean isAtHand) {
        renew(before.component(subkey), subkey, expires, isAtHand);
        return this;
    }

    private void renew(Component component, OpenPgpKey key, Optional<Instant> expires, boolean isAtHand) {
        component
                .binding()
                .filter(old -> !old.expiryOf(key).equals(expires) || canMend(old, isAtHand))
                .ifPresent(old ->
                        repeat(component, old, next(component), until(expires, key, old.statements()), isAtHand));
    }

    /**
     * Repeats each weak self-signature with a strong hash, dated a second after it. A signature of today would not do: Sequoia would
     * go on refusing the releases from before it.
     */
    public Amendment strengthen(Predicate<OpenPgpKey> atHand) {
        for (Component component : before.components()) {
            boolean isAtHand = component.isKey() && atHand.test(component.key());
            for (SelfSignature old : component.own()) {
                Instant time = old.time().plusSeconds(1);
                if (!old.isRevocation()
                        && canMend(old, isAtHand)
                        && times(component).noneMatch(time::equals)
                        && component.own().stream()
                                .noneMatch(other ->
                                        other.isRevocation() && other.time().equals(old.time()))) {
                    repeat(component, old, time, old.statements(), isAtHand);
                }
            }
        }
        return this;
    }

    private static boolean canMend(SelfSignature old, boolean isAtHand) {
        return old.hasWeakHash() || (isAtHand && old.isWeak());
    }

    private void repeat(
            Component on, SelfSignature old, Instant time, List<SignatureSubpacket> statements, boolean isAtHand) {
        Optional<SelfSignature> back = old.backSignature();
        boolean signsBack = isAtHand && back.filter(SelfSignature::isWeak).isPresent();
        steps.add(new Step(on, old.type(), time, statements, back, signsBack));
    }

    /** A subkey for signing. It signs its binding too. */
    public Amendment addSubkey(OpenPgpKey subkey, Optional<Instant> expires) {
        PublicKeyPacket key = subkey.packet();
        Component component =
                Component.of(new PublicSubkeyPacket(key.getVersion(), key.getAlgorithm(), key.getTime(), key.getKey()));
        steps.add(new Step(
                component,
                PGPSignature.SUBKEY_BINDING,
                next(component),
                until(expires, subkey, List.of(new KeyFlags(false, KeyFlags.SIGN_DATA))),
                Optional.empty(),
                true));
        return this;
    }

    /** Revokes the primary key or a subkey, unless it has been for that cause, or as compromised. */
    public Amendment revoke(OpenPgpKey key, Cause cause) {
        byte code = switch (cause) {
            case SUPERSEDED -> RevocationReasonTags.KEY_SUPERSEDED;
            case COMPROMISED -> RevocationReasonTags.KEY_COMPROMISED;
            case RETIRED -> RevocationReasonTags.KEY_RETIRED;
        };
        Component component = before.component(key);
        boolean isDone = component.own().stream()
                .filter(SelfSignature::isRevocation)
                .flatMap(each -> each.hashed(SignatureSubpacketTags.REVOCATION_REASON).stream())
                .anyMatch(reason ->
                        reason.length > 0 && (reason[0] == code || reason[0] == RevocationReasonTags.KEY_COMPROMISED));
        return isDone
                ? this
                : add(
                        component,
                        key.equals(issuer) ? PGPSignature.KEY_REVOCATION : PGPSignature.SUBKEY_REVOCATION,
                        List.of(new RevocationReason(false, code, "")));
    }

    /** How many signatures the primary key makes. */
    public int size() {
        return steps.size();
    }

    /** All that the signatures will say, except their times, which depend on when they are approved. */
    public byte[] summary() {
        StringBuilder text = new StringBuilder();
        for (Step step : steps) {
            text.append(step.type).append(' ').append(step.on.identity());
            step.statements.forEach(each ->
                    text.append(" " + each.getType() + "=" + HexFormat.of().formatHex(each.getData())));
            text.append('\n');
        }
        return text.toString().getBytes(US_ASCII);
    }

    /** The subkeys that sign too. */
    public List<OpenPgpKey> signingSubkeys() {
        return steps.stream()
                .filter(Step::signsBack)
                .map(step -> step.on.key())
                .distinct()
                .toList();
    }

    /** Refuses to fill the certificate so far that its key could not be revoked any more. */
    public void requireRoom() {
        if (before.selfSignatures() + steps.size() > OpenPgpCertificate.MAX_SELF_SIGNATURES - RESERVE
                && steps.stream().anyMatch(step -> step.type != PGPSignature.KEY_REVOCATION)) {
            throw Fault.DATA_LEN_RANGE.because("the OpenPGP certificate has too many self-signatures: change keys");
        }
    }

    /** The certificate with the signatures. */
    public OpenPgpCertificate apply(Signer signer) {
        return before.with(steps.stream().map(step -> made(step, signer)).toList());
    }

    private Component made(Step step, Signer signer) {
        byte[] signed = CertificateReader.signed(before.key(), step.on);
        Optional<SignaturePacket> back = step.signsBack
                ? Optional.of(
                        sign(signer, step.on.key(), PGPSignature.PRIMARYKEY_BINDING, signed, step.time, List.of()))
                : step.back.map(SelfSignature::packet);
        List<SignatureSubpacket> statements = new ArrayList<>(step.statements);
        back.ifPresent(each -> statements.add(new EmbeddedSignature(false, false, Packets.body(each))));
        SignaturePacket signature = sign(signer, issuer, step.type, signed, step.time, statements);
        return issuer.equals(before.key())
                ? new Component(step.on.packet(), List.of(new SelfSignature(signature)), List.of())
                : new Component(step.on.packet(), List.of(), List.of(signature));
    }

    private static SignaturePacket sign(
            Signer signer, OpenPgpKey key, int type, byte[] signed, Instant time, List<SignatureSubpacket> more) {
        Sha2 hash = OpenPgpKey.shortestHash(key.type());
        UnsignedPacket packet = key.unsigned(type, HashState.of(hash, signed), hash, time, more);
        return packet.finished(signer.sign(key, packet.digest()));
    }

    private Amendment add(Component on, int type, List<SignatureSubpacket> statements) {
        steps.add(new Step(on, type, next(on), statements, Optional.empty(), false));
        return this;
    }

    private Component user(String userId) {
        return before.users()
                .filter(each -> each.userId().equals(userId))
                .findFirst()
                .orElseGet(() -> Component.of(new UserIDPacket(userId)));
    }

    /** Of two signatures from the same second, verifiers do not agree on which counts. */
    private Instant next(Component component) {
        Instant created =
                component.isKey() ? component.key().created() : before.key().created();
        return Stream.concat(Stream.of(now, created), times(component).map(time -> time.plusSeconds(1)))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Stream<Instant> times(Component component) {
        return Stream.concat(
                component.own().stream().map(SelfSignature::time),
                steps.stream()
                        .filter(step -> step.on.identity().equals(component.identity()))
                        .map(Step::time));
    }

    private static List<SignatureSubpacket> until(
            Optional<Instant> expires, OpenPgpKey key, List<SignatureSubpacket> statements) {
        List<SignatureSubpacket> all = without(SignatureSubpacketTags.KEY_EXPIRE_TIME, statements);
        expires.map(end -> Duration.between(key.created(), end).toSeconds()).ifPresent(seconds -> {
            if (seconds <= 0) {
                throw Fault.ARGUMENTS_BAD.because("an OpenPGP key must expire after its creation");
            }
            all.add(new KeyExpirationTime(false, seconds));
        });
        return all;
    }

    private static List<SignatureSubpacket> without(int tag, List<SignatureSubpacket> statements) {
        List<SignatureSubpacket> rest = new ArrayList<>(statements);
        rest.removeIf(each -> each.getType() == tag);
        return rest;
    }
}
