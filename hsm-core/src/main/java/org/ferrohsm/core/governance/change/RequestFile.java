// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;

/**
 * A request exported as a file, for an approver who has no access to the store (docs/spec/approval.md, "Files"). The
 * file has version 1 if it contains only the request, 2 with the text of a change or a policy, and 3 with a list of
 * files.
 */
public record RequestFile(Request request, Optional<byte[]> text) {
    /** Returns the diff that approvers read; see {@link Difference#of(Request, Optional)}. */
    public List<Difference.Line> difference() {
        return Difference.of(request, text);
    }

    /**
     * Returns the files to be signed. It is empty unless the request is about a list of files and the list came with
     * it.
     */
    public Optional<RequestedFiles> files() {
        return text.filter(list -> FileList.isSubjectOf(request)).map(list -> FileList.of(request, list));
    }

    /**
     * Returns the requester's claim about each of the {@link #files}, by file name. The map is empty unless the
     * signatures are embedded in the files.
     */
    public Map<String, FileClaim> claims() {
        return files().isPresent() ? FileList.claims(text.orElseThrow()) : Map.of();
    }

    public String write() {
        byte[] encoded = request.encode();
        byte[] content = text.map(change -> ByteBuffer.allocate(Integer.BYTES + encoded.length + change.length)
                        .putInt(encoded.length)
                        .put(encoded)
                        .put(change)
                        .array())
                .orElse(encoded);
        int version = text.isEmpty() ? 1 : FileList.isSubjectOf(request) ? 3 : 2;
        return "ferrohsm-approval-request " + version + " " + request.id() + "\n"
                + Base64.getEncoder().encodeToString(content) + "\n";
    }

    /**
     * Parses the body of a request file: what follows its first line, after base64 decoding.
     *
     * @throws HsmException DATA_INVALID if the body is malformed
     */
    public static RequestFile decode(int version, byte[] content) {
        try {
            if (version == 1) {
                return new RequestFile(Request.decode(content), Optional.empty());
            }
            int length = content.length < Integer.BYTES
                    ? -1
                    : ByteBuffer.wrap(content).getInt();
            if (length < 0 || length > content.length - Integer.BYTES) {
                throw new CborException("the input ends early");
            }
            int end = Integer.BYTES + length;
            return new RequestFile(
                    Request.decode(Arrays.copyOfRange(content, Integer.BYTES, end)),
                    Optional.of(Arrays.copyOfRange(content, end, content.length)));
        } catch (CborException e) {
            throw Fault.DATA_INVALID.because("the request is damaged: " + e.getMessage(), e);
        }
    }
}
