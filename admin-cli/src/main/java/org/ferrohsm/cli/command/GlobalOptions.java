// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.ferrohsm.cli.output.OutputFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that every noun and verb takes. */
public final class GlobalOptions {
    @Option(
            names = "--store",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "the store, e.g. sqlite:/var/lib/ferrohsm/store.db (default: FERROHSM_STORE, then the"
                    + " configuration)")
    @Nullable
    String store;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "the configuration file (default: FERROHSM_CONF, then the user's, then the machine's)")
    @Nullable
    Path config;

    @Option(
            names = "--output",
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            defaultValue = "text",
            description = "${COMPLETION-CANDIDATES} (default: text)")
    OutputFormat output = OutputFormat.text;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "same as --output json")
    boolean json;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            scope = ScopeType.INHERIT,
            preprocessor = WaitOption.class,
            converter = WaitOption.class,
            description = "if the policy asks for approval, wait for it and then finish; give up after TIME, e.g."
                    + " 20m (default: when the request ends)")
    @Nullable
    Duration wait;

    @Mixin
    final SecretOption secrets = new SecretOption();

    /** How results are written. */
    public OutputFormat format() {
        return json ? OutputFormat.json : output;
    }

    public boolean namesConfiguration() {
        return config != null;
    }

    /** Names the configuration and the store in an environment, as their variables do. */
    public void describe(Map<String, String> environment) {
        if (config != null) {
            environment.put("FERROHSM_CONF", config.toString());
        }
        if (store != null) {
            environment.put("FERROHSM_STORE", store);
        }
    }
}
