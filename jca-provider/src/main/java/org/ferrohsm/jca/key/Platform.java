// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import java.security.AlgorithmParameters;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.InvalidParameterSpecException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The platform's own services for public things. Whoever asks the JCA by name alone may be answered by this provider, when
 * it stands first, and ask itself without end.
 */
public final class Platform {
    private Platform() {}

    /** A factory of software keys. */
    public static KeyFactory keyFactory(String algorithm) {
        return PqcSoftwareKeys.factory(algorithm).orElseGet(() -> builtIn(algorithm));
    }

    /** A factory of somebody else's, if there is one. */
    static Optional<KeyFactory> find(String algorithm) {
        return others("KeyFactory", algorithm).isPresent() ? Optional.of(builtIn(algorithm)) : Optional.empty();
    }

    private static KeyFactory builtIn(String algorithm) {
        try {
            return KeyFactory.getInstance(algorithm, other("KeyFactory", algorithm));
        } catch (NoSuchAlgorithmException e) {
            throw new ProviderException(e);
        }
    }

    /** A software pair, for the parameters that the platform gives to keys of this size. */
    public static KeyPair pair(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, other("KeyPairGenerator", algorithm));
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new ProviderException(e);
        }
    }

    /** The encoded form of a specification of parameters. */
    public static AlgorithmParameters parameters(String algorithm, AlgorithmParameterSpec spec) {
        try {
            AlgorithmParameters parameters = parameters(algorithm);
            parameters.init(spec);
            return parameters;
        } catch (InvalidParameterSpecException e) {
            throw new ProviderException("the JDK rejects the parameters for " + algorithm, e);
        }
    }

    /** Parameters to be filled. */
    public static AlgorithmParameters parameters(String algorithm) {
        try {
            return AlgorithmParameters.getInstance(algorithm, other("AlgorithmParameters", algorithm));
        } catch (NoSuchAlgorithmException e) {
            throw new ProviderException(e);
        }
    }

    /** The parser of X.509 certificates. */
    public static CertificateFactory certificates() {
        try {
            return CertificateFactory.getInstance("X.509");
        } catch (CertificateException e) {
            throw new ProviderException(e);
        }
    }

    /** Whether the platform has a class that not every release of it has. */
    public static boolean has(String className) {
        try {
            Class.forName(className, false, null);
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static Provider other(String type, String algorithm) {
        return others(type, algorithm)
                .orElseThrow(() -> new ProviderException("the platform has no " + type + " for " + algorithm));
    }

    /** The first provider of a service that is not ours, also if another provider forwards ours under its own name. */
    public static Optional<Provider> others(String type, String algorithm) {
        return Stream.of(Security.getProviders())
                .filter(provider -> isForeign(provider.getService(type, algorithm)))
                .findFirst();
    }

    /** Whether the JCA chooses our service when a caller names no provider and has no key yet. */
    public static boolean comesFirst(String type, String algorithm) {
        Provider[] providers = Security.getProviders(type + "." + algorithm);
        return providers != null && !isForeign(providers[0].getService(type, algorithm));
    }

    private static boolean isForeign(Provider.@Nullable Service service) {
        return service != null && !service.getClassName().startsWith("org.ferrohsm.");
    }
}
