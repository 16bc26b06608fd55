using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>One page of a list response. Immutable.</summary>
/// <param name="Continue">The token that requests the next page; empty on the last page.</param>
internal sealed record ObjectPage(ImmutableArray<KubeObject> Items, string ResourceVersion, string Continue)
{
    public static ObjectPage Read(ResourceType type, byte[] body)
    {
        using var document = JsonDocument.Parse(body);
        var metadata = document.RootElement.GetProperty("metadata");
        var items = document.RootElement.GetProperty("items").EnumerateArray();
        return new ObjectPage(
            Items: [.. items.Select(item => ListedObjects.Copy(type, item))],
            ReadString(metadata, "resourceVersion"),
            ReadString(metadata, "continue")
        );
    }

    private static string ReadString(JsonElement owner, string name) =>
        owner.TryGetProperty(name, out var value) ? value.GetString() ?? "" : "";
}
