// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.remote.AccessKey;
import org.ferrohsm.core.remote.RequestSigner;
import org.ferrohsm.core.remote.S3Requests;
import org.ferrohsm.crypto.engine.Engines;

/**
 * A bucket of an S3-compatible store with object lock: an object for each checkpoint, which nobody can delete or overwrite
 * before its time (mode COMPLIANCE). Path-style addresses, AWS signature version 4.
 */
final class ObjectStoreAnchor implements Anchor {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss'Z'").withZone(ZoneOffset.UTC);
    private static final String MODE = "x-amz-object-lock-mode";
    private static final String UNTIL = "x-amz-object-lock-retain-until-date";

    private static final Pattern LISTED = Pattern.compile("/(" + CheckpointNames.PATTERN + ")\\.checkpoint</Key>");
    private static final Pattern MODIFIED = Pattern.compile("<LastModified>([^<]*)<");
    private static final int READ_AT_EACH_END = 8;
    private static final int MOST_PAGES = 16;

    /** An object in a listing. The texts of times sort as the times do. */
    private record Listed(String name, long size, String modified) {}

    private final String name;
    private final URI bucket;
    private final long days;
    private final Supplier<AccessKey> keys;
    private final String region;
    private final Engines engines;
    private final Clock clock;
    private final HttpCall http;

