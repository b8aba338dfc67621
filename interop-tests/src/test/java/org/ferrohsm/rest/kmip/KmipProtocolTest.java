// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.rest.kmip.Item.enumeration;
import static org.ferrohsm.rest.kmip.Item.integer;
import static org.ferrohsm.rest.kmip.Item.structure;
import static org.ferrohsm.rest.kmip.Item.text;
import static org.ferrohsm.rest.kmip.Messages.attribute;
import static org.ferrohsm.rest.kmip.Messages.createAes;
import static org.ferrohsm.rest.kmip.Messages.id;
import static org.ferrohsm.rest.kmip.Messages.item;
import static org.ferrohsm.rest.kmip.Messages.named;
import static org.ferrohsm.rest.kmip.Messages.ofType;
import static org.ferrohsm.rest.kmip.Messages.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches, attributes, limits and failures. */
class KmipProtocolTest extends KmipSiteTest {
    private static final Item CONTINUE = enumeration(Tag.BATCH_ERROR_CONTINUATION_OPTION, 1);

    @Test
    void the_id_placeholder_is_the_one_object_that_was_made_or_found() {
        KmipClient client = connect(4);
        Item group = attribute("Object Group", "two");
        List<Item> made = client.batch(createAes(group), createAes(group, named("second")), item(Operation.ACTIVATE));
        String second =
                KmipClient.payloadOf(made.get(1)).get(Tag.UNIQUE_IDENTIFIER).asText();
        assertEquals(State.ACTIVE, client.state(second));
        assertItem(
                id(second),
                KmipClient.payloadOf(client.batch(item(Operation.LOCATE, named("second")), item(Operation.GET))
                                .get(1))
                        .get(Tag.UNIQUE_IDENTIFIER));
        assertRefused(
                ResultReason.MISSING_DATA,
                () -> KmipClient.payloadOf(client.batch(item(Operation.LOCATE, group), item(Operation.DESTROY))
                        .get(1)));
        assertRefused(ResultReason.MISSING_DATA, () -> client.call(Operation.GET));
    }

    @Test
    void a_failure_stops_a_batch_or_empties_the_placeholder() {
        KmipClient client = connect(4);
        String id = client.create("kept");
        Item[] items = {item(Operation.LOCATE, named("kept")), createAes(named("kept")), item(Operation.DESTROY)};
        assertEquals(2, client.batch(items).size());
        assertRefused(
                ResultReason.MISSING_DATA,
                () -> KmipClient.payloadOf(connect(4, CONTINUE).batch(items).get(2)));
        assertEquals(State.PRE_ACTIVE, client.state(id));
    }

    @Test
    void a_deleted_instance_leaves_the_others_their_indexes() {
        KmipClient client = connect(4);
        String id = client.add(createAes(attribute("x-host", "a"), attribute("x-host", "b")));
        client.call(Operation.DELETE_ATTRIBUTE, id(id), text(Tag.ATTRIBUTE_NAME, "x-host"));
        client.call(
                Operation.MODIFY_ATTRIBUTE,
                id(id),
                new KmipAttribute("x-host", 1, text(Tag.ATTRIBUTE_VALUE, "c")).write());
        assertEquals(
                List.of("c"),
                client.values(id, "x-host").stream().map(Item::asText).toList());
        assertEquals(List.of(id), client.locate(attribute("x-host", "c")));
        assertEquals(List.of(), client.locate(attribute("x-host", "a")));
        assertRefused(
                ResultReason.INVALID_FIELD,
                () -> client.call(Operation.MODIFY_ATTRIBUTE, id(id), attribute("x-host", "d")));
    }

