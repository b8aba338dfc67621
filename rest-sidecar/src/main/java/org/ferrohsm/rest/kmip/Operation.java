// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** The operations that FerroHSM has, each with its code, the first version that has it, and the fields of its request. */
enum Operation {
    CREATE(0x01, 0, Tag.OBJECT_TYPE, Tag.TEMPLATE_ATTRIBUTE),
    CREATE_KEY_PAIR(
            0x02,
            0,
            Tag.COMMON_TEMPLATE_ATTRIBUTE,
            Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE,
            Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE),
    REGISTER(0x03, 0, Tag.OBJECT_TYPE, Tag.TEMPLATE_ATTRIBUTE, Tag.SYMMETRIC_KEY, Tag.SECRET_DATA),
    /** The specification has no Template-Attribute here, but some clients put their attributes into one. */
    LOCATE(
            0x08,
            0,
            Tag.MAXIMUM_ITEMS,
            Tag.OFFSET_ITEMS,
            Tag.STORAGE_STATUS_MASK,
            Tag.ATTRIBUTE,
            Tag.TEMPLATE_ATTRIBUTE),
    /** No key here is wrapped or on a curve, so its wrap type and compression change nothing. */
    GET(0x0A, 0, Tag.UNIQUE_IDENTIFIER, Tag.KEY_FORMAT_TYPE, Tag.KEY_WRAP_TYPE, Tag.KEY_COMPRESSION_TYPE),
    GET_ATTRIBUTES(0x0B, 0, Tag.UNIQUE_IDENTIFIER, Tag.ATTRIBUTE_NAME),
    GET_ATTRIBUTE_LIST(0x0C, 0, Tag.UNIQUE_IDENTIFIER),
    ADD_ATTRIBUTE(0x0D, 0, Tag.UNIQUE_IDENTIFIER, Tag.ATTRIBUTE),
    MODIFY_ATTRIBUTE(0x0E, 0, Tag.UNIQUE_IDENTIFIER, Tag.ATTRIBUTE),
    DELETE_ATTRIBUTE(0x0F, 0, Tag.UNIQUE_IDENTIFIER, Tag.ATTRIBUTE_NAME, Tag.ATTRIBUTE_INDEX),
    ACTIVATE(0x12, 0, Tag.UNIQUE_IDENTIFIER),
    REVOKE(0x13, 0, Tag.UNIQUE_IDENTIFIER, Tag.REVOCATION_REASON, Tag.COMPROMISE_OCCURRENCE_DATE),
    DESTROY(0x14, 0, Tag.UNIQUE_IDENTIFIER),
    QUERY(0x18, 0, Tag.QUERY_FUNCTION),
    DISCOVER_VERSIONS(0x1E, 1, Tag.PROTOCOL_VERSION),
    ENCRYPT(
            0x1F,
            2,
            Tag.UNIQUE_IDENTIFIER,
            Tag.CRYPTOGRAPHIC_PARAMETERS,
            Tag.DATA,
            Tag.IV_COUNTER_NONCE,
            Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA),
    DECRYPT(
            0x20,
            2,
            Tag.UNIQUE_IDENTIFIER,
            Tag.CRYPTOGRAPHIC_PARAMETERS,
            Tag.DATA,
            Tag.IV_COUNTER_NONCE,
            Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA,
            Tag.AUTHENTICATED_ENCRYPTION_TAG);

    final int code;

    /** The minor version. */
    final int since;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of
    final Set<Tag> fields;

    Operation(int code, int since, Tag... fields) {
        this.code = code;
        this.since = since;
        this.fields = Set.of(fields);
    }

    static Optional<Operation> of(int code) {
        return Arrays.stream(values()).filter(each -> each.code == code).findFirst();
    }
}
