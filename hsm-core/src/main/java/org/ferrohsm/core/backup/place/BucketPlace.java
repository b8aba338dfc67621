// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.core.anchor.AnchorSettings;
import org.ferrohsm.core.backup.place.PlaceException.Kind;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.core.remote.S3Requests;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * A backup place in an S3-compatible bucket. If the bucket has object lock, each file gets the bucket's default
 * retention period.
 */
public final class BucketPlace implements Place {
    private static final int MAX_PAGES = 10_000;
    private static final byte[] NOTHING = new byte[0];
    private static final Map<String, String> IF_ABSENT = Map.of("if-none-match", "*");

    private final Bucket bucket;
    private volatile boolean isProbed;

    /**
     * Creates the place for {@code https://host/bucket/prefix}. It uses the access key and region of the audit log's
     * anchors.
     */
    public BucketPlace(URI url, AnchorSettings settings, Retries retries) {
        this.bucket = new Bucket(url, settings, retries);
    }

    @Override
    public String name() {
        return bucket.name;
    }

    @Override
    public Optional<Path> folder() {
        return Optional.empty();
    }

    /**
     * Does nothing. Unlike an unmounted disk, an unreachable bucket does not look empty, so no marker has to tell the
     * two apart.
     */
    @Override
    public void setUp() {}

    /**
     * Checks that the bucket supports conditional writes, and can be read and listed. It writes the marker file up to
     * twice, and expects a refusal because the file exists. Without conditional writes, two nodes could overwrite each
     * other's files.
     */
    @Override
    public void probe() throws PlaceException {
        isProbed = false;
        // The first write may create the marker, so only a second success shows that overwriting is possible.
        for (int write = 1; create("PUT", FolderPlace.MARKER, "", FolderPlace.MARKER_TEXT.getBytes(UTF_8)); write++) {
            if (write == 2) {
                throw noConditionalWrites();
            }
        }
        read(FolderPlace.MARKER);
        list("none/");
        isProbed = true;
    }

    private PlaceException noConditionalWrites() {
        return new PlaceException(
                Kind.UNAVAILABLE,
                "the place " + name() + " has no conditional writes (If-None-Match), so one backup could overwrite"
                        + " another: upgrade its server, or name another place in backup.to",
                null);
    }

    @Override
    public List<Item> list(String prefix) throws PlaceException {
        List<Item> items = new ArrayList<>();
        eachPage(
                "",
                prefix,
                xml -> Bucket.elements(xml, "Contents")
                        .forEach(found -> item(found, prefix).ifPresent(items::add)));
        items.sort(Comparator.comparing(Item::name));
        return items;
    }

    @Override
    public List<String> folders(String prefix) throws PlaceException {
        List<String> paths = new ArrayList<>();
        eachPage(
                "delimiter=%2F&",
                prefix, xml -> {
                    Bucket.elements(xml, "CommonPrefixes")
                            .forEach(found -> Bucket.text(found, "Prefix").ifPresent(paths::add));
                    // A server that ignores the delimiter lists the files instead.
                    Bucket.elements(xml, "Contents")
                            .forEach(found -> Bucket.text(found, "Key").ifPresent(paths::add));
                });
        return FileNames.folders(bucket.prefix + prefix, paths.stream());
    }

