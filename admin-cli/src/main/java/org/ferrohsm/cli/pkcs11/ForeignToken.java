// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pkcs11;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pkcs11.ForeignModule.Request;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;

/** The label and the objects of a token in another HSM. */
public record ForeignToken(String label, List<SourceObject> objects) {
    private static final int LABEL_LENGTH = 32;

    /**
     * Reads a token. The PIN is tried once.
     *
     * @param wanted its label or {@code slot:N}; null if there is only one
     */
    public static ForeignToken read(
            Path library, @Nullable String wanted, SecretBytes pin, Map<String, String> environment) {
        try (ForeignModule module = new ForeignModule(library, environment)) {
            byte[] problem = module.call(Request.LOAD, 0, 0).require("start").array();
            if (problem.length > 0) {
                throw new CliException(
                        ExitCode.NOT_FOUND,
                        "cannot load the PKCS#11 library: " + new String(problem, StandardCharsets.UTF_8));
            }
            Map.Entry<Long, String> token = choose(module, wanted);
            pin.use(bytes -> module.call(Request.LOGIN, token.getKey(), 0, bytes))
                    .require("log in");
            ForeignObjects reader = new ForeignObjects(module);
            ByteBuffer handles = module.call(Request.OBJECTS, 0, 0).require("list its objects");
            List<SourceObject> objects = new ArrayList<>();
            while (handles.hasRemaining()) {
                objects.add(reader.read(handles.getLong()));
            }
            return new ForeignToken(token.getValue(), objects);
        }
    }

    private static Map.Entry<Long, String> choose(ForeignModule module, @Nullable String wanted) {
        ByteBuffer tokens = module.call(Request.TOKENS, 0, 0).require("list its tokens");
        List<Map.Entry<Long, String>> matching = new ArrayList<>();
        List<String> all = new ArrayList<>();
        while (tokens.hasRemaining()) {
            long slot = tokens.getLong();
            byte[] padded = new byte[LABEL_LENGTH];
            tokens.get(padded);
            String label = new String(padded, StandardCharsets.UTF_8)
                    .replace('\0', ' ')
                    .stripTrailing();
            all.add(PlainText.quoted(label) + " (slot:" + slot + ")");
            if (wanted == null || wanted.equals(label) || wanted.equals("slot:" + slot)) {
                matching.add(Map.entry(slot, label));
            }
        }
        if (matching.size() != 1) {
            throw new CliException(
                    matching.isEmpty() ? ExitCode.NOT_FOUND : ExitCode.AMBIGUOUS,
                    all.isEmpty()
                            ? "the source has no token: check its configuration"
                            : "choose one of the source's tokens with --source-token: " + String.join(", ", all));
        }
        return matching.get(0);
    }
}
