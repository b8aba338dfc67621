// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.State;

/**
 * One item of a batch, with all that is needed to carry it out.
 *
 * @param canFetch asks the daemon whether the client has the right {@code fetch}, so that its new keys are held
 */
record Call(
        KmipOperations daemon, String credential, BooleanSupplier canFetch, Item payload, Batch batch, Clock clock) {
    private static final Pattern ID = Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

    List<Item> perform(Operation operation) {
        return switch (operation) {
            case CREATE -> ObjectOperations.create(this);
            case CREATE_KEY_PAIR -> ObjectOperations.createKeyPair(this);
            case REGISTER -> ObjectOperations.register(this);
            case GET -> ObjectOperations.get(this);
            case ACTIVATE -> ObjectOperations.changeState(this, State.ACTIVE, "");
            case REVOKE -> ObjectOperations.revoke(this);
            case DESTROY -> ObjectOperations.changeState(this, State.DESTROYED, "");
            case LOCATE -> Search.locate(this);
            case GET_ATTRIBUTES -> AttributeOperations.get(this);
            case GET_ATTRIBUTE_LIST -> AttributeOperations.list(this);
            case ADD_ATTRIBUTE -> AttributeOperations.add(this);
            case MODIFY_ATTRIBUTE -> AttributeOperations.modify(this);
            case DELETE_ATTRIBUTE -> AttributeOperations.delete(this);
            case ENCRYPT -> CipherOperations.encrypt(this);
            case DECRYPT -> CipherOperations.decrypt(this);
            case QUERY -> Discovery.query(this);
            case DISCOVER_VERSIONS -> Discovery.versions(this);
        };
    }

    /** The object that the call is about. */
    UUID id() {
        return idOf(batch.idIn(payload));
    }

    /** No key has the nil UUID. Asking for that lets the daemon check the credential, and say that there is none. */
    static UUID idOf(String text) {
        return ID.matcher(text).matches() ? UUID.fromString(text) : new UUID(0, 0);
    }

    ManagedObject describe() {
        return daemon.describe(credential, id());
    }

    /** The field with which most responses begin. */
    Item identifier() {
        return Item.text(Tag.UNIQUE_IDENTIFIER, id().toString());
    }
}
