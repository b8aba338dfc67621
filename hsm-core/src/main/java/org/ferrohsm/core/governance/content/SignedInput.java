// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.content;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.governance.policy.SigningInput;
import org.ferrohsm.core.mechanism.parameter.EddsaParameters;
import org.ferrohsm.core.mechanism.parameter.HashSignContextParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.core.mechanism.parameter.SignContextParameters;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/**
 * Collects the input of one signature, as far as the token needs it to determine its format and to describe it to
 * approvers.
 */
public final class SignedInput {
    /**
     * The marker in the description of a request that no file can match. The command and the web pages search for this
     * text.
     */
    public static final String UNUSUAL = "(not an ordinary signature)";

    /**
     * The text before the public key's hash (tr) in the description of a request to sign an ML-DSA external mu. The web
     * pages search for it too.
     */
    private static final String MU_UNDER = "take the data for an external mu, with tr ";

    private static final Pattern KEY_HASH = Pattern.compile(MU_UNDER + "([0-9a-f]{128})");
    private static final int LONGEST_X509 = 2 << 20;
    private static final Set<Long> USUAL_HASHES = Set.of(Ckm.CKM_SHA256, Ckm.CKM_SHA384, Ckm.CKM_SHA512);
    private static final Set<SignedFormat> BARE = Set.of(SignedFormat.BARE);
    private static final Set<SignedFormat> BARE_OR_X509 = Set.of(SignedFormat.BARE, SignedFormat.X509);

    private final HsmObject key;
    private final MechanismCall call;
    private final @Nullable SignedFormat framed;
    private long length;

    /** The whole input so far; null if the input cannot be DER or is too long to parse. */
    private @Nullable ByteArrayOutputStream der;

    /**
     * Starts with an empty input. {@code framed} is the format in which the token has built the input, or null if the
     * caller supplies the input.
     */
    public SignedInput(HsmObject key, MechanismCall call, @Nullable SignedFormat framed) {
        this.key = key;
        this.call = call;
        this.framed = framed;
    }

    public void add(byte[] part) {
        if (length == 0 && part.length > 0 && part[0] == Element.SEQUENCE && canBeParsed()) {
            der = new ByteArrayOutputStream();
        }
        length += part.length;
        if (length > LONGEST_X509) {
            der = null;
        } else if (der != null) {
            der.writeBytes(part);
        }
    }

    /** Returns how many bytes of input are buffered in memory. */
    public int held() {
        return der == null ? 0 : der.size();
    }

    /** Returns the formats that the input can turn out to have, before it is complete. */
    public Set<SignedFormat> possibleFormats() {
        return framed != null ? Set.of(framed) : canBeParsed() ? BARE_OR_X509 : BARE;
    }

    /**
     * Returns the formats of the complete input. The signing key's own certificate or certificate request counts as
     * both bare and X.509, because any key may need to sign those.
     */
    public Set<SignedFormat> formats() {
        return framed != null
                ? Set.of(framed)
                : x509().map(each -> each.isOwn() ? BARE_OR_X509 : Set.of(SignedFormat.X509))
                        .orElse(BARE);
    }

    /**
     * Describes what approvers must know about the complete input beyond the key and the mechanism; empty if there is
     * nothing.
     */
    public Optional<String> effect() {
        if (framed != null) {
            return Optional.empty();
        }
        List<String> effects = new ArrayList<>();
        x509().ifPresent(each -> effects.add(each.effect()));
        if (SigningInput.of(call.type()) == SigningInput.MU) {
            effects.add(MU_UNDER + HexFormat.of().formatHex(ExternalMu.keyHash(publicKey())));
        }
        oddity().ifPresent(each -> effects.add(each + " " + UNUSUAL));
        return effects.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", effects));
    }

    /**
     * Extracts the public key's hash from the description of a request to sign an external mu. Returns empty unless
     * there is exactly one hash, because a description also quotes text that the requester has chosen.
     */
    public static Optional<byte[]> keyHashIn(String description) {
        List<String> found = KEY_HASH.matcher(description)
                .results()
                .map(each -> each.group(1))
                .toList();
        return found.size() == 1 ? Optional.of(HexFormat.of().parseHex(found.get(0))) : Optional.empty();
    }

    /**
     * Returns the data to be signed if they could be a DER structure, such as a certificate. The result is empty for
     * other data, and if {@link #oddity} has a warning about this call.
     */
    public Optional<byte[]> ordinaryDer() {
        return der == null || oddity().isPresent() ? Optional.empty() : Optional.of(der.toByteArray());
    }

    private boolean canBeParsed() {
        return framed == null && SigningInput.of(call.type()) == SigningInput.MESSAGE;
    }

    private Optional<UnsignedX509> x509() {
        return der == null ? Optional.empty() : UnsignedX509.read(der.toByteArray(), publicKey());
    }

    /**
     * Describes what makes the signature unusual: a context, an uncommon hash, or a digest that the key truncates. Only
     * the token can tell, because a request contains neither the mechanism's parameters nor the key's size.
     */
    private Optional<String> oddity() {
        MechanismParameters given = call.parameters();
        byte[] context = given instanceof EddsaParameters eddsa
                ? eddsa.context()
                : given instanceof SignContextParameters pure
                        ? pure.context()
                        : given instanceof HashSignContextParameters hashed ? hashed.context() : new byte[0];
        if (context.length > 0) {
            return Optional.of("add a context that approvers cannot see");
        }
        if (SigningInput.of(call.type()) != SigningInput.DIGEST) {
            return Optional.empty();
        }
        long hash = given instanceof PssParameters pss
                ? pss.hash()
                : given instanceof HashSignContextParameters hashed ? hashed.hash() : Ckm.CKM_SHA256;
        if (!USUAL_HASHES.contains(hash)) {
            return Optional.of("take the digest for one of " + Ckm.name(hash));
        }
        int used = usedBytes();
        return length > used
                ? Optional.of("use only " + used + " of the digest's " + length + " bytes")
                : Optional.empty();
    }

    /**
     * Returns how many bytes of a digest the key uses. ECDSA and DSA ignore the bits beyond the length of their group's
     * order (FIPS 186-5 section 6.4.1).
     */
    private int usedBytes() {
        if (call.type() == Ckm.CKM_DSA) {
            return new BigInteger(1, key.attributes().bytes(Cka.CKA_SUBPRIME)).bitLength() / Byte.SIZE;
        }
        if (call.type() != Ckm.CKM_ECDSA) {
            return Integer.MAX_VALUE;
        }
        // Two bytes precede the coordinates: the count of unused bits, and the marker of an uncompressed point.
        byte[] info = publicKey();
        return Element.at(info, 0).stream()
                .flatMap(whole -> whole.children(info, 2).stream().skip(1))
                .map(point -> (int) (point.end() - point.content() - 2) / 2)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    private byte[] publicKey() {
        return key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }
}
