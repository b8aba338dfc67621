// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.RecordFields;

/**
 * Who did something. Each fact has its own field, so that a program cannot pose as another user by choosing its name.
 *
 * @param account as the kernel reports it, e.g. {@code uid:1000}
 * @param pid as the kernel reports it; 0 if the process is in another PID namespace
 * @param login the name whose PIN was verified, empty if nobody has logged in by name
 * @param program what the program calls itself; nothing checks it
 */
public record Actor(String account, long pid, String login, String program) {
    public Actor {
        program = AuditText.bounded(program);
    }

    /** The same process after a login by {@code name}. */
    public Actor as(String name) {
        return new Actor(account, pid, name, program);
    }

    /** The facts that the program cannot choose, e.g. {@code uid:1000 pid 812 as alice}. */
    public String verified() {
        return account + " pid " + pid + (login.isEmpty() ? "" : " as " + login);
    }

    /** The verified facts, then the program's name in quotes that it cannot close. */
    @Override
    public String toString() {
        return verified() + " \"" + program.replace('"', '\'') + '"';
    }

    /** The fields by name, for JSON. */
    public Map<String, Object> view() {
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("account", account);
        view.put("pid", pid);
        if (!login.isEmpty()) {
            view.put("login", login);
        }
        view.put("program", program);
        return view;
    }

    /** The map that records and requests store (docs/spec/audit.md, "The caller"). */
    public CborValue.Dictionary encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, account);
        fields.put(2, pid);
        fields.put(3, login.isEmpty() ? null : login);
        fields.put(4, program);
        return fields.dictionary();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws CborException if it is anything else
     */
    public static Actor decode(CborValue.Dictionary map) {
        RecordFields fields = RecordFields.of(map);
        Actor actor = new Actor(
                fields.text(1),
                fields.number(2),
                Objects.requireNonNullElse(fields.optionalText(3), ""),
                fields.text(4));
        if (!actor.encode().equals(map)) {
            throw new CborException("the caller has an unknown, empty or overlong field");
        }
        return actor;
    }
}
