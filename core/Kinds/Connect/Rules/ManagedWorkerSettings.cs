namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>
/// The Connect worker configuration keys that GitOpsKafka sets itself or derives from spec fields. Thread-safe. Source:
/// https://kafka.apache.org/documentation/#connectconfigs.
/// </summary>
internal static class ManagedWorkerSettings
{
    /// <summary>Maps configuration keys to the <c>spec</c> fields that set them.</summary>
    private static readonly Dictionary<string, string> SpecFields = new(StringComparer.Ordinal)
    {
        ["group.id"] = "groupId",
        ["bootstrap.servers"] = "bootstrapServers",
        ["config.storage.topic"] = "configStorageTopic",
        ["offset.storage.topic"] = "offsetStorageTopic",
        ["status.storage.topic"] = "statusStorageTopic",
    };

    private static readonly string[] ManagedPrefixes =
    [
        "listeners",
        "rest.",
        "plugin.path",
        "security.protocol",
        "ssl.",
        "sasl.",
        "config.providers.secrets.",
    ];

    /// <summary>
    /// The keys with a managed prefix that users may set, because they affect neither identity nor trust.
    /// </summary>
    private static readonly string[] AllowedKeys = ["ssl.cipher.suites", "ssl.enabled.protocols", "ssl.protocol"];

    /// <summary>
    /// The prefixes of the keys that workers pass to the clients of connectors. <c>admin.listeners</c> configures the
    /// worker itself, but it is also managed.
    /// </summary>
    private static readonly string[] ClientPrefixes = ["producer.", "consumer.", "admin."];

    public static bool IsManaged(string name)
    {
        var unprefixed = Array.Find(ClientPrefixes, client => name.StartsWith(client, StringComparison.Ordinal))
            is { } prefix
            ? name[prefix.Length..]
            : name;
        return !AllowedKeys.Contains(unprefixed)
            && (
                SpecFields.ContainsKey(unprefixed)
                || Array.Exists(ManagedPrefixes, managed => unprefixed.StartsWith(managed, StringComparison.Ordinal))
            );
    }

    /// <summary>Returns the <c>spec</c> field to use instead of the key, or null if there is no such field.</summary>
    public static string? SpecFieldOf(string name) => SpecFields.GetValueOrDefault(name);
}
