using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Builds links to pages of the console. Immutable.</summary>
internal sealed class ConsoleLinks(string baseUrl)
{
    private readonly string _url = baseUrl.TrimEnd('/');

    /// <returns>Null if no URL is configured.</returns>
    public static ConsoleLinks? Of(string? url) => string.IsNullOrEmpty(url) ? null : new ConsoleLinks(url);

    public string ToCommit(string sha) => $"{_url}/commits/{sha}";

    /// <summary>A source links to its own page, because the reconciler's own repository is not a resource.</summary>
    public string ToResource(ResourceKey key)
    {
        var page = key.Kind == ResourceKinds.Sources.Kind ? "sources" : $"resources/{key.Kind}";
        return $"{_url}/{page}/{Uri.EscapeDataString(key.Namespace)}/{Uri.EscapeDataString(key.Name)}";
    }
}
