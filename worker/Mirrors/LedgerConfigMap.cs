using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Reads and renders the ConfigMap with a <see cref="MirrorLedger"/>. It belongs to the KafkaConnect, because the
/// positions also outlive the mirror. It has no labels, so no watch sees it. Pure.
/// </summary>
internal static class LedgerConfigMap
{
    /// <summary>A format that earlier releases cannot read must use another key.</summary>
    private const string DataKey = "ledger.v1";

    public static ObjectKey KeyOf(KafkaMirror mirror) =>
        new(ResourceType.ConfigMaps, mirror.Metadata.Namespace, $"{mirror.Metadata.Name}.mirror-ledger");

    /// <returns>An empty string if the ConfigMap has no ledger.</returns>
    public static string TextOf(KubeObject? configMap) =>
        configMap?.At("data", DataKey) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : "";

    /// <exception cref="InvalidDataException">The ConfigMap is damaged, or has another purpose.</exception>
    public static MirrorLedger Read(KubeObject configMap) =>
        CompressedJson.Decode<MirrorLedger>(TextOf(configMap), IsValid)
        ?? throw new InvalidDataException($"it has no key {DataKey}");

    /// <exception cref="InvalidDataException">The ledger is too large.</exception>
    public static string Encode(MirrorLedger ledger) =>
        CompressedJson.Encode(ledger) is { Length: <= CompressedJson.MaxStoredLength } text
            ? text
            : throw new InvalidDataException("the mirror has too many partitions or gaps; divide its topics");

    /// <param name="stored">The ConfigMap to replace, or null. The write fails if it was modified since.</param>
    public static KubeObject Render(KafkaMirror mirror, KubeObject connect, string text, KubeObject? stored)
    {
        var owner = (ResourceKinds.ResourceOf(connect.Key), connect.Uid);
        return StateConfigMap.Render(KeyOf(mirror), owner, new JsonObject { [DataKey] = text }, stored);
    }

    private static bool IsValid(MirrorLedger ledger) =>
        ledger.Partitions.All(row => row is not null)
        && ledger.Partitions.DistinctBy(row => row.Partition).Count() == ledger.Partitions.Count
        && ledger.Gaps.All(gap => gap is not null)
        && ledger.Unpublished.All(notice => notice is not null);
}
