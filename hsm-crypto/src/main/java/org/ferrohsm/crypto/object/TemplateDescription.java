// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Collectors;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;

/** A template as people write it for `ferrohsm key template`: {@code CKA_DERIVE=true,CKA_DERIVE_TEMPLATE={CKA_SENSITIVE=true}}. */
public final class TemplateDescription {
    private TemplateDescription() {}

    /** The text of a template that has no secrets. */
    public static String of(ObjectResolver resolver, Template template) {
        return template.types().stream()
                .map(type -> Cka.name(type) + "=" + value(resolver, type, Objects.requireNonNull(template.get(type))))
                .collect(Collectors.joining(","));
    }

    private static String value(ObjectResolver resolver, long type, AttributeValue value) {
        return switch (resolver.kind(type)) {
            case BOOL -> Boolean.toString(value.asBoolean());
            case ULONG -> Long.toUnsignedString(value.asLong());
            case TEXT -> value.asText();
            case MECHANISMS ->
                Arrays.stream(value.asMechanisms()).mapToObj(Ckm::name).collect(Collectors.joining("+"));
            case TEMPLATE -> "{" + of(resolver, value.asTemplate()) + "}";
            default -> HexFormat.of().formatHex(value.asBytes());
        };
    }
}
