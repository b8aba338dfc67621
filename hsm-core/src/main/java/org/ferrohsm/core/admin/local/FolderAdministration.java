// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.boot.FolderApplication;
import org.ferrohsm.core.boot.FolderApplication.Part;
import org.ferrohsm.core.service.SlotService;
import org.jspecify.annotations.Nullable;

/** The administrative operations on a token folder of the drop-in. Each goes to the store of its slot or its session. */
public record FolderAdministration(FolderApplication folder) {
    /** The operations on tokens whose first argument is a slot. */
    private static final Set<String> BY_SLOT = Set.of("profile", "initialize", "delete", "discard", "resetTries");

    /** The operations that change nothing, and that every store of a token folder answers alike. */
    private static final Set<String> ALIKE =
            Set.of("checkPolicy", "differingSettings", "remnants", "saveChanges", "selfTest", "unsaved");

    public Administration operations() {
        return new Administration((group, type) -> Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        answer(new Operation(group, method, arguments == null ? new Object[0] : arguments))));
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Operation(String group, Method method, Object[] arguments) {
        boolean is(String name) {
            return name.equals(group + "." + method.getName());
        }

        @Nullable
        Object in(Part store) {
            Administration own = new LocalAdministration(store.runtime(), store.application()).operations();
            try {
                return method.invoke(own.group(group), arguments);
            } catch (ReflectiveOperationException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
            }
        }

        @Nullable
        Object inSlot(Part store) {
            arguments[0] = store.slot();
            return in(store);
        }

        Optional<Long> session() {
            Object first = arguments.length == 0 ? "" : arguments[0];
            return (first instanceof Optional<?> given ? given : Optional.of(first))
                    .filter(Long.class::isInstance)
                    .map(Long.class::cast);
        }
    }

    private @Nullable Object answer(Operation operation) {
        if (operation.is("tokens.slots")) {
            return folder.slots();
        }
        if (operation.is("changes.createToken")) {
            return createIfMissing(operation);
        }
        if (operation.group.equals("tokens") && BY_SLOT.contains(operation.method.getName())) {
            return onSlot(operation, (Long) operation.arguments[0]);
        }
        Optional<Part> ofSession = operation.session().flatMap(folder::ofSession);
        if (ofSession.isEmpty()) {
            return withoutSession(operation);
        }
        Object result = operation.in(ofSession.get());
        if (operation.is("changes.removeEmptyToken")) {
            folder.removeIfEmpty(ofSession.get());
        }
        return result;
    }

    private boolean createIfMissing(Operation operation) {
        folder.slots();
        boolean isMissing = folder.stores().stream().noneMatch(store -> {
            SlotService slots = store.runtime().slots();
            return store.tokenSlots().stream()
                    .map(slot -> slots.tokenInfo(store.application(), slot).label())
                    .anyMatch(operation.arguments[0]::equals);
        });
        if (isMissing) {
            folder.create(operation::in);
        }
        return isMissing;
    }

    private @Nullable Object onSlot(Operation operation, long slot) {
        if (operation.is("tokens.initialize") && folder.isFree(slot)) {
            folder.create(operation::inSlot);
            return null;
        }
        Part store = folder.at(slot);
        Object result = operation.inSlot(store);
        if (operation.is("tokens.delete") || operation.is("tokens.discard")) {
            folder.removeIfEmpty(store);
        }
        return result;
    }

    /** What concerns a whole store goes to the only one, or else to the only one that is in use. */
    private @Nullable Object withoutSession(Operation operation) {
        if (ALIKE.contains(operation.method.getName())) {
            return operation.in(folder.freeSlot());
        }
        List<Long> slots = folder.slots();
        List<Part> stores = folder.stores();
        if (operation.is("findings.examine")) {
            return new FolderFindings(folder).of(store -> (List<?>) Objects.requireNonNull(operation.in(store)));
        }
        List<Part> used = stores.stream()
                .filter(store -> store.application().hasSessions())
                .toList();
        if (used.size() == 1) {
            return operation.in(used.get(0));
        }
        // The list ends with the free slot.
        if (slots.size() == 2) {
            return operation.in(folder.at(slots.get(0)));
        }
        throw folder.folder().needsOneToken();
    }
}
