// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.admin;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;

/** One method of {@link Administration} as a message, for the client that sends it and the daemon that answers. */
public final class AdminOperation {
    /** An empty item takes far more memory than message, so lists in requests are short. */
    private static final int MAX_ITEMS_IN_REQUEST = 1024;

    private static final Map<String, AdminOperation> BY_NAME = table();

    private final RecordComponent group;
    private final Method method;

    private AdminOperation(RecordComponent group, Method method) {
        this.group = group;
        this.method = method;
    }

    private static Map<String, AdminOperation> table() {
        Map<String, AdminOperation> table = new TreeMap<>();
        for (RecordComponent group : Administration.class.getRecordComponents()) {
            for (Method method : group.getType().getMethods()) {
                AdminOperation operation = new AdminOperation(group, method);
                table.put(operation.name(), operation);
            }
        }
        return Collections.unmodifiableMap(table);
    }

    /** All operations, ordered by name. */
    public static Collection<AdminOperation> all() {
        return BY_NAME.values();
    }

    /**
     * The operation with this name.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_NOT_SUPPORTED
     */
    public static AdminOperation named(String name) {
        AdminOperation operation = BY_NAME.get(name);
        if (operation == null) {
            throw Fault.FUNCTION_NOT_SUPPORTED.because(
                    "the daemon does not support this operation: upgrade and restart it");
        }
        return operation;
    }

    /** For example {@code tokens.addUser}. */
    public String name() {
        return group.getName() + "." + method.getName();
    }

    public Method method() {
        return method;
    }

    /** Writes the name and the arguments. */
    public void writeRequest(List<Object> arguments, WireWriter out) {
        out.text(name());
        arguments.forEach(argument -> ValueCodec.write(argument, out));
    }

    /** Reads the result, which is empty if the operation has none. */
    public Optional<Object> readResult(WireReader in) {
        return method.getReturnType() == void.class
                ? Optional.empty()
                : Optional.of(ValueCodec.read(method.getGenericReturnType(), in, Integer.MAX_VALUE));
    }

    /** Reads the arguments, calls {@code target} and writes its result. Secrets are wiped whatever happens. */
    public void answer(Supplier<Administration> target, WireReader in, WireWriter out) {
        List<Object> arguments = new ArrayList<>();
        try {
            for (Type type : method.getGenericParameterTypes()) {
                arguments.add(ValueCodec.read(type, in, MAX_ITEMS_IN_REQUEST));
            }
            in.end();
            invoke(target.get(), arguments).ifPresent(result -> ValueCodec.write(result, out));
        } finally {
            for (Object argument : arguments) {
                if (argument instanceof SecretBytes secret) {
                    secret.close();
                }
            }
        }
    }

    private Optional<Object> invoke(Administration target, List<Object> arguments) {
        try {
            return Optional.ofNullable(method.invoke(group.getAccessor().invoke(target), arguments.toArray()));
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("cannot call " + name(), e);
        }
    }
}
