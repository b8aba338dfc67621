// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.attribute.ValueKind;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.AttributeRule;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.jspecify.annotations.Nullable;

/**
 * A template as people write it: {@code CKA_DERIVE=true,CKA_DERIVE_TEMPLATE={CKA_SENSITIVE=true}}. The attributes are those of
 * secret keys.
 */
public final class TemplateText {
    private static final Map<String, Boolean> FLAGS = Map.of("true", true, "false", false);

    private final Map<String, AttributeRule> attributes = new HashMap<>();
    private final Map<String, Long> mechanisms = new HashMap<>();
    private final String text;
    private int at;

    private TemplateText(String text, long[] mechanisms) {
        this.text = text;
        new ObjectResolver()
                .schema(Cko.CKO_SECRET_KEY, Ckk.CKK_AES)
                .rules()
                .forEach(rule -> attributes.put(Cka.name(rule.type()), rule));
        for (long mechanism : mechanisms) {
            this.mechanisms.put(Ckm.name(mechanism), mechanism);
        }
    }

    /**
     * The template.
     *
     * @param mechanisms those that CKA_ALLOWED_MECHANISMS may name
     * @throws CliException if this is none
     */
    public static Template parse(String text, long[] mechanisms) {
        TemplateText reader = new TemplateText(text, mechanisms);
        Template template = reader.template();
        if (reader.at != text.length()) {
            throw reader.unreadable("the end");
        }
        return template;
    }

    private Template template() {
        Template.Builder template = Template.builder();
        do {
            String name = word();
            AttributeRule rule = attributes.get(name);
            if (rule == null) {
                throw refused("secret keys have no attribute \"" + name + "\"");
            }
            if (!skip('=')) {
                throw unreadable("\"=\" after " + name);
            }
            template.put(rule.type(), value(rule.kind()));
        } while (skip(','));
        return template.build();
    }

    private AttributeValue value(ValueKind kind) {
        return switch (kind) {
            case BOOL -> AttributeValue.of((boolean) known("true or false", FLAGS::get));
            case ULONG -> AttributeValue.of((long) known("a number", TemplateText::number));
            case MECHANISMS -> AttributeValue.ofMechanisms(mechanisms());
            case TEMPLATE -> nested();
            default -> AttributeValue.of(word());
        };
    }

    private AttributeValue nested() {
        if (!skip('{')) {
            throw unreadable("\"{\"");
        }
        Template template = template();
        if (!skip('}')) {
            throw unreadable("\"}\"");
        }
        return AttributeValue.of(template);
    }

    private long[] mechanisms() {
        LongStream.Builder all = LongStream.builder();
        do {
            all.add(known("a mechanism of this token, such as CKM_AES_GCM", mechanisms::get));
        } while (skip('+'));
        return all.build().toArray();
    }

    private static @Nullable Long number(String word) {
        try {
            return Long.decode(word);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private <T> T known(String what, Function<String, @Nullable T> reader) {
        int start = at;
        T value = reader.apply(word());
        if (value == null) {
            at = start;
            throw unreadable(what);
        }
        return value;
    }

    private String word() {
        int start = at;
        while (at < text.length() && ",=+{}".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(start, at).strip();
    }

    private boolean skip(char next) {
        boolean there = at < text.length() && text.charAt(at) == next;
        at += there ? 1 : 0;
        return there;
    }

    private CliException unreadable(String wanted) {
        return refused("expected " + wanted + " at \"" + text.substring(at) + "\"");
    }

    private CliException refused(String why) {
        return new CliException(
                ExitCode.USAGE,
                "the template \"" + text + "\" cannot be read: " + why
                        + "; write it as CKA_DERIVE=true,CKA_SENSITIVE=true");
    }
}