    @Test
    void locate_searches_by_the_attributes_in_a_template_too() {
        KmipClient client = connect(4);
        Item group = attribute("Object Group", "templated");
        String first = client.add(createAes(group, named("templated-1")));
        String second = client.add(createAes(group, named("templated-2")));
        client.create("templated-3");
        assertEquals(List.of(first, second), client.locate(structure(Tag.TEMPLATE_ATTRIBUTE, group)));
        assertEquals(List.of(second), client.locate(named("templated-2"), structure(Tag.TEMPLATE_ATTRIBUTE, group)));
        assertEquals(List.of(), client.locate(named("templated-3"), structure(Tag.TEMPLATE_ATTRIBUTE, group)));
        assertRefused(
                ResultReason.FEATURE_NOT_SUPPORTED,
                () -> client.locate(structure(Tag.TEMPLATE_ATTRIBUTE, structure(Tag.NAME))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_new_key_takes_only_the_extractable_and_sensitive_that_it_has_anyway(boolean held) throws Exception {
        KmipClient client = connect(held ? app : enrol("sealed", "create"));
        client.minor = 4;
        Item[] right = {flag("Extractable", held), flag("Sensitive", !held)};
        String pair = client.call(
                        Operation.CREATE_KEY_PAIR,
                        Messages.template(Tag.COMMON_TEMPLATE_ATTRIBUTE, 4, 2048),
                        structure(Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE, right),
                        structure(Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE, flag("Extractable", true)))
                .get(Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER)
                .asText();
        for (String id : List.of(client.add(createAes(right)), pair)) {
            assertItem(
                    Item.flag(Tag.ATTRIBUTE_VALUE, held),
                    client.values(id, "Extractable").get(0));
        }
        for (Item wrong : List.of(flag("Extractable", !held), flag("Sensitive", held))) {
            String refusal = assertRefused(
                    ResultReason.FEATURE_NOT_SUPPORTED, () -> client.add(createAes(named("contrary"), wrong)));
            assertTrue(refusal.contains("the right fetch"), refusal);
        }
        assertEquals(List.of(), client.locate("contrary"));
    }

    private static Item flag(String name, boolean value) {
        return attribute(name, Item.flag(Tag.ATTRIBUTE_VALUE, value));
    }

    @Test
    void what_would_not_be_done_is_refused() {
        KmipClient client = connect(4);
        String id = client.create("plain");
        assertRefused(
                ResultReason.FEATURE_NOT_SUPPORTED,
                () -> client.call(Operation.GET, id(id), structure(Tag.KEY_WRAPPING_SPECIFICATION)));
        assertRefused(
                ResultReason.FEATURE_NOT_SUPPORTED,
                () -> client.add(createAes(attribute("Deactivation Date", Item.date(Tag.ATTRIBUTE_VALUE, 1)))));
        assertRefused(
                ResultReason.FEATURE_NOT_SUPPORTED,
                () -> client.locate(attribute("Initial Date", Item.date(Tag.ATTRIBUTE_VALUE, 1))));
        assertRefused(
                ResultReason.OPERATION_NOT_SUPPORTED,
                () -> client.add(structure(Tag.BATCH_ITEM, enumeration(Tag.OPERATION, 4))));
        assertRefused(
                ResultReason.RESPONSE_TOO_LARGE,
                () -> connect(4, integer(Tag.MAXIMUM_RESPONSE_SIZE, 160)).locate("plain"));
    }

    @Test
    void a_message_past_a_limit_is_refused_with_that_limit() {
        Item deep = id("");
        for (int level = 0; level < 13; level++) {
            deep = structure(Tag.ATTRIBUTE, deep);
        }
        Map.of(
                        "64 KiB", HexFormat.of().parseHex("42007801ffffffff"),
                        "16 levels", request(4, List.of(), item(Operation.QUERY, deep)),
                        "32 batch items",
                                request(
                                        4,
                                        List.of(),
                                        Collections.nCopies(33, createAes()).toArray(Item[]::new)),
                        "1.0 to 1.4", request(5, List.of(), createAes()),
                        "HTTP", "GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8))
                .forEach((limit, message) -> assertTrue(
                        assertRefused(
                                        ResultReason.INVALID_MESSAGE,
                                        () -> KmipClient.payloadOf(
                                                connect(4).exchange(message).get(Tag.BATCH_ITEM)))
                                .contains(limit),
                        limit));
        Item[] attributes =
                IntStream.range(0, 64).mapToObj(i -> attribute("x-" + i, "")).toArray(Item[]::new);
        assertRefused(ResultReason.INVALID_FIELD, () -> connect(4).add(createAes(attributes)));
    }

    @Test
    void a_stalled_message_ends_its_connection_and_holds_up_no_other() throws IOException {
        KmipClient stalled = connect(4);
        String id = stalled.create("steady");
        stalled.socket.getOutputStream().write(HexFormat.of().parseHex("4200780100001000"));
        assertEquals(List.of(id), connect(4).locate("steady"));
        stalled.socket.setSoTimeout(50);
        assertThrows(EOFException.class, () -> {
            for (int attempt = 0; attempt < 1000; attempt++) {
                skipped.addAndGet(Duration.ofMinutes(1).toNanos());
                try {
                    new DataInputStream(stalled.socket.getInputStream()).readByte();
                } catch (SocketTimeoutException e) {
                    // The service has not looked at the time yet.
                }
            }
        });
    }

    @Test
    void a_suspended_key_or_a_lost_right_never_makes_a_key_look_missing() throws Exception {
        SSLContext db = enrol("db", "create,fetch");
        KmipClient client = connect(db);
        String id = client.create("master");
        node.asUser("key suspend db/master").succeeded();
        assertRefused(ResultReason.PERMISSION_DENIED, () -> client.get(id));
        assertEquals(List.of(id), client.locate("master"));
        assertRefused(ResultReason.PERMISSION_DENIED, () -> client.destroy(id));
        assertRefused(ResultReason.ITEM_NOT_FOUND, () -> connect(4).get(id));

        node.asOfficer("client remove db").succeeded();
        assertRefused(ResultReason.AUTHENTICATION_NOT_SUCCESSFUL, () -> client.get(id));
        assertRefused(ResultReason.AUTHENTICATION_NOT_SUCCESSFUL, () -> client.locate(ofType(99)));
        assertRefused(ResultReason.AUTHENTICATION_NOT_SUCCESSFUL, () -> client.call(Operation.DISCOVER_VERSIONS));
        assertRefused(
                ResultReason.AUTHENTICATION_NOT_SUCCESSFUL, () -> connect(db).locate("master"));
    }
}
