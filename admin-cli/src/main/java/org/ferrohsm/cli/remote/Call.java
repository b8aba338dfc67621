// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.remote;

import java.util.LinkedHashMap;
import java.util.Map;

/** A request to the service. Its {@code path} begins with a slash. */
public record Call(String method, String path, Map<String, String> headers, byte[] body) {
    public static Call get(String path) {
        return new Call("GET", path, Map.of(), new byte[0]);
    }

    public static Call delete(String path) {
        return new Call("DELETE", path, Map.of(), new byte[0]);
    }

    /** Byte arrays in {@code json} become base64. */
    public static Call post(String path, Map<String, ?> json) {
        return post(path, "application/json", JsonBytes.write(json));
    }

    public static Call post(String path, String type, byte[] body) {
        return new Call("POST", path, Map.of("Content-Type", type), body);
    }

    public Call bearer(String credential) {
        return header("Authorization", "Bearer " + credential);
    }

    public Call header(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Call(method, path, more, body);
    }

    /** Without the credential. */
    @Override
    public String toString() {
        return method + " " + path;
    }
}