    private void eachPage(String delimiter, String prefix, Consumer<String> reader) throws PlaceException {
        String next = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            HttpAnswer answer =
                    bucket.get(next + delimiter + "list-type=2&prefix=" + S3Requests.value(bucket.prefix + prefix));
            String xml = Bucket.body(answer);
            if (answer.status() != 200 || !xml.contains("</ListBucketResult>")) {
                throw bucket.refused("list the files", answer);
            }
            reader.accept(xml);
            if (!xml.contains("<IsTruncated>true<")) {
                return;
            }
            String token = Bucket.text(xml, "NextContinuationToken")
                    .orElseThrow(() -> bucket.refused("list all files", answer));
            next = "continuation-token=" + S3Requests.value(token) + "&";
        }
        throw new PlaceException(
                Kind.UNAVAILABLE, "the list of files in the place " + name() + " does not end: name a prefix", null);
    }

    private Optional<Item> item(String xml, String prefix) {
        return Bucket.text(xml, "Key")
                .filter(key -> key.startsWith(bucket.prefix + prefix))
                .map(key -> key.substring(bucket.prefix.length()))
                .filter(name -> FileNames.isValid(name) && !name.equals(FolderPlace.MARKER))
                .flatMap(name -> Bucket.text(xml, "Size")
                        .filter(size -> size.matches("\\d{1,18}"))
                        .map(size -> new Item(name, Long.parseLong(size))));
    }

    @Override
    public InputStream read(String name) throws PlaceException {
        return new Download(name);
    }

    @Override
    public void add(String name, InputStream content) throws PlaceException {
        if (!isProbed) {
            probe();
        }
        DigestInputStream in = new DigestInputStream(content, HostJce.sha256());
        try {
            // The HEAD request avoids uploading a file that already exists.
            if (head(name).isEmpty() && upload(name, in)) {
                return;
            }
            in.transferTo(OutputStream.nullOutputStream());
            MessageDigest stored = HostJce.sha256();
            new DigestInputStream(read(name), stored).transferTo(OutputStream.nullOutputStream());
            if (!Arrays.equals(stored.digest(), in.getMessageDigest().digest())) {
                throw PlaceException.taken(this, name);
            }
        } catch (PlaceException e) {
            throw e;
        } catch (IOException e) {
            throw new PlaceException(
                    Kind.UNAVAILABLE, "cannot send " + name + " to the place " + name() + ": " + e.getMessage(), e);
        }
    }

    private Optional<HttpAnswer> head(String name) throws PlaceException {
        HttpAnswer answer = bucket.send("HEAD", name, "", Map.of(), NOTHING);
        if (answer.status() == 200 || answer.status() == 404) {
            return Optional.of(answer).filter(found -> found.status() == 200);
        }
        // A response to HEAD has no body and so no error code. A GET of one byte fetches that code.
        HttpAnswer told = bucket.send("GET", name, "", Map.of("range", "bytes=0-0"), NOTHING);
        throw bucket.refused("look for " + name, told.status() >= 300 ? told : answer);
    }

    /** Uploads a file, in parts if it is large. Returns false if a file with this name already exists. */
    private boolean upload(String name, InputStream in) throws IOException {
        byte[] part = in.readNBytes(Bucket.PART);
        if (part.length < Bucket.PART) {
            return create("PUT", name, "", part);
        }
        HttpAnswer begun = bucket.send("POST", name, "uploads=", Map.of(), NOTHING);
        String upload = "uploadId="
                + S3Requests.value(Bucket.text(Bucket.body(begun), "UploadId")
                        .filter(id -> begun.status() == 200)
                        .orElseThrow(() -> bucket.refused("write " + name, begun)));
        boolean isDone = false;
        try {
            StringBuilder parts = new StringBuilder("<CompleteMultipartUpload>");
            for (int number = 1; part.length > 0; number++, part = in.readNBytes(Bucket.PART)) {
                HttpAnswer sent = bucket.send("PUT", name, "partNumber=" + number + "&" + upload, Map.of(), part);
                String tag = sent.header("etag")
                        .filter(found -> sent.status() == 200)
                        .orElseThrow(() -> bucket.refused("write " + name, sent));
                parts.append("<Part><PartNumber>" + number + "</PartNumber><ETag>" + tag + "</ETag></Part>");
            }
            isDone = create("POST", name, upload, (parts + "</CompleteMultipartUpload>").getBytes(UTF_8));
            return isDone;
        } finally {
            if (!isDone) {
                abort(name, upload);
            }
        }
    }

    private boolean create(String method, String name, String query, byte[] body) throws PlaceException {
        HttpAnswer answer = bucket.send(method, name, query, IF_ABSENT, body);
        if (answer.status() == 501) {
            throw noConditionalWrites();
        }
        // S3 can send the status 200 and then report in the body that completing a multipart upload failed.
        if (answer.status() != 412
                && (answer.status() != 200 || Bucket.body(answer).contains("<Error>"))) {
            throw bucket.refused("write " + name, answer);
        }
        return answer.status() == 200;
    }

    private void abort(String name, String upload) {
        try {
            bucket.send("DELETE", name, upload, Map.of(), NOTHING);
        } catch (PlaceException e) {
            // The caller reports why the upload failed. Leftover parts use space, but never appear as a file.
        }
    }

    /**
     * Deletes a file by its version id, if it has one. In a versioned bucket, a plain DELETE would only hide the file
     * and keep its bytes.
     */
    @Override
    public void delete(String name) throws PlaceException {
        Optional<HttpAnswer> found = head(name);
        if (found.isEmpty()) {
            return;
        }
        String version = found.get()
                .header("x-amz-version-id")
                .map(id -> "versionId=" + S3Requests.value(id))
                .orElse("");
        HttpAnswer answer = bucket.send("DELETE", name, version, Map.of(), NOTHING);
        if (answer.status() / 100 == 2 || answer.status() == 404) {
            return;
        }
        PlaceException refusal = bucket.refused("delete " + name, answer);
        throw answer.status() / 100 == 4 && isKnownLocked()
                ? new PlaceException(Kind.LOCKED, refusal.getMessage() + "; the bucket has object lock", null)
                : refusal;
    }

    private boolean isKnownLocked() {
        try {
            return isLocked();
        } catch (PlaceException e) {
            // The access key may lack the permission to ask for object lock. The caller still reports the refused
            // deletion.
            return false;
        }
    }

    @Override
    public boolean isLocked() throws PlaceException {
        HttpAnswer answer = bucket.get("object-lock=");
        String xml = Bucket.body(answer);
        if (answer.status() == 200) {
            return Bucket.text(xml, "ObjectLockEnabled").equals(Optional.of("Enabled"));
        }
        if (answer.status() == 501 || xml.contains("ObjectLockConfigurationNotFound")) {
            return false;
        }
        throw bucket.refused("ask for object lock (s3:GetBucketObjectLockConfiguration)", answer);
    }

    /** A stream that downloads a file with one range request per part. A short part ends the file. */
    private final class Download extends InputStream {
        private final String name;
        private byte[] part = NOTHING;
        private int next;
        private long fetched;
        private boolean ended;

        Download(String name) throws PlaceException {
            this.name = name;
            fetch();
        }

        private void fetch() throws PlaceException {
            String range = "bytes=" + fetched + "-" + (fetched + Bucket.PART - 1);
            HttpAnswer answer = bucket.send("GET", name, "", Map.of("range", range), NOTHING);
            if (answer.status() == 404 && !Bucket.body(answer).contains("NoSuchBucket")) {
                throw PlaceException.noSuchFile(BucketPlace.this, name);
            }
            boolean isWhole = answer.status() == 200 && fetched == 0;
            if (!isWhole && answer.status() != 206 && answer.status() != 416) {
                throw bucket.refused("read " + name, answer);
            }
            part = answer.status() == 416 ? NOTHING : answer.body();
            next = 0;
            fetched += part.length;
            ended = isWhole || part.length < Bucket.PART;
        }

        @Override
        public int read() throws PlaceException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws PlaceException {
            if (next == part.length && !ended) {
                fetch();
            }
            int count = Math.min(length, part.length - next);
            System.arraycopy(part, next, bytes, offset, count);
            next += count;
            return count == 0 && length > 0 ? -1 : count;
        }
    }
}
