# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Everything that the SDK raises. No error's text contains a credential, or data that was sent or received."""
from typing import Any, ClassVar

_BY_CODE: dict[str, type[FerroHsmError]] = {}
_BY_REASON: dict[tuple[str, str], type[FerroHsmError]] = {}


class FerroHsmError(Exception):
    """The base of all errors, and the class of a problem whose code this SDK does not know.

    Attributes:
        status_code: The HTTP status, if there was an answer.
        code: The kind of problem, which selects the class.
        reason: The cause, which is more exact than the code.
        detail: What was wrong and what to do, for people.
        effect: "none" if the call has changed nothing, and "unknown" if it may have.
        instance: The id under which the service has logged the problem.
        retry: Whether the same call may succeed later.
        request: The id of the approval request, if there is one.
        page: The link to that request.
    """

    _code: ClassVar[str] = ""
    status_code: int | None = None
    code: str | None = None
    reason: str | None = None
    detail: str | None = None
    effect: str | None = None
    instance: str | None = None
    retry: bool = False
    request: str | None = None
    page: str | None = None

    def __init__(self, message: str, **attributes: Any) -> None:
        super().__init__(message)
        vars(self).update(attributes)

    def __init_subclass__(cls, code: str = "", reasons: tuple[str, ...] = ()) -> None:
        if code:
            cls._code = code
            _BY_CODE[code] = cls
        _BY_REASON.update({(cls._code, reason): cls for reason in reasons})


def _from_problem(status: int, problem: dict[str, Any]) -> FerroHsmError:
    names = ("code", "reason", "detail", "effect", "instance", "request", "page")
    fields = {name: problem[name] for name in names if isinstance(problem.get(name), str)}
    code = fields["code"]
    reason = fields.setdefault("reason", code)
    kind = _BY_REASON.get((code, reason)) or _BY_CODE.get(code, FerroHsmError)
    return kind(f"{fields.get('detail', 'the call failed')} ({status} {reason})", status_code=status,
                retry=problem.get("retry") is True, **fields)


class InvalidSettings(FerroHsmError, ValueError):
    """The client cannot be built, has been closed, or cannot get its credential."""


class InvalidArgument(FerroHsmError, ValueError):
    """The SDK has refused the call without sending it."""


class NotExportable(FerroHsmError, TypeError):
    """Something asked for a private key's bytes, which never leave the HSM."""


class ConnectionFailed(FerroHsmError, ConnectionError):
    """There was no connection, or it was lost before the answer was complete."""


class DeadlineExceeded(FerroHsmError, TimeoutError):
    """The call's time is up. The service may still carry it out."""


class CircuitOpen(FerroHsmError):
    """Nothing was sent, because every address has failed repeatedly."""


class UnexpectedAnswer(FerroHsmError):
    """The answer is a redirect, a proxy's error page, or otherwise not what the API describes."""


class InvalidRequest(FerroHsmError, code="invalid-request"):
    """The request is malformed."""


class Unauthenticated(FerroHsmError, code="unauthenticated"):
    """The credential is missing, unknown, revoked or expired."""


class Forbidden(FerroHsmError, code="forbidden"):
    """The client lacks the right."""


class Rejected(FerroHsmError, code="rejected"):
    """The policy or an approver said no."""


class ApprovalDenied(Rejected, reasons=("approval-denied", "approval-revoked")):
    """An approver has denied the request, or revoked the approval. The same call is refused for an hour."""


class ApprovalExpired(Rejected, reasons=("approval-expired",)):
    """The request was not decided, or the approval not used, in time."""


class ApprovalWithdrawn(Rejected, reasons=("approval-withdrawn",)):
    """The client has withdrawn the request."""


class ApprovalConsumed(Rejected, reasons=("approval-consumed",)):
    """An equal call has used the approval."""


class QuotaExceeded(Rejected, reasons=("quota-exceeded",)):
    """A rule's rate or total is used up."""


class NotFound(FerroHsmError, code="not-found"):
    """It does not exist, or the client cannot see it."""


class MethodNotAllowed(FerroHsmError, code="method-not-allowed"):
    """The route does not have this method."""


class NotAcceptable(FerroHsmError, code="not-acceptable"):
    """The route cannot answer in this format."""


class RequestTimeout(FerroHsmError, code="timeout"):
    """The request reached the service too slowly."""


class Conflict(FerroHsmError, code="conflict"):
    """The label is taken, the key is in another state, or somebody else was faster."""


class PreconditionFailed(FerroHsmError, code="precondition-failed"):
    """The key has changed since it was read."""


class KeyReplaced(PreconditionFailed, reasons=("key-replaced",)):
    """The label now belongs to another key, or this version has been destroyed."""


class PreconditionRequired(FerroHsmError, code="precondition-required"):
    """The call needs the key's ETag."""


class TooLarge(FerroHsmError, code="too-large"):
    """The data is beyond the service's limit. Encrypt it as a stream."""


class UnsupportedMediaType(FerroHsmError, code="unsupported-media-type"):
    """The route does not take this format."""


class Unsuitable(FerroHsmError, code="unsuitable"):
    """The algorithm or the data does not fit the key."""


class KeyRetired(Unsuitable, reasons=("key-retired",)):
    """This version has been retired, usually by a rotation. `Key.latest` gives the new one."""


class KeySuspended(Unsuitable, reasons=("key-suspended",)):
    """This version cannot be used until it is resumed."""


class InvalidCiphertext(FerroHsmError, ValueError, code="invalid-ciphertext"):
    """The ciphertext is damaged, or was made with another key or other associated data."""


class RateLimited(FerroHsmError, code="rate-limited"):
    """The client makes too many calls a second."""


class TooManyAtOnce(FerroHsmError, code="too-many-at-once"):
    """The client has too many calls in progress."""


class TooManyStreams(FerroHsmError, code="too-many-streams"):
    """The client has too many connections that wait."""


class TooManyUploads(FerroHsmError, code="too-many-uploads"):
    """The client's large bodies have used up its share of the service's memory."""


class TooManyWaiting(FerroHsmError, code="too-many-waiting"):
    """The client has too many calls that wait for approval."""


class InternalError(FerroHsmError, code="internal-error"):
    """The service has a bug."""


class Unavailable(FerroHsmError):
    """The base of the problems with status 503."""


class DaemonUnavailable(Unavailable, code="daemon-unavailable"):
    """The service cannot reach its daemon."""


class StoreUnavailable(Unavailable, code="store-unavailable"):
    """The daemon cannot use its store."""


class Sealed(Unavailable, code="sealed"):
    """The store is sealed."""


class IssuerUnavailable(Unavailable, code="issuer-unavailable"):
    """The service cannot fetch the keys of the credential's issuer."""


class Stopping(Unavailable, code="stopping"):
    """The service is shutting down."""
