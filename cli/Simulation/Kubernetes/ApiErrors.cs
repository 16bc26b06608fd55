using System.Net;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Creates errors with the same wording as the API server. Source:
/// https://github.com/kubernetes/apimachinery/blob/master/pkg/api/errors/errors.go.
/// </summary>
internal static class ApiErrors
{
    public static KubernetesApiException NotFound(ObjectKey key) =>
        new(HttpStatusCode.NotFound, "NotFound", $"{key.Type} \"{key.Name}\" not found");

    public static KubernetesApiException AlreadyExists(ObjectKey key) =>
        new(HttpStatusCode.Conflict, "AlreadyExists", $"{key.Type} \"{key.Name}\" already exists");

    public static KubernetesApiException Conflict(ObjectKey key, string message) =>
        new(
            HttpStatusCode.Conflict,
            "Conflict",
            $"Operation cannot be fulfilled on {key.Type} \"{key.Name}\": {message}"
        );

    public static KubernetesApiException Modified(ObjectKey key) =>
        Conflict(key, "the object has been modified; please apply your changes to the latest version and try again");

    /// <summary>
    /// Creates the error for a delete with the wrong UID. Other writes fail with <see cref="ImmutableUid"/>.
    /// </summary>
    public static KubernetesApiException UidPreconditionFailed(ObjectKey key, string requested, string actual) =>
        Conflict(key, $"Precondition failed: UID in precondition: {requested}, UID in object meta: {actual}");

    public static KubernetesApiException ImmutableUid(ObjectKey key, string requested) =>
        Invalid(key, $"metadata.uid: Invalid value: \"{requested}\": field is immutable");

    /// <param name="errors">The validation errors. Each starts with its field path.</param>
    public static KubernetesApiException Invalid(ObjectKey key, params string[] errors) =>
        KubernetesApiException.FromResponse(
            HttpStatusCode.UnprocessableEntity,
            "Invalid",
            $"{key.Type.Kind}{(key.Type.Group.Length > 0 ? "." + key.Type.Group : "")} \"{key.Name}\" is "
                + $"invalid: {(errors is [var only] ? only : $"[{string.Join(", ", errors)}]")}",
            errors.Select(error => error.Split(": ")[0])
        );

    public static KubernetesApiException NamespaceTerminating(ObjectKey key) =>
        new(
            HttpStatusCode.Forbidden,
            "Forbidden",
            $"{key.Type} \"{key.Name}\" is forbidden: unable to create new content in namespace {key.Namespace} "
                + "because it is being terminated"
        );

    public static KubernetesApiException BadRequest(string message) =>
        new(HttpStatusCode.BadRequest, "BadRequest", message);

    public static KubernetesApiException Expired(long version, long oldest) =>
        new(HttpStatusCode.Gone, "Expired", $"too old resource version: {version} ({oldest})");

    public static KubernetesApiException Denied(string webhook, int code, string reason, string message) =>
        new((HttpStatusCode)code, reason, $"admission webhook \"{webhook}\" denied the request: {message}");
}
