// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.internal.MalformedMessageException;
import org.jspecify.annotations.Nullable;

/** The options of an answer to a network client: what it must know to go on at another node (docs/spec/remote.md, "Answers"). */
public final class Report {
    private static final int COUNT = 1;
    private static final int STORED = 2;
    private static final int READABLE = 3;
    private static final int REASON = 4;
    private static final int REQUEST = 5;
    private static final int OPERATIONS = 6;
    private static final int KEPT = 7;
    private static final int CLIENT = 8;
    private static final int NODE = 9;
    private static final int CAUSE = 10;

    /** A session object that the client may create again. */
    public record ReadableObject(long handle, boolean isPrivate) {}

    private final List<KnownObject> stored = new ArrayList<>();
    private final List<ReadableObject> readable = new ArrayList<>();
    private int flags;
    private long count;
    private OptionalLong operations = OptionalLong.empty();
    private OptionalLong kept = OptionalLong.empty();
    private String client = "";
    private String node = "";
    private String reason = "";
    private String cause = "";
    private @Nullable UUID request;

    /** Skips entries that it does not know, and throws DEVICE_ERROR for malformed ones. */
    public static Report decode(byte[] options) {
        Report report = new Report();
        ByteBuffer bytes = ByteBuffer.wrap(options);
        try {
            report.flags = bytes.hasRemaining() ? Byte.toUnsignedInt(bytes.get()) : 0;
            while (bytes.hasRemaining()) {
                int tag = bytes.get();
                int length = bytes.getInt();
                report.take(tag, bytes.slice(bytes.position(), length));
                bytes.position(bytes.position() + length);
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw MalformedMessageException.because("an answer's options cannot be read");
        }
        return report;
    }

    private void take(int tag, ByteBuffer content) {
        switch (tag) {
            case COUNT -> count = content.getLong();
            case STORED -> stored.addAll(KnownObject.decode(content));
            case READABLE -> readable.add(new ReadableObject(content.getLong(), content.get() != 0));
            case REASON -> reason = StandardCharsets.UTF_8.decode(content).toString();
            case REQUEST ->
                request = UUID.fromString(StandardCharsets.UTF_8.decode(content).toString());
            case OPERATIONS -> operations = OptionalLong.of(content.getLong());
            case KEPT -> kept = OptionalLong.of(content.getLong());
            case CLIENT -> client = StandardCharsets.UTF_8.decode(content).toString();
            case NODE -> node = StandardCharsets.UTF_8.decode(content).toString();
            case CAUSE -> cause = StandardCharsets.UTF_8.decode(content).toString();
            default -> {}
        }
    }

    public byte[] encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(flags);
        if (count != 0) {
            entry(out, COUNT, bytesOf(count));
        }
        if (!stored.isEmpty()) {
            entry(out, STORED, KnownObject.encode(stored));
        }
        for (ReadableObject object : readable) {
            ByteBuffer content = ByteBuffer.allocate(Long.BYTES + 1).putLong(object.handle);
            entry(out, READABLE, content.put((byte) (object.isPrivate ? 1 : 0)).array());
        }
        text(out, REASON, reason);
        if (request != null) {
            entry(out, REQUEST, request.toString().getBytes(StandardCharsets.UTF_8));
        }
        operations.ifPresent(running -> entry(out, OPERATIONS, bytesOf(running)));
        kept.ifPresent(seconds -> entry(out, KEPT, bytesOf(seconds)));
        text(out, CLIENT, client);
        text(out, NODE, node);
        text(out, CAUSE, cause);
        return out.toByteArray();
    }

    private static void text(ByteArrayOutputStream out, int tag, String text) {
        if (!text.isEmpty()) {
            entry(out, tag, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void entry(ByteArrayOutputStream out, int tag, byte[] content) {
        out.write(tag);
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(content.length).array());
        out.writeBytes(content);
    }

    private static byte[] bytesOf(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** Sets one of the flags in {@link Remote}. */
    public void set(int flag) {
        flags |= flag;
    }

    public boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** How many handles the application has made; 0 if the answer gives none. */
    public long count() {
        return count;
    }

    public void count(long made) {
        count = made;
    }

    public List<KnownObject> stored() {
        return stored;
    }

    public List<ReadableObject> readable() {
        return readable;
    }

    /** What runs in the call's session, as flags of C_SessionCancel. */
    public OptionalLong operations() {
        return operations;
    }

    public void operations(long running) {
        operations = OptionalLong.of(running);
        if (running != 0) {
            set(Remote.RUNNING);
        }
    }

    /** For how many seconds the node keeps an application without connections. Only the answer to C_Attach has it. */
    public OptionalLong kept() {
        return kept;
    }

    public void kept(long seconds) {
        kept = OptionalLong.of(seconds);
    }

    /** What the connections of one client have in common, or empty. */
    public String client() {
        return client;
    }

    public void client(String id) {
        client = id;
    }

    /** The name of the node that has answered C_Attach, or empty. */
    public String node() {
        return node;
    }

    public void node(String name) {
        node = name;
    }

    public void failed(HsmException failure) {
        reason = String.valueOf(failure.getMessage());
        request = failure.request();
        cause = FailureCause.of(failure);
    }

    /** Why the call failed, or empty. */
    public String reason() {
        return reason;
    }

    /** The request for approval that the call waits for. */
    public Optional<UUID> request() {
        return Optional.ofNullable(request);
    }

    /** The {@link FailureCause}, or empty. */
    public String cause() {
        return cause;
    }
}
