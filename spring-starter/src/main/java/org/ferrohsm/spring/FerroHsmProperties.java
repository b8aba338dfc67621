// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/**
 * The properties under {@code ferrohsm}; what is not set is empty. They are no bean, so that no endpoint lists the PIN.
 *
 * @param token the token's label
 * @param pin {@code env:NAME}, {@code file:PATH} or the PIN itself
 * @param settings keys of {@code ferrohsm.conf}
 */
public record FerroHsmProperties(
        @DefaultValue("") String token,
        @DefaultValue("") String pin,
        @DefaultValue("") String mode,
        @DefaultValue Map<String, String> settings,
        @DefaultValue Ssl ssl) {
    private static final ConfigurationPropertyName PIN = ConfigurationPropertyName.of("ferrohsm.pin");

    /** The SSL bundles, by name. */
    public record Ssl(@DefaultValue Map<String, Bundle> bundle) {}

    /**
     * An SSL bundle.
     *
     * @param key the label of its key pair
     * @param basedOn the bundle whose trust store, protocols and ciphers it takes
     */
    public record Bundle(
            @DefaultValue("") String key, @DefaultValue("") String basedOn) {}

    /** Reads the properties, and refuses unknown ones: with a misspelt one, the application could open another store. */
    // Spring would log the cause with the values, and one of them may be the PIN.
    @SuppressWarnings("UnusedException")
    public static FerroHsmProperties of(Environment environment) {
        BindHandler strict = new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter());
        try {
            FerroHsmProperties properties =
                    Binder.get(environment).bindOrCreate("ferrohsm", Bindable.of(FerroHsmProperties.class), strict);
            WrittenValues.checkLabel(environment, "ferrohsm.token");
            for (String name : properties.ssl().bundle().keySet()) {
                WrittenValues.checkLabel(environment, "ferrohsm.ssl.bundle." + name + ".key");
            }
            return properties;
        } catch (BindException e) {
            if (!(e.getCause() instanceof UnboundConfigurationPropertiesException unbound)) {
                throw e;
            }
            // YAML reads a PIN in braces as a map, and the PIN is then part of a property's name.
            if (unbound.getUnboundProperties().stream().anyMatch(property -> PIN.isAncestorOf(property.getName()))) {
                throw new IllegalArgumentException(PIN + " is a list or a map: in YAML, put it in single quotes");
            }
            throw new IllegalArgumentException("FerroHSM has no property "
                    + unbound.getUnboundProperties().stream()
                            .map(property -> property.getName().toString())
                            .collect(Collectors.joining(" or "))
                    + ": under ferrohsm, use token, pin, mode, settings.KEY, ssl.bundle.NAME.key and"
                    + " ssl.bundle.NAME.based-on");
        }
    }

    /** Whether {@link #pin} says where the PIN is. */
    boolean namesPinSource() {
        return pin.startsWith("env:") || pin.startsWith("file:");
    }

    @Override
    public String toString() {
        return "FerroHsmProperties[token=" + token + "]";
    }
}
