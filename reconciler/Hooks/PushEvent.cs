using GitOpsKafka.Clients.Git;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>The details of a push, as read from the body of a webhook. Immutable.</summary>
/// <param name="Refs">Short names of the pushed branches and full names of other references; empty if unknown.</param>
/// <param name="Repositories">The names of the repository in the format of <see cref="GitUrl.Name"/>.</param>
/// <param name="Id">The event id of Azure DevOps, which has no header for it; otherwise null.</param>
internal sealed record PushEvent(IReadOnlyList<string> Refs, IReadOnlyList<string> Repositories, string? Id)
{
    private const string BranchPrefix = "refs/heads/";

    private static readonly string[] RefPaths =
    [
        "ref", // GitHub, GitLab, Gitea, Forgejo
        "branch", // Scripts
        "changes.refId",
        "changes.ref.id", // Bitbucket Data Center
        "changes.ref", // GitLab system hooks
        "resource.refUpdates.name", // Azure DevOps
    ];

    // A display name can differ from the last part of the URL, so all of them count.
    private static readonly string[] RepositoryPaths =
    [
        "repository",
        "repository.name",
        "repository.slug",
        "repository.full_name",
        "repository.clone_url",
        "repository.url",
        "project.path_with_namespace",
        "resource.repository.name",
        "resource.repository.remoteUrl",
    ];

    /// <summary>Reads the payload of any supported Git host. Any other body yields an event without details.</summary>
    public static PushEvent Read(ReadOnlyMemory<byte> body)
    {
        try
        {
            using var json = JsonDocument.Parse(body);
            var root = json.RootElement;
            var refs = RefPaths.SelectMany(path => Texts(root, path)).Concat(BitbucketCloudRefs(root));
            var repositories = RepositoryPaths.SelectMany(path => Texts(root, path));
            return new PushEvent(
                [.. refs.Select(ShortName).Distinct(StringComparer.Ordinal)],
                [.. repositories.Select(name => GitUrl.Parse(name).Name).Distinct(StringComparer.Ordinal)],
                Texts(root, "publisherId").Any() ? Texts(root, "id").FirstOrDefault() : null
            );
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            // The body is not JSON, such as GitHub's form encoding, or a string in it is not valid UTF-8.
            return new PushEvent([], [], null);
        }
    }

    // A created branch has no old state, and a deleted branch has no new state.
    private static IEnumerable<string> BitbucketCloudRefs(JsonElement root) =>
        Find(root, "push.changes.new")
            .Concat(Find(root, "push.changes.old"))
            .SelectMany(state =>
            {
                var isTag = Texts(state, "type").Any(type => type is "tag" or "annotated_tag");
                return Texts(state, "name").Select(name => isTag ? "refs/tags/" + name : BranchPrefix + name);
            });

    private static string ShortName(string name) =>
        name.StartsWith(BranchPrefix, StringComparison.Ordinal) ? name[BranchPrefix.Length..] : name;

    private static IEnumerable<string> Texts(JsonElement owner, string path) =>
        Find(owner, path).Where(value => value.ValueKind == JsonValueKind.String).Select(value => value.GetString()!);

    /// <summary>Follows a dotted path. At an array, it continues in every item.</summary>
    private static IEnumerable<JsonElement> Find(JsonElement owner, string path)
    {
        IEnumerable<JsonElement> found = [owner];
        foreach (var name in path.Split('.'))
            found = found.SelectMany(parent => Children(parent, name));
        return found;
    }

    private static List<JsonElement> Children(JsonElement parent, string name)
    {
        if (parent.ValueKind != JsonValueKind.Object || !parent.TryGetProperty(name, out var child))
            return [];
        return child.ValueKind == JsonValueKind.Array ? [.. child.EnumerateArray()] : [child];
    }
}
