// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.crypto.engine.Engines;

/** An rpm package: a lead, a header with signatures, the header that is signed, and the payload. */
final class RpmPackage {
    private static final int MAGIC = 0xedabeedb;
    private static final int LEAD = 96;
    private static final int INTRO = 16;
    private static final int ENTRY = 16;
    private static final int LONGEST_HEADER = 256 << 20;

    private static final int COMPRESSOR = 1125;
    private static final int PAYLOAD_DIGEST = 5092;
    private static final int PAYLOAD_ALGORITHM = 5093;
    private static final int UNPACKED_DIGEST = 5097;
    private static final int SHA_256 = 8;

    /** The tags with the payload's checksums, as it is and uncompressed. The later ones are those of rpm 6. */
    private static final Map<Integer, String> PACKED =
            Map.of(PAYLOAD_DIGEST, "SHA-256", 5121, "SHA-512", 5123, "SHA3-256");

    private static final Map<Integer, String> UNPACKED =
            Map.of(UNPACKED_DIGEST, "SHA-256", 5122, "SHA-512", 5124, "SHA3-256");

    /** For each compression that Java lacks, the program that undoes it. */
    private static final Map<String, String> PROGRAMS =
            Map.of("xz", "xz", "lzma", "xz", "zstd", "zstd", "bzip2", "bzip2");

    private record Entry(int tag, int position) {}

    private final Path file;
    private final Engines engines;
    private final long start;
    private final byte[] header;

    RpmPackage(Path file, Engines engines) throws IOException {
        this.file = file;
        this.engines = engines;
        start = (LEAD + headerLength(LEAD) + 7) / 8 * 8;
        try (InputStream in = from(start)) {
            header = in.readNBytes((int) Math.min(headerLength(start), LONGEST_HEADER));
        }
    }

    /** The name counts too: an archive that is read from its end can begin like a package. */
    static boolean isOne(Path file, byte[] start) {
        return file.toString().endsWith(".rpm")
                && start.length > LEAD
                && ByteBuffer.wrap(start).getInt() == MAGIC
                && Files.isRegularFile(file);
    }

    String checksumOfHeader(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest(header));
    }

    String checksumOfHeaderAndPayload(MessageDigest digest) throws IOException {
        try (InputStream in = from(start)) {
            return checksum(in, digest);
        }
    }

    /** Why a signature of the header would vouch for another payload. rpm accepts one that has any of the header's checksums. */
    Optional<String> objection() throws IOException {
        List<Entry> entries = entries();
        if (entries.stream().noneMatch(each -> PACKED.containsKey(each.tag))
                || entries.stream()
                        .anyMatch(each -> each.tag == PAYLOAD_ALGORITHM
                                && (each.position > header.length - Integer.BYTES
                                        || ByteBuffer.wrap(header).getInt(each.position) != SHA_256))) {
            return Optional.of("the package's header has no SHA-256 of the payload: build it with rpm 4.14 or later");
        }
        Optional<String> compressor = entries.stream()
                .filter(each -> each.tag == COMPRESSOR)
                .map(this::text)
                .findFirst();
        for (Entry entry : entries) {
            String hash = PACKED.getOrDefault(entry.tag, UNPACKED.get(entry.tag));
            if (hash == null) {
                continue;
            }
            MessageDigest digest = engines.digest(hash);
            String found;
            try (InputStream payload = from(start + header.length)) {
                found = PACKED.containsKey(entry.tag)
                        ? checksum(payload, digest)
                        : unpacked(payload, compressor.orElse(""), digest);
            }
            if (found.isEmpty() || !found.equalsIgnoreCase(text(entry))) {
                return Optional.of("the package's payload is not the one whose checksum its header has");
            }
        }
        return Optional.empty();
    }

    /** Empty if the payload is damaged. */
    private static String unpacked(InputStream payload, String compressor, MessageDigest digest) throws IOException {
        String program = PROGRAMS.get(compressor);
        if (program != null) {
            return unpackedBy(program, payload, digest);
        }
        PushbackInputStream in = new PushbackInputStream(payload, 2);
        byte[] magic = in.readNBytes(2);
        in.unread(magic);
        try {
            return checksum(
                    Arrays.equals(magic, new byte[] {0x1f, (byte) 0x8b}) ? new GZIPInputStream(in) : in, digest);
        } catch (ZipException | EOFException e) {
            return "";
        }
    }

    private static String unpackedBy(String program, InputStream payload, MessageDigest digest) throws IOException {
        Process process;
        try {
            process = new ProcessBuilder(program, "-dc")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "the package's payload cannot be checked without the program " + program + ": install it");
        }
        try (InputStream out = process.getInputStream()) {
            CompletableFuture<Boolean> fed =
                    CompletableFuture.supplyAsync(() -> feed(payload, process), task -> new Thread(task).start());
            String checksum = checksum(out, digest);
            return fed.join() && process.onExit().join().exitValue() == 0 ? checksum : "";
        } finally {
            process.destroy();
        }
    }

    private static boolean feed(InputStream payload, Process process) {
        try (OutputStream in = process.getOutputStream()) {
            payload.transferTo(in);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Each has a tag, a type, the offset of its data and a count. */
    private List<Entry> entries() {
        ByteBuffer bytes = ByteBuffer.wrap(header);
        long data = header.length < INTRO ? 0 : INTRO + ENTRY * Integer.toUnsignedLong(bytes.getInt(8));
        List<Entry> entries = new ArrayList<>();
        for (int at = INTRO; at + ENTRY <= Math.min(data, header.length); at += ENTRY) {
            long position = data + Integer.toUnsignedLong(bytes.getInt(at + 8));
            entries.add(new Entry(bytes.getInt(at), (int) Math.min(position, header.length)));
        }
        return entries;
    }

    private String text(Entry entry) {
        int end = entry.position;
        while (end < header.length && header[end] != 0) {
            end++;
        }
        return new String(header, entry.position, end - entry.position, UTF_8);
    }

    /** A header has 16 bytes that end with the number of its entries and the length of their data. */
    private long headerLength(long at) throws IOException {
        try (InputStream in = from(at)) {
            ByteBuffer intro = ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(INTRO), INTRO));
            return INTRO + ENTRY * Integer.toUnsignedLong(intro.getInt(8)) + Integer.toUnsignedLong(intro.getInt(12));
        }
    }

    private InputStream from(long position) throws IOException {
        SeekableByteChannel channel = Files.newByteChannel(file);
        return Channels.newInputStream(channel.position(Math.min(position, channel.size())));
    }

    private static String checksum(InputStream in, MessageDigest digest) throws IOException {
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }
}
