using System.Net;

namespace GitOpsKafka.Core.Ports;

/// <summary>Thrown when the API server rejects a request or is unreachable.</summary>
/// <param name="status">The HTTP status, or 0 if there was no response.</param>
/// <param name="reason">The <c>reason</c> of the Status object, such as Conflict, Invalid or Expired.</param>
public sealed class KubernetesApiException(
    HttpStatusCode status,
    string reason,
    string message,
    Exception? inner = null
) : Exception(message, inner)
{
    public HttpStatusCode Status => status;

    public string Reason => reason;

    public bool IsConflict => status == HttpStatusCode.Conflict;

    /// <summary>Whether the resource version of a watch is too old (410 Gone). The caller must list again.</summary>
    public bool IsExpired => status == HttpStatusCode.Gone;

    /// <summary>
    /// Whether the same request can never succeed, because the server rejects the object itself (400, 403, 404 for the
    /// type, 405, 413, 415 or 422).
    /// </summary>
    public bool IsRejection =>
        status
            is HttpStatusCode.BadRequest
                or HttpStatusCode.Forbidden
                or HttpStatusCode.NotFound
                or HttpStatusCode.UnprocessableEntity
                or HttpStatusCode.RequestEntityTooLarge
                or HttpStatusCode.UnsupportedMediaType
                or HttpStatusCode.MethodNotAllowed;

    /// <summary>
    /// Creates the exception for an error response. After an object is recreated, the server responds to a write with
    /// the old UID with 422, as if the write tried to change the UID. This is reported as a conflict regardless of any
    /// other invalid fields, because the server compared all fields with a different object. Source:
    /// https://github.com/kubernetes/kubernetes/issues/127625.
    /// </summary>
    /// <param name="invalidFields">The fields that the server reported as invalid. May be empty.</param>
    public static KubernetesApiException FromResponse(
        HttpStatusCode status,
        string reason,
        string message,
        IEnumerable<string?> invalidFields
    ) =>
        status == HttpStatusCode.UnprocessableEntity && invalidFields.Contains("metadata.uid")
            ? new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", message)
            : new KubernetesApiException(status, reason, message);

    /// <summary>
    /// Whether a list failed because the server does not serve the type, or does not serve it to the caller.
    /// </summary>
    public bool IsTypeUnavailable =>
        Status is HttpStatusCode.NotFound or HttpStatusCode.Forbidden or HttpStatusCode.ServiceUnavailable;
}
