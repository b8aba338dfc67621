// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.rest.http.InternalErrors;

/** One request message and its response (KMIP 1.4, 6 and 7). Its items run in order. */
final class Batch {
    static final int NEWEST_MINOR = 4;
    static final int MOST_ITEMS = 32;
    static final int LONGEST_RESPONSE = 256 << 10;

    /** Percona's library takes no response of over 8 KiB. */
    private static final int LONGEST_RESULT_MESSAGE = 600;

    private static final int SUCCESS = 0;
    private static final int OPERATION_FAILED = 1;
    private static final int CONTINUE = 1;
    private static final int STOP = 2;

    /** What carries the operations out. */
    interface Server {
        /** Returns the fields of the response's payload. */
        List<Item> perform(Operation operation, Item payload, Batch batch);

        /** What the client is told of a failure. */
        KmipException explain(RuntimeException failure);

        void count(String operation, String result);

        /** What the client is told besides an operation's success. */
        default Optional<String> warning(Operation operation) {
            return Optional.empty();
        }
    }

    private final Server server;
    private final Clock clock;
    private final List<Item> results = new ArrayList<>();

    /** Every client understands the oldest version, if its own cannot be read. */
    private int minor;

    private Optional<String> placeholder = Optional.empty();

    /** The bytes that the response has left. */
    private int room = LONGEST_RESPONSE;

    Batch(Server server, Clock clock) {
        this.server = server;
        this.clock = clock;
    }

    /** The request's version is 1 and this. */
    int minor() {
        return minor;
    }

    /** The object that a payload names, or else the ID Placeholder. */
    Optional<String> findId(Item payload) {
        return payload.find(Tag.UNIQUE_IDENTIFIER).map(Item::asText).or(() -> placeholder);
    }

    String idIn(Item payload) {
        return findId(payload)
                .orElseThrow(
                        () -> ResultReason.MISSING_DATA.because(
                                "there is no Unique Identifier, and no earlier item of the batch has made or found exactly one object"));
    }

    void setPlaceholder(Optional<String> id) {
        placeholder = id;
    }

    static Item version(int minor) {
        return Item.structure(
                Tag.PROTOCOL_VERSION,
                Item.integer(Tag.PROTOCOL_VERSION_MAJOR, 1),
                Item.integer(Tag.PROTOCOL_VERSION_MINOR, minor));
    }

    byte[] respond(byte[] message) {
        Item request;
        try {
            request = Ttlv.decode(message);
        } catch (KmipException e) {
            return refuse(e);
        }
        try {
            run(request);
            return response();
        } catch (KmipException e) {
            return refuse(e);
        } finally {
            request.wipe();
        }
    }

    /** The response to a message of which nothing has been run. */
    byte[] refuse(KmipException failure) {
        server.count("other", label(failure.reason));
        results.add(failed(Item.structure(Tag.BATCH_ITEM), failure));
        return response();
    }

