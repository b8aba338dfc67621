// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.ObjectSealer;
import org.ferrohsm.crypto.engine.EncodedPair;
import org.ferrohsm.crypto.object.HsmObject;

/** A kind of call by which a class gets a secret, or computes with one. Most go by the signature, so new methods are covered too. */
enum WayIn {
    READ("reads the bytes of a `SecretBytes`") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            return is(target, SecretBytes.class, "use", "beginsWith");
        }
    },
    MAKE("makes a `SecretBytes` from plain bytes, within the daemon") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            return isInDaemon(caller) && is(target, SecretBytes.class, "adopt", "copyOf");
        }
    },
    TAKE("takes a secret attribute out of an object") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            return is(target, HsmObject.class, "secrets") || is(target, SecretAttributes.class, "get");
        }
    },
    OBTAIN(
            "gets a `SecretBytes` from `hsm-core`, `hsm-crypto` or `hsm-audit`, such as a key's value, the token key or a key below the root key") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            return TOKEN_MODULES.contains(ProductClasses.moduleOf(target.getOwner()))
                    && target.resolveMember().stream()
                            .flatMap(method -> method.getReturnType().getAllInvolvedRawTypes().stream())
                            .anyMatch(type -> type.isEquivalentTo(SecretBytes.class));
        }
    },
    PRIMITIVE("gives a `SecretBytes` to a primitive, such as `Envelope`, `Hkdf` or `HmacSha256`") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            return target.getOwner().getPackageName().equals("org.ferrohsm.crypto.primitive")
                    && takes(target, SecretBytes.class);
        }
    },
    ROW("seals or opens the row of an object, with `ObjectSealer`") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            return is(target, ObjectSealer.class, "seal", "open", "decrypt");
        }
    },
    MECHANISM("gives an object to a mechanism's factory, wrapper, deriver or codec") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            String owner = target.getOwner().getPackageName();
            // The self-tests and the indicator ask a family about a key, and get no more than yes or no.
            return takes(target, HsmObject.class)
                    && !target.getRawReturnType().getName().matches("void|boolean")
                    && (owner.equals("org.ferrohsm.crypto.mechanism")
                            || (owner.equals(ArchitectureTest.FAMILY)
                                    && !caller.getPackageName().equals(owner)));
        }
    },
    ENGINE("makes, uses, passes or gets a private or secret key in an engine's form, within the daemon") {
        @Override
        boolean covers(JavaClass caller, CodeUnitAccessTarget target) {
            return isInDaemon(caller)
                    && Stream.concat(
                                    target.getRawParameterTypes().stream(),
                                    Stream.of(target.getOwner(), target.getRawReturnType()))
                            .anyMatch(WayIn::isEngineKey);
        }
    };

    /** Their keys are handles, or their own: those of TLS, of approvers and of the files that they import. */
    static final Set<String> OUTSIDE_THE_DAEMON = Set.of(
            "admin-cli", "rest-sidecar", "jca-provider", "hsm-client", "hsm-local", "hsm-sandbox", "pkcs11-helper");

    private static final Set<String> TOKEN_MODULES = Set.of("hsm-core", "hsm-crypto", "hsm-audit");

    private static final Pattern ENGINE_KEY = Pattern.compile(
            "(java|javax|org\\.bouncycastle)\\..*\\.(Key|KeyPair|SecretKey(Spec)?"
                    + "|\\w*Private(Crt)?Key(Spec|Parameters)?|PKCS8EncodedKeySpec|KeyParameter|AsymmetricCipherKeyPair)");

    final String description;

    WayIn(String description) {
        this.description = description;
    }

    abstract boolean covers(JavaClass caller, CodeUnitAccessTarget target);

    /** The ways that a class uses, by a call or a method reference. */
    static Set<WayIn> usedBy(JavaClass type) {
        Set<WayIn> ways = EnumSet.noneOf(WayIn.class);
        type.getCodeUnitAccessesFromSelf()
                .forEach(access -> Arrays.stream(values())
                        .filter(way -> way.covers(type, access.getTarget()))
                        .forEach(ways::add));
        return ways;
    }

    private static boolean is(CodeUnitAccessTarget target, Class<?> owner, String... methods) {
        return target.getOwner().isEquivalentTo(owner) && List.of(methods).contains(target.getName());
    }

    private static boolean takes(CodeUnitAccessTarget target, Class<?> parameter) {
        return target.getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(parameter));
    }

    private static boolean isInDaemon(JavaClass type) {
        return !OUTSIDE_THE_DAEMON.contains(ProductClasses.moduleOf(type));
    }

    private static boolean isEngineKey(JavaClass type) {
        return type.isEquivalentTo(EncodedPair.class)
                || ENGINE_KEY.matcher(type.getName()).matches();
    }
}
