using System.Globalization;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Users;

/// <summary>
/// Counts how often the address or protocol of each listener in a user's Secret has changed, such as <c>scram=1</c>.
/// Pods that read the Secret only at startup restart for a new count. A listener that has never changed has no entry,
/// so an upgrade restarts nothing. Pure.
/// </summary>
public static class ListenerRevisions
{
    /// <returns>Null if no listener has changed.</returns>
    public static string? Of(KubeObject? secret) => secret?.Annotation(MetadataKeys.ListenerRevisions);

    public static int CountOf(string? revisions, string? listener)
    {
        var entry = revisions?.Split(' ').FirstOrDefault(text => text.Split('=')[0] == listener);
        return int.TryParse(entry?.Split('=')[^1], CultureInfo.InvariantCulture, out var count) ? count : 0;
    }

    /// <summary>The counts are written together with the addresses, so that a crash cannot lose a change.</summary>
    /// <param name="live">The Secret that is replaced; null if it does not exist.</param>
    public static KubeObject AddTo(KubeObject secret, KubeObject? live, ClientAccess access)
    {
        List<string> entries = [];
        foreach (var name in access.Listeners.Select(listener => listener.Name).Order(StringComparer.Ordinal))
        {
            var count = CountOf(Of(live), name);
            if (EndpointOf(live, name) is { } before && EndpointOf(secret, name) is { } after && before != after)
                count++;
            if (count > 0)
                entries.Add(string.Create(CultureInfo.InvariantCulture, $"{name}={count}"));
        }

        if (entries.Count == 0)
            return secret;
        var json = secret.ToNode();
        var annotations = json["metadata"]!["annotations"] ??= new JsonObject();
        annotations[MetadataKeys.ListenerRevisions] = string.Join(' ', entries);
        return KubeObject.Of(ResourceType.Secrets, json);
    }

    private static string? EndpointOf(KubeObject? secret, string listener) =>
        SecretText.Read(secret, $"{listener}.properties")?.Split('\n') is { } lines
            ? string.Join('\n', lines.Where(line => line.Split('=')[0] is "bootstrap.servers" or "security.protocol"))
            : null;
}
