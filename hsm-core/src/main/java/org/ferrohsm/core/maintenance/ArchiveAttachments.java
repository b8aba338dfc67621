// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.admin.AuditOperations.EndedRequest;
import org.ferrohsm.core.admin.AuditOperations.RequestId;
import org.ferrohsm.core.anchor.Receipts;
import org.ferrohsm.core.governance.EndedRequests;

/**
 * What belongs to archived records and is not in the log: ended requests, and the anchors' receipts (docs/spec/audit.md). After a prune,
 * {@link #write} copies them, and {@link #remove} deletes them once the copy is safe. What an interrupted run leaves goes with the next.
 */
public final class ArchiveAttachments {
    /** Follows the name of the archive. */
    public static final String SUFFIX = ".zip";

    private static final String FORMAT = "ferrohsm-archive-attachments 1\n";
    private static final int BATCH = 256;

    private final Function<Optional<RequestId>, List<EndedRequest>> pages;
    private final Consumer<List<RequestId>> removal;
    private final Path anchorFolder;
    private final List<Path> receipts;
    private final List<RequestId> written = new ArrayList<>();

    private ArchiveAttachments(
            Function<Optional<RequestId>, List<EndedRequest>> pages,
            Consumer<List<RequestId>> removal,
            Path anchorFolder,
            long first)
            throws IOException {
        this.pages = pages;
        this.removal = removal;
        this.anchorFolder = anchorFolder;
        this.receipts = Receipts.before(anchorFolder, first);
    }

    /** {@code first} is the number of the first record that is still in the store. */
    public static ArchiveAttachments of(EndedRequests requests, Path anchorFolder, long first) throws IOException {
        return new ArchiveAttachments(requests::page, requests::remove, anchorFolder, first);
    }

    /** The same for a store that a daemon may have. */
    public static ArchiveAttachments of(AuditOperations audit, Path anchorFolder, long first) throws IOException {
        return new ArchiveAttachments(audit::endedRequests, audit::removeRequests, anchorFolder, first);
    }

    public boolean isEmpty() {
        return receipts.isEmpty() && pages.apply(Optional.empty()).isEmpty();
    }

    /** Writes a ZIP file, and leaves {@code out} open. */
    public void write(OutputStream out) throws IOException {
        written.clear();
        ZipOutputStream zip = new ZipOutputStream(out);
        add(zip, "format", FORMAT.getBytes(US_ASCII));
        List<EndedRequest> page = pages.apply(Optional.empty());
        while (!page.isEmpty()) {
            for (EndedRequest request : page) {
                String name =
                        "requests/" + request.id().token() + "/" + request.id().request();
                add(zip, name + ".cbor", request.record());
                if (request.text().isPresent()) {
                    add(zip, name + ".text", request.text().get());
                }
                written.add(request.id());
            }
            page = pages.apply(Optional.of(written.get(written.size() - 1)));
        }
        for (Path receipt : receipts) {
            Path name = anchorFolder.relativize(receipt);
            add(zip, "receipts/" + name.getName(0) + "/" + name.getName(1), Files.readAllBytes(receipt));
        }
        zip.finish();
        zip.flush();
    }

    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
        zip.closeEntry();
    }

    /** Deletes what has been written. */
    public void remove() throws IOException {
        for (int from = 0; from < written.size(); from += BATCH) {
            removal.accept(written.subList(from, Math.min(written.size(), from + BATCH)));
        }
        for (Path receipt : receipts) {
            Files.deleteIfExists(receipt);
        }
    }
}
