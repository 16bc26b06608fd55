using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Worker.Migrations.Groups;

/// <summary>A ConfigMap in which releases before 0.2.0 recorded the offset resets of one group. Immutable.</summary>
internal sealed record ResetLedger(ResourceKey Cluster, string Group, IReadOnlyList<ResetLedger.Entry> Entries)
{
    public static bool IsLedger(KubeObject live) => live.Label(MetadataKeys.Cluster) == "resets.gitopskafka";

    public static string? GroupOf(KubeObject live) => live.At("data")?.Text("group");

    /// <returns>Null if the ConfigMap was edited and cannot be parsed.</returns>
    public static ResetLedger? Read(KubeObject live)
    {
        if (
            GroupOf(live) is not { } group
            || !ResourceKey.TryParse(live.At("data")?.Text("cluster"), out var cluster)
            || ResourceKinds.Find(cluster.Kind) is null
        )
            return null;

        try
        {
            var entries = JsonSerializer.Deserialize<Entry?[]>(
                live.At("data")?.Text("resets") ?? "",
                ResourceJson.Options
            );
            return entries is not null && Array.TrueForAll(entries, entry => entry?.Id is not null)
                ? new ResetLedger(cluster, group, [.. entries.OfType<Entry>()])
                : null;
        }
        catch (JsonException)
        {
            // The ledger stays, and each reset of its group needs an approval that names it.
            return null;
        }
    }

    internal sealed record Entry(
        string Id,
        ResetState State,
        DateTimeOffset Time,
        OffsetMove[]? Moves,
        bool IsShareGroup
    )
    {
        public KafkaOperationStatus ToStatus() =>
            new KafkaOperationStatus { Phase = GroupResets.PhaseOf(State), Since = Time }.WithState(
                new ResetRecord(Id, [.. Moves ?? []], IsShareGroup)
            );
    }
}
