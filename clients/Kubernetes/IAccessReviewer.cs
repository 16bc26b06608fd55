namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Queries the API server for the permissions of another user. Implementations are thread-safe.</summary>
public interface IAccessReviewer
{
    /// <summary>Returns whether the user may use the verb, as <c>kubectl auth can-i --as</c> does.</summary>
    /// <exception cref="KubernetesApiException">The API server did not respond, or rejected the review.</exception>
    Task<bool> IsAllowedAsync(AccessReview review, CancellationToken cancellationToken);
}

/// <summary>The content of a SubjectAccessReview. Immutable.</summary>
/// <param name="Namespace">Null for all namespaces.</param>
public sealed record AccessReview(
    string User,
    ImmutableArray<string> Groups,
    string Verb,
    ResourceType Type,
    string? Namespace
)
{
    /// <summary>
    /// Whether to create a LocalSubjectAccessReview in <see cref="Namespace"/>, which a Role can permit. A
    /// SubjectAccessReview requires a ClusterRole.
    /// </summary>
    public bool IsLocal { get; init; }

    /// <summary>Empty for the resource itself.</summary>
    public string Subresource { get; init; } = "";

    /// <summary>The further attributes of the user, which an authorizer other than RBAC may need.</summary>
    public JsonElement? Extra { get; init; }
}
