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
import org.ferrohsm.core.governance.policy.GovernedOperation;

/** A request on its way to an approver who has no store (docs/spec/approval.md, "Files"). With a text, it has version 2, and with a list of files, 3. */
public record RequestFile(Request request, Optional<byte[]> text) {
    /** See {@link Difference#of(Request, Optional)}. */
    public List<Difference.Line> difference() {
        return Difference.of(request, text);
    }

    /**
     * The file as older releases can read it.
     *
     * @throws HsmException ARGUMENTS_BAD for a change, which nobody can sign without its text
     */
    public RequestFile withoutText() {
        if (request.subject().operation() == GovernedOperation.CHANGE) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a change cannot be signed without its text, which only format 2 has: upgrade the approver's command");
        }
        if (FileList.isSubjectOf(request)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "format 1 has no room for the list of files that approvers must check: upgrade the approver's command");
        }
        return new RequestFile(request, Optional.empty());
    }

    /** Empty unless the request is about a list of files, and that came with it. */
    public Optional<RequestedFiles> files() {
        return text.filter(list -> FileList.isSubjectOf(request)).map(list -> FileList.of(request, list));
    }

    /** What the requester says about each of {@link #files}, by its name. Empty unless the signatures go inside the files. */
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
     * Reads what follows a file's first line, once its base64 is decoded.
     *
     * @throws HsmException DATA_INVALID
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
