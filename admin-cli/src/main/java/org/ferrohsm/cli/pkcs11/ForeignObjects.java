// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pkcs11;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.ferrohsm.cli.pkcs11.ForeignModule.Answer;
import org.ferrohsm.cli.pkcs11.ForeignModule.Request;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.attribute.ValueKind;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.ferrohsm.crypto.mechanism.family.PrivateKeyFile;
import org.ferrohsm.crypto.object.AttributeRule;
import org.ferrohsm.crypto.object.Note;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.ferrohsm.crypto.object.ObjectSchema;

/** Reads objects of another HSM: every standard attribute that such an object has here. */
final class ForeignObjects {
    private static final Set<Long> ABOUT_THE_TOKEN =
            Set.of(Cko.CKO_HW_FEATURE, Cko.CKO_MECHANISM, Cko.CKO_PROFILE, Cko.CKO_VALIDATION);
    private static final AttributeValue FALSE = AttributeValue.of(false);

    private final ObjectResolver resolver = new ObjectResolver();
    private final MechanismTable mechanisms = Families.table(new Engines());
    private final ForeignModule module;
    private final KeyTransport transport;

    ForeignObjects(ForeignModule module) {
        this.module = module;
        this.transport = new KeyTransport(module);
    }

    SourceObject read(long handle) {
        String origin = "object " + Long.toUnsignedString(handle);
        Map<Long, AttributeValue> attributes = new LinkedHashMap<>();
        try {
            for (long type : List.of(Cka.CKA_CLASS, Cka.CKA_LABEL, Cka.CKA_KEY_TYPE, Cka.CKA_CERTIFICATE_TYPE)) {
                fetch(handle, type, attributes);
            }
            SourceObject named = SourceObject.of(origin, attributes);
            if (ABOUT_THE_TOKEN.contains(attributes
                    .getOrDefault(Cka.CKA_CLASS, AttributeValue.of(-1L))
                    .asLong())) {
                return named.with(SourceObject.Result.SKIPPED).noting("it describes the source itself");
            }
            List<Long> secrets = new ArrayList<>();
            for (AttributeRule rule : resolver.schemaOf(named.template()).rules()) {
                if (rule.notes().contains(Note.SECRET)) {
                    secrets.add(rule.type());
                } else if (!rule.notes().contains(Note.TOKEN_SETS)
                        && !rule.notes().contains(Note.CREATE_FORBIDS)
                        && rule.type() < Cka.CKA_VENDOR_DEFINED) {
                    fetch(handle, rule.type(), attributes);
                }
            }
            if (!secrets.isEmpty()) {
                fetchSecrets(handle, secrets, attributes);
            }
            return SourceObject.of(origin, attributes);
        } catch (HsmException e) {
            return SourceObject.of(origin, attributes).refused(String.valueOf(e.getMessage()));
        }
    }

    private void fetchSecrets(long handle, List<Long> types, Map<Long, AttributeValue> attributes) {
        if (FALSE.equals(attributes.get(Cka.CKA_EXTRACTABLE))) {
            throw Fault.KEY_UNEXTRACTABLE.because("the key is not extractable, so the source will not release it");
        }
        if (FALSE.equals(attributes.get(Cka.CKA_SENSITIVE))) {
            types.forEach(type -> fetch(handle, type, attributes));
            return;
        }
        ObjectSchema schema = resolver.schemaOf(SourceObject.of("", attributes).template());
        try (SecretBytes value = transport.export(handle)) {
            NewKey key = mechanisms.codec(schema.type()).parse(schema.objectClass(), value);
            Template parts = PrivateKeyFile.privateHalf(key);
            key.secrets().close();
            parts.types().forEach(type -> attributes.put(type, Objects.requireNonNull(parts.get(type))));
        }
    }

    /** Any error but an unknown attribute refuses the object: it must not lose a restriction unnoticed. */
    private void fetch(long handle, long type, Map<Long, AttributeValue> attributes) {
        boolean nested = resolver.kind(type) == ValueKind.TEMPLATE;
        Answer answer = module.call(nested ? Request.TEMPLATE : Request.ATTRIBUTE, handle, type);
        if (answer.code() != Ckr.CKR_ATTRIBUTE_TYPE_INVALID) {
            ByteBuffer data = answer.require("read " + Cka.name(type));
            attributes.put(type, nested ? template(data) : value(type, answer.data()));
        }
    }

    private AttributeValue template(ByteBuffer data) {
        Template.Builder template = Template.builder();
        while (data.hasRemaining()) {
            long type = data.getLong();
            byte[] bytes = new byte[Math.toIntExact(data.getLong())];
            data.get(bytes).get(new byte[Math.floorMod(-bytes.length, Long.BYTES)]);
            template.put(type, value(type, bytes));
        }
        return AttributeValue.of(template.build());
    }

    private AttributeValue value(long type, byte[] bytes) {
        ByteBuffer numbers = ForeignModule.numbers(bytes);
        return switch (resolver.kind(type)) {
            case BOOL -> bytes.length == 1 ? AttributeValue.of(bytes[0] != 0) : AttributeValue.of(bytes);
            case ULONG -> bytes.length == Long.BYTES ? AttributeValue.of(numbers.getLong()) : AttributeValue.of(bytes);
            case MECHANISMS ->
                AttributeValue.ofMechanisms(LongStream.generate(numbers::getLong)
                        .limit(bytes.length / Long.BYTES)
                        .toArray());
            case TEMPLATE ->
                throw Fault.ATTRIBUTE_VALUE_INVALID.because("a template inside a template cannot be imported");
            default -> AttributeValue.of(bytes);
        };
    }
}
