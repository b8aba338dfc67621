// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.input.TemplateText;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say what keys are that come from a key. */
final class TemplateOptions {
    @Option(
            names = "--unwrap-template",
            paramLabel = "TEMPLATE",
            description = "attributes of every key it unwraps: CKA_DERIVE=true to let in master keys,"
                    + " CKA_UNWRAP=true for transport keys")
    @Nullable
    String unwrapped;

    @Option(
            names = "--derive-template",
            paramLabel = "TEMPLATE",
            description = "attributes of every key derived from it: CKA_SENSITIVE=true,CKA_EXTRACTABLE=false keeps"
                    + " them inside the token")
    @Nullable
    String derived;

    /** CKA_UNWRAP_TEMPLATE and CKA_DERIVE_TEMPLATE, those that were given. */
    Map<Long, Template> in(Hsm hsm, Token token) {
        long[] mechanisms = hsm.mechanisms(token);
        Map<Long, Template> templates = new LinkedHashMap<>();
        if (unwrapped != null) {
            templates.put(Cka.CKA_UNWRAP_TEMPLATE, TemplateText.parse(unwrapped, mechanisms));
        }
        if (derived != null) {
            templates.put(Cka.CKA_DERIVE_TEMPLATE, TemplateText.parse(derived, mechanisms));
        }
        return templates;
    }
}
