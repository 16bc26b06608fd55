namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Sends SubjectAccessReviews to an API server. Thread-safe. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/authorization/#checking-api-access.
/// </summary>
internal sealed class AccessReviewer(ApiClient client) : IAccessReviewer
{
    private const string Group = "authorization.k8s.io";

    private static readonly ResourceType Reviews = new(Group, "v1", "subjectaccessreviews", "SubjectAccessReview");

    private static readonly ResourceType LocalReviews = new(
        Group,
        "v1",
        "localsubjectaccessreviews",
        "LocalSubjectAccessReview"
    );

    public Task<bool> IsAllowedAsync(AccessReview review, CancellationToken cancellationToken)
    {
        var type = review.IsLocal ? LocalReviews : Reviews;
        var @namespace = review.Namespace ?? "";
        var attributes = new
        {
            verb = review.Verb,
            group = review.Type.Group,
            resource = review.Type.Plural,
            subresource = review.Subresource,
            @namespace,
        };
        var body = new
        {
            apiVersion = type.ApiVersion,
            kind = type.Kind,
            // The server does not take the namespace of a local review from its path.
            metadata = new { @namespace = review.IsLocal ? @namespace : "" },
            spec = new
            {
                user = review.User,
                groups = review.Groups,
                extra = review.Extra,
                resourceAttributes = attributes,
            },
        };
        var path = ApiPaths.Of(type, review.IsLocal ? @namespace : "");
        return client.SendAsync(
            new ApiRequest("create", type, path) { Body = JsonSerializer.SerializeToUtf8Bytes(body) },
            response =>
                JsonElement.Parse(response.OrThrow().Body).GetProperty("status").GetProperty("allowed").GetBoolean(),
            cancellationToken
        );
    }
}