    /**
     * An anchor.
     *
     * @param bucket {@code https://host/bucket/prefix}
     */
    ObjectStoreAnchor(String name, URI bucket, HttpCall http, Supplier<AccessKey> keys, AnchorSettings settings) {
        this.name = name;
        this.bucket = bucket;
        this.http = http;
        this.days = settings.s3Days();
        this.keys = keys;
        this.region = settings.s3Region();
        this.engines = settings.engines();
        this.clock = settings.clock();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void keep(Statement statement) throws AnchorException {
        Checkpoint checkpoint = statement.checkpoint();
        if (!keepAs(CheckpointNames.usual(checkpoint.size()), statement, true)) {
            keepAs(CheckpointNames.second(checkpoint), statement, false);
        }
    }

    /** Returns false if the name {@code isShared} with other histories, and one of them has taken it or may have. */
    private boolean keepAs(String objectName, Statement statement, boolean isShared) throws AnchorException {
        byte[] note = statement.note().format().getBytes(UTF_8);
        URI object = url(RequestSigner.encode(path(statement.checkpoint().origin(), objectName)));
        // Look first: every PUT makes another version that nobody can delete.
        HttpAnswer stored = read("HEAD", object);
        if (stored.status() == 200) {
            requireLocked(object, stored);
            HttpAnswer content = content(object);
            if (Arrays.equals(content.body(), note)) {
                return true;
            }
            List<SignedNote> kept = HttpCall.note(content).stream().toList();
            statement.requireMatch(kept);
            if (isShared && CheckpointNames.isTaken(statement.checkpoint(), kept)) {
                return false;
            }
        } else if (stored.status() >= 500) {
            throw refused(object, stored);
        }
        boolean isWritten = put(object, note, stored.status() != 200);
        stored = read("HEAD", object);
        // A key that may only write cannot check. S3 itself refuses the PUT if the bucket has no object lock.
        if (stored.status() != 403) {
            requireLocked(object, stored);
        }
        return isWritten
                || (stored.status() == 200 && Arrays.equals(content(object).body(), note));
    }

    /** Empty for a key that may not list or read the bucket. */
    @Override
    public Optional<List<SignedNote>> fetch(String origin, long compared) throws AnchorException {
        List<SignedNote> notes = new ArrayList<>();
        Optional<List<Listed>> listed = list(origin, compared);
        for (Listed object : choose(listed.orElse(List.of()), compared)) {
            HttpAnswer answer = read("GET", url(RequestSigner.encode(path(origin, object.name))));
            if (answer.status() != 200) {
                return Optional.empty();
            }
            HttpCall.note(answer).ifPresent(notes::add);
        }
        return listed.map(all -> notes);
    }

    /** The checkpoints from the size {@code from} on, by their names (ListObjectsV2). */
    private Optional<List<Listed>> list(String origin, long from) throws AnchorException {
        List<Listed> listed = new ArrayList<>();
        String last = CheckpointNames.usual(Math.max(0, from - 1));
        for (int page = 0; page < MOST_PAGES; page++) {
            String[] bucketAndKey = path(origin, last).substring(1).split("/", 2);
            String after = bucketAndKey[1];
            String prefix = after.substring(0, after.lastIndexOf('/') + 1);
            HttpAnswer answer = read(
                    "GET",
                    url("/" + RequestSigner.encode(bucketAndKey[0]) + "?list-type=2&prefix=" + S3Requests.value(prefix)
                            + "&start-after=" + S3Requests.value(after)));
            String body = new String(answer.body(), UTF_8);
            if (answer.status() != 200 || !body.contains("<ListBucketResult")) {
                return Optional.empty();
            }
            List<Listed> more = Stream.of(body.split("<Contents>", -1))
                    .flatMap(ObjectStoreAnchor::parse)
                    .toList();
            listed.addAll(more);
            if (more.isEmpty() || !body.contains("<IsTruncated>true<")) {
                break;
            }
            last = more.get(more.size() - 1).name;
        }
        return Optional.of(listed);
    }

    private static Stream<Listed> parse(String entry) {
        Matcher modified = MODIFIED.matcher(entry);
        String time = modified.find() ? modified.group(1) : "";
        return LISTED.matcher(entry).results().map(key -> new Listed(key.group(1), Long.parseLong(key.group(2)), time));
    }

    /**
     * Another branch of the log begins right after what was compared, and the last ones show how far it goes. This history's newest can
     * be anywhere among those of another, so only their times show them.
     */
    private static List<Listed> choose(List<Listed> listed, long compared) {
        List<Listed> newest = Arrivals.choose(
                listed.stream().sorted(Comparator.comparing(Listed::modified)).toList(), Listed::size, compared);
        return IntStream.range(0, listed.size())
                .filter(i ->
                        i < READ_AT_EACH_END || i >= listed.size() - READ_AT_EACH_END || newest.contains(listed.get(i)))
                .mapToObj(listed::get)
                .toList();
    }

    private String path(String origin, String objectName) {
        return bucket.getPath().replaceFirst("/+$", "") + "/" + origin + "/" + objectName + ".checkpoint";
    }

    private URI url(String encoded) {
        return S3Requests.url(bucket, encoded);
    }

    private HttpAnswer content(URI object) throws AnchorException {
        HttpAnswer answer = read("GET", object);
        if (answer.status() != 200) {
            throw refused(object, answer);
        }
        return answer;
    }

    private HttpAnswer read(String method, URI object) throws AnchorException {
        return send(method, object, new TreeMap<>(), new byte[0], clock.instant());
    }

    /** Returns false if the object exists, and has stayed as it was. */
    private boolean put(URI object, byte[] note, boolean onlyIfAbsent) throws AnchorException {
        Instant now = clock.instant();
        TreeMap<String, String> headers = new TreeMap<>();
        headers.put(
                "content-md5",
                Base64.getEncoder().encodeToString(engines.digest("MD5").digest(note)));
        headers.put("content-type", "text/plain; charset=utf-8");
        headers.put(MODE, "COMPLIANCE");
        headers.put(UNTIL, TIME.format(now.plus(days, ChronoUnit.DAYS)));
        if (onlyIfAbsent) {
            headers.put("if-none-match", "*");
        }
        HttpAnswer put = send("PUT", object, headers, note, now);
        if (onlyIfAbsent && put.status() == 501) {
            // This server has no conditional writes.
            return put(object, note, false);
        }
        if (put.status() != 200 && put.status() != 412) {
            throw refused(object, put);
        }
        return put.status() == 200;
    }

    private static void requireLocked(URI object, HttpAnswer stored) throws AnchorException {
        if (stored.status() != 200) {
            throw refused(object, stored);
        }
        if (!stored.header(MODE).equals(Optional.of("COMPLIANCE"))
                || stored.header(UNTIL).isEmpty()) {
            throw new AnchorException(
                    "the object is not locked, or the key cannot see its lock: allow s3:GetObjectRetention, or turn on object lock and delete "
                            + object,
                    null);
        }
    }

    /** The cause comes first because records cut long texts. */
    private static AnchorException refused(URI object, HttpAnswer answer) {
        return new AnchorException(S3Requests.refusal(answer) + ": " + object, null);
    }

    private HttpAnswer send(String method, URI object, SortedMap<String, String> headers, byte[] body, Instant now)
            throws AnchorException {
        AccessKey key;
        try {
            key = keys.get();
        } catch (HsmException e) {
            throw new AnchorException(String.valueOf(e.getMessage()), e);
        }
        return http.send(method, object, key.sign(region, "s3", method, object, headers, body, now), body);
    }
}
