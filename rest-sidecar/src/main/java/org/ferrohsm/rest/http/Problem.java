// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.UUID;
import org.eclipse.jetty.http.HttpStatus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.jspecify.annotations.Nullable;

/** A failed request. Its message goes to the caller, and never repeats a credential or the caller's data. */
public final class Problem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;
    private final String label;
    private @Nullable Reason reason;
    private @Nullable UUID request;
    private @Nullable String page;
    private @Nullable Fault fault;

    public Problem(int status, String code, String detail) {
        this(status, code, code, detail);
    }

    private Problem(int status, String code, String label, String detail) {
        super(detail, null, false, false);
        this.status = status;
        this.code = code;
        this.label = label;
    }

    public static Problem invalid(String detail) {
        return new Problem(400, "invalid-request", detail);
    }

    public static Problem unauthenticated(String label, String detail) {
        return new Problem(401, "unauthenticated", label, detail);
    }

    public static Problem notFound(String detail) {
        return new Problem(404, "not-found", detail);
    }

    /** What a failure means to the caller. The details of a 5xx can name files, so they only go to the log. */
    public static Problem of(RuntimeException failure) {
        if (failure instanceof Problem problem) {
            return problem;
        }
        HsmException known = failure instanceof HsmException hsm ? hsm : Fault.GENERAL_ERROR.because("");
        String detail = String.valueOf(known.getMessage());
        Reason reason = known.reason().orElse(null);
        Problem problem = switch (reason) {
            // The command exits as for any other refusal by the policy, but here it is the request that is wrong.
            case UNKNOWN_TAG -> new Problem(422, "unsuitable", detail);
            case COSIGNERS_UNAVAILABLE -> new Problem(503, "cosigners-unavailable", detail);
            case NOT_SAVED -> new Problem(503, "not-saved", detail);
            case null, default -> of(known.fault(), detail);
        };
        // Like its detail, a ciphertext's fault could tell an attacker which check has failed.
        problem.fault = problem.code.equals("invalid-ciphertext") ? null : known.fault();
        problem.reason = reason;
        problem.request = known.subject().orElse(null);
        return problem;
    }

    /** The same problem in other words. */
    public Problem saying(String detail) {
        Problem other = new Problem(status, code, label, detail);
        other.fault = fault;
        other.reason = reason;
        other.request = request;
        other.page = page;
        return other;
    }

    /** Where people decide a request for approval. {@code url} is the service's own. */
    public static String page(String url, UUID request) {
        return url + "/#/requests/" + request;
    }

    /** Adds the link to the request for approval that this is about, if there is one. */
    public Problem linkedAt(String url) {
        page = request == null ? null : page(url, request);
        return this;
    }

    private static Problem of(Fault fault, String detail) {
        return switch (fault) {
            case ARGUMENTS_BAD,
                    ATTRIBUTE_READ_ONLY,
                    ATTRIBUTE_TYPE_INVALID,
                    ATTRIBUTE_VALUE_INVALID,
                    KEY_SIZE_RANGE,
                    KEY_INDIGESTIBLE,
                    KEY_NOT_NEEDED,
                    MECHANISM_PARAM_INVALID,
                    SIGNATURE_INVALID,
                    SIGNATURE_LEN_RANGE,
                    TEMPLATE_INCOMPLETE,
                    TEMPLATE_INCONSISTENT,
                    UNWRAPPING_KEY_SIZE_RANGE,
                    UNWRAPPING_KEY_TYPE_INCONSISTENT,
                    WRAPPING_KEY_SIZE_RANGE,
                    WRAPPING_KEY_TYPE_INCONSISTENT,
                    DOMAIN_PARAMS_INVALID,
                    CURVE_NOT_SUPPORTED,
                    PUBLIC_KEY_INVALID -> invalid(detail);
            case KEY_TYPE_INCONSISTENT, KEY_FUNCTION_NOT_PERMITTED, DATA_INVALID, DATA_LEN_RANGE, MECHANISM_INVALID ->
                new Problem(422, "unsuitable", detail);
            case ENCRYPTED_DATA_INVALID, ENCRYPTED_DATA_LEN_RANGE, WRAPPED_KEY_INVALID, WRAPPED_KEY_LEN_RANGE ->
                new Problem(
                        422,
                        "invalid-ciphertext",
                        "the ciphertext is damaged, or was made with another key or other associated data");
            case PIN_INCORRECT, PIN_INVALID, PIN_LEN_RANGE, PIN_LOCKED -> unauthenticated("credential", detail);
            case ACTION_PROHIBITED, ATTRIBUTE_SENSITIVE, KEY_NOT_WRAPPABLE, KEY_UNEXTRACTABLE ->
                new Problem(403, "forbidden", detail);
            case FUNCTION_REJECTED -> new Problem(403, "rejected", detail);
            case KEY_HANDLE_INVALID,
                    OBJECT_HANDLE_INVALID,
                    UNWRAPPING_KEY_HANDLE_INVALID,
                    WRAPPING_KEY_HANDLE_INVALID -> notFound(detail);
            case OPERATION_ACTIVE -> new Problem(409, "conflict", detail);
            case SAVED_STATE_INVALID -> new Problem(412, "precondition-failed", detail);
            case SESSION_COUNT -> new Problem(429, "too-many-waiting", detail);
            case FUNCTION_NOT_SUPPORTED ->
                new Problem(503, "daemon-unavailable", "the daemon is older than this service: upgrade and restart it");
            case DEVICE_REMOVED,
                    FUNCTION_CANCELED,
                    CRYPTOKI_NOT_INITIALIZED,
                    SESSION_CLOSED,
                    SESSION_HANDLE_INVALID,
                    USER_NOT_LOGGED_IN ->
                new Problem(
                        503,
                        "daemon-unavailable",
                        "the daemon is not available, and the call may or may not have taken effect: try again");
            case DEVICE_ERROR,
                    DEVICE_MEMORY,
                    HOST_MEMORY,
                    FUNCTION_FAILED,
                    SLOT_ID_INVALID,
                    TOKEN_NOT_PRESENT,
                    TOKEN_NOT_RECOGNIZED,
                    TOKEN_NOT_INITIALIZED,
                    TOKEN_WRITE_PROTECTED ->
                new Problem(
                        503,
                        "store-unavailable",
                        "the store, an audit anchor or a limit of the daemon prevents this: the service's log has the reason"
                                + InternalErrors.idIn(detail));
            case GENERAL_ERROR,
                    NO_EVENT,
                    OPERATION_NOT_INITIALIZED,
                    SESSION_PARALLEL_NOT_SUPPORTED,
                    SESSION_READ_ONLY,
                    SESSION_EXISTS,
                    SESSION_READ_ONLY_EXISTS,
                    SESSION_READ_WRITE_SO_EXISTS,
                    USER_ALREADY_LOGGED_IN,
                    USER_PIN_NOT_INITIALIZED,
                    USER_TYPE_INVALID,
                    USER_ANOTHER_ALREADY_LOGGED_IN,
                    RANDOM_SEED_NOT_SUPPORTED,
                    STATE_UNSAVEABLE,
                    CRYPTOKI_ALREADY_INITIALIZED,
                    OPERATION_CANCEL_FAILED,
                    PENDING ->
                new Problem(
                        500,
                        "internal-error",
                        "this is a bug in FerroHSM: please report it with the service's log"
                                + InternalErrors.idIn(detail));
        };
    }

    public int status() {
        return status;
    }

    /** A label for metrics: the code or, for a 401, what was refused. */
    public String label() {
        return label;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }

    /** The reply of RFC 9457. {@code id} finds the log's line about a 5xx. */
    public Reply reply(UUID id) {
        boolean retry = status == 429 || status == 503;
        ObjectNode body = Json.object()
                .put("type", "/problems/" + code)
                .put("title", HttpStatus.getMessage(status))
                .put("status", status)
                .put("code", code)
                .put("reason", reason == null ? code : reason.toString())
                .put("detail", detail())
                .put("retry", retry)
                .put("effect", status < 500 ? "none" : "unknown")
                .put("instance", "urn:uuid:" + id);
        if (request != null) {
            body.put("request", request.toString()).put("page", page);
        }
        Reply reply = Reply.json(fault == null ? body : body.put("fault", fault.name()))
                .status(status)
                .header("Content-Type", "application/problem+json");
        if (status == 401) {
            reply.header("WWW-Authenticate", "Bearer");
        }
        return retry ? reply.header("Retry-After", "1") : reply;
    }
}
