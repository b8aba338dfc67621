// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.fault;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The one exception that hsm-core throws on purpose. The fault goes to the caller as a code; the detail, which never
 * holds secret bytes, goes to people: logs, the command line, Java callers.
 */
public final class HsmException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Fault fault;
    private final @Nullable UUID request;
    private final @Nullable Reason reason;
    private final @Nullable UUID subject;

    HsmException(Fault fault, String detail, @Nullable Throwable cause, @Nullable UUID request) {
        super(detail, cause);
        this.fault = fault;
        this.request = request;
        this.reason = request != null && fault == Fault.FUNCTION_REJECTED ? Reason.APPROVAL_REQUIRED : null;
        this.subject = reason == null ? null : request;
    }

    HsmException(Reason reason, Fault fault, String detail, @Nullable UUID subject) {
        super(detail);
        this.fault = fault;
        this.request = null;
        this.reason = reason;
        this.subject = subject;
    }

    private HsmException(String detail, HsmException original) {
        super(detail, original.getCause());
        this.fault = original.fault;
        this.request = original.request;
        this.reason = original.reason;
        this.subject = original.subject;
    }

    /** The same failure, with words before its message that say where it happened. */
    public HsmException withPrefix(String words) {
        return new HsmException(words + getMessage(), this);
    }

    /** Which of its fault's causes this is, if that is known. */
    public Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    /** The request for approval that the {@link #reason} is about. */
    public Optional<UUID> subject() {
        return Optional.ofNullable(subject);
    }

    /** The request for approval that waits because of this, null if none does. */
    public @Nullable UUID request() {
        return request;
    }

    /** What went wrong. */
    public Fault fault() {
        return fault;
    }
}
