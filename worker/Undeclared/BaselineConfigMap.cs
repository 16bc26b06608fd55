using GitOpsKafka.Core.Kinds.Undeclared;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>
/// Reads and renders the ConfigMap with the baseline of an external server, and with the changes that are not
/// published yet. Each value is JSON, compressed with gzip and encoded with Base64. The ConfigMap has no labels, so no
/// watch sees it. Pure.
/// </summary>
internal static class BaselineConfigMap
{
    /// <summary>A format that earlier releases cannot read must use another key.</summary>
    public const string BaselineKey = "baseline.v1";

    /// <summary>The key of the unpublished changes. Its value is empty if there are none.</summary>
    public const string PendingKey = "pending.v1";

    private const int MaxServerNameLength = 200;

    /// <summary>Returns the key, whose name is like <c>legacy.externalkafkacluster-baseline</c>.</summary>
    public static ObjectKey KeyOf(ObjectKey server)
    {
        var name = server.Name.Length <= MaxServerNameLength ? server.Name : TextHash.Of(server.Name);
        var kind = server.Type.Kind.ToLowerInvariant();
        return new ObjectKey(ResourceType.ConfigMaps, server.Namespace, $"{name}.{kind}-baseline");
    }

    /// <summary>
    /// Returns a stored value. It is empty if the ConfigMap belongs to an earlier resource of that name.
    /// </summary>
    public static string ValueOf(KubeObject? configMap, KubeObject server, string key) =>
        configMap?.IsOwnedBy(server.Uid) == true
        && configMap.At("data", key) is { ValueKind: JsonValueKind.String } text
            ? text.GetString()!
            : "";

    /// <returns>Null if the text is empty.</returns>
    /// <exception cref="InvalidDataException">The text is damaged.</exception>
    public static Baseline? ReadBaseline(string text) =>
        CompressedJson.Decode<Baseline>(text, baseline =>
            baseline.Parts.Values.All(part => part is not null && part.Objects.Values.All(fields => fields is not null))
        );

    /// <exception cref="InvalidDataException">The text is damaged.</exception>
    public static List<UndeclaredChange> ReadPending(string text) =>
        CompressedJson.Decode<List<UndeclaredChange>>(text, changes =>
            changes.TrueForAll(change => change is not null && change.Fields.All(entry => entry is not null))
        ) ?? [];

    /// <exception cref="InvalidDataException">The value is too large.</exception>
    public static string Encode<T>(T value) => CompressedJson.Encode(value) ?? throw TooLarge();

    /// <param name="stored">The ConfigMap to replace, or null. The write fails if it was modified since.</param>
    /// <exception cref="InvalidDataException">The values are too large.</exception>
    public static KubeObject Render(KubeObject server, string baseline, string pending, KubeObject? stored)
    {
        if (baseline.Length + pending.Length > CompressedJson.MaxStoredLength)
            throw TooLarge();

        var data = new JsonObject { [BaselineKey] = baseline, [PendingKey] = pending };
        return StateConfigMap.Render(
            KeyOf(server.Key),
            (ResourceKinds.ResourceOf(server.Key), server.Uid),
            data,
            stored
        );
    }

    private static InvalidDataException TooLarge() =>
        new(
            "the baseline does not fit into a ConfigMap; limit the names with spec.ownership or spec.undeclaredChanges"
        );
}