    private void run(Item request) {
        Item header = request.get(Tag.REQUEST_HEADER);
        readVersion(header.get(Tag.PROTOCOL_VERSION));
        List<Item> items = request.all(Tag.BATCH_ITEM);
        if (items.isEmpty()
                || items.size() > MOST_ITEMS
                || items.size() != header.get(Tag.BATCH_COUNT).asInteger()) {
            throw ResultReason.INVALID_MESSAGE.because(
                    "a message must have 1 to " + MOST_ITEMS + " batch items, and as many as its Batch Count says");
        }
        int onError = header.find(Tag.BATCH_ERROR_CONTINUATION_OPTION)
                .map(Item::asEnumeration)
                .orElse(STOP);
        if (onError != STOP && onError != CONTINUE && items.size() > 1) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because("a batch cannot be undone: use Stop or Continue");
        }
        // Some libraries send 0 for a field that is not set.
        header.find(Tag.MAXIMUM_RESPONSE_SIZE)
                .map(Item::asInteger)
                .filter(size -> size > 0)
                .ifPresent(size -> room = Math.min(size, room));
        room -= Ttlv.size(envelope());
        // All are read first, so that a malformed item cannot hide what earlier ones have done.
        List<Item> echoes = items.stream().map(Batch::echo).toList();
        for (int i = 0; i < items.size(); i++) {
            if (!perform(items.get(i), echoes.get(i)) && onError != CONTINUE) {
                break;
            }
        }
    }

    private void readVersion(Item version) {
        int major = version.get(Tag.PROTOCOL_VERSION_MAJOR).asInteger();
        int asked = version.get(Tag.PROTOCOL_VERSION_MINOR).asInteger();
        boolean isKnown = major == 1 && asked >= 0 && asked <= NEWEST_MINOR;
        minor = isKnown ? asked : NEWEST_MINOR;
        if (!isKnown) {
            throw ResultReason.INVALID_MESSAGE.because(
                    "FerroHSM speaks KMIP 1.0 to 1.4, not " + major + "." + asked + ": set the client to one of those");
        }
    }

    /** The beginning of an item's result. */
    private static Item echo(Item item) {
        Item result = Item.structure(
                Tag.BATCH_ITEM,
                Item.enumeration(Tag.OPERATION, item.get(Tag.OPERATION).asEnumeration()));
        item.find(Tag.UNIQUE_BATCH_ITEM_ID).ifPresent(result::with);
        return result;
    }

    private boolean perform(Item item, Item result) {
        Optional<Operation> operation = Operation.of(result.get(Tag.OPERATION).asEnumeration());
        String name = operation.map(Batch::label).orElse("other");
        results.add(result);
        try {
            Item status = Item.enumeration(Tag.RESULT_STATUS, SUCCESS);
            Item payload = Item.structure(Tag.RESPONSE_PAYLOAD).with(payloadOf(operation, item));
            if (Ttlv.size(result) + Ttlv.size(status) + Ttlv.size(payload) > room) {
                payload.wipe();
                throw ResultReason.RESPONSE_TOO_LARGE.because(
                        "the operation was run, but its result does not fit into the Maximum Response Size, or into 256 KiB");
            }
            result.with(status);
            operation
                    .flatMap(server::warning)
                    .map(Batch::message)
                    .filter(message -> Ttlv.size(result) + Ttlv.size(message) + Ttlv.size(payload) <= room)
                    .ifPresent(result::with);
            room -= Ttlv.size(result.with(payload));
            server.count(name, "success");
            return true;
        } catch (RuntimeException | Error e) {
            KmipException failure =
                    server.explain(e instanceof RuntimeException known ? known : InternalErrors.withId(e));
            // Otherwise a later item would act on an object that was not meant.
            placeholder = Optional.empty();
            room -= Ttlv.size(failed(result, failure));
            server.count(name, label(failure.reason));
            return false;
        }
    }

    private List<Item> payloadOf(Optional<Operation> known, Item item) {
        Operation operation = known.orElseThrow(() -> ResultReason.OPERATION_NOT_SUPPORTED.because(
                "FerroHSM does not have this operation: Query lists those that it has"));
        if (item.all(Tag.MESSAGE_EXTENSION).stream()
                .anyMatch(each -> each.get(Tag.CRITICALITY_INDICATOR).asFlag())) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because("FerroHSM knows no critical Message Extension");
        }
        return server.perform(operation, item.get(Tag.REQUEST_PAYLOAD).only(operation.fields), this);
    }

    /** There is always a message, because Percona's library crashes without one. */
    private static Item failed(Item result, KmipException failure) {

        return result.with(Item.enumeration(Tag.RESULT_STATUS, OPERATION_FAILED))
                .with(Item.enumeration(Tag.RESULT_REASON, failure.reason.code))
                .with(message(String.valueOf(failure.getMessage())));
    }

    private static Item message(String text) {
        return Item.text(Tag.RESULT_MESSAGE, text.substring(0, Math.min(text.length(), LONGEST_RESULT_MESSAGE)));
    }

    private Item envelope() {
        Item header = Item.structure(
                Tag.RESPONSE_HEADER,
                version(minor),
                Item.date(Tag.TIME_STAMP, clock.instant().getEpochSecond()),
                Item.integer(Tag.BATCH_COUNT, results.size()));
        return Item.structure(Tag.RESPONSE_MESSAGE, header).with(results);
    }

    private byte[] response() {
        Item response = envelope();
        byte[] encoded = Ttlv.encode(response);
        response.wipe();
        return encoded;
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
