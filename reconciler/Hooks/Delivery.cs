using System.Security.Cryptography;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>Identifies a webhook delivery, so that a repeated one is recognized. Immutable.</summary>
/// <param name="Id">The sender's id, for the log.</param>
/// <param name="Key">Equal for a delivery and its repetitions.</param>
internal sealed record Delivery(string Id, string Key)
{
    private const int MaxIdLength = 128;

    // GitLab sends webhook-id and Idempotency-Key. Bitbucket Cloud sends X-Request-UUID; its X-Hook-UUID never changes.
    private static readonly string[] UniqueHeaders =
    [
        "X-Delivery-Id",
        "X-GitHub-Delivery",
        "X-Gitea-Delivery",
        "X-Forgejo-Delivery",
        "webhook-id",
        "Idempotency-Key",
        "X-Request-UUID",
    ];

    // Different pushes can share these ids: GitLab reuses the event UUID for recursive webhooks, and a proxy can
    // replace the X-Request-Id of Bitbucket Data Center. They count only together with the body.
    private static readonly string[] SharedHeaders = ["X-Gitlab-Event-UUID", "X-Request-Id"];

    /// <returns>Null when the request has no id. An id that is long or unprintable is ignored.</returns>
    public static Delivery? Find(IHeaderDictionary headers, PushEvent push, ReadOnlySpan<byte> body)
    {
        var unique = UniqueHeaders.Select(name => headers[name].ToString()).Append(push.Id).FirstOrDefault(IsValid);
        if (unique is not null)
            return new Delivery(unique, unique);
        var shared = SharedHeaders.Select(name => headers[name].ToString()).FirstOrDefault(IsValid);
        return shared is null ? null : new Delivery(shared, $"{shared} {Convert.ToHexString(SHA256.HashData(body))}");
    }

    private static bool IsValid(string? id) =>
        id is { Length: > 0 and <= MaxIdLength } && !id.AsSpan().ContainsAnyExceptInRange('!', '~');
}
