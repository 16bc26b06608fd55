namespace GitOpsKafka.TestCluster;

/// <summary>One request in an <see cref="ApiServerAuditLog"/>. Immutable.</summary>
/// <param name="User">The user name, in the form <c>system:serviceaccount:NAMESPACE:NAME</c>.</param>
/// <param name="Verb">The RBAC verb. A server-side apply is a patch, even if it creates the object.</param>
/// <param name="Group">The API group, or empty for the core group.</param>
/// <param name="Subresource">The subresource, or empty for the resource itself.</param>
/// <param name="Uri">The path and query.</param>
/// <param name="Code">The HTTP status code of the response, or 0 if there was no response.</param>
public sealed record ApiServerAuditEntry(
    string User,
    string Verb,
    string Group,
    string Resource,
    string Subresource,
    string Uri,
    int Code
)
{
    /// <summary>The name of the object, or empty for a request about a collection.</summary>
    public string Name { get; init; } = "";

    /// <summary>When the API server received the request.</summary>
    public DateTimeOffset Time { get; init; }
}
