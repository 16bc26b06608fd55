using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Groups;

/// <summary>Reads the ConfigMaps in which earlier releases recorded the offset resets of a group. Pure.</summary>
public static class ResetLedger
{
    /// <summary>The value of their label <see cref="MetadataKeys.Cluster"/>.</summary>
    public const string ClusterLabel = "resets.gitopskafka";

    /// <param name="configMaps">The ConfigMaps in the namespace of the cluster.</param>
    /// <returns>The status with which the record of the group's reset starts; null if no ledger has its ID.</returns>
    public static KafkaOperationStatus? Find(KafkaGroup group, IEnumerable<KubeObject> configMaps) =>
        configMaps
            .Where(live => live.Label(MetadataKeys.Cluster) == ClusterLabel)
            .Where(live => live.At("data")?.Text("group") == group.GroupId)
            .OrderBy(live => live.Key)
            .Select(live => Read(group, live))
            .OfType<KafkaOperationStatus>()
            .MinBy(status => status.Phase == OperationPhase.Waiting);

    private static KafkaOperationStatus? Read(KafkaGroup group, KubeObject ledger)
    {
        try
        {
            var text = ledger.At("data")?.Text("resets") ?? "";
            var entries = JsonSerializer.Deserialize<Entry?[]>(text, ResourceJson.Options) ?? [];
            if (Array.Find(entries, found => found?.Id == group.Spec.OffsetReset!.Id) is not { } entry)
                return null;

            // A ledger has no cluster ID, so it cannot show whether its cluster was renamed.
            if (ledger.At("data")?.Text("cluster") != $"{group.ClusterKey}")
                return new KafkaOperationStatus { ApprovalReason = $"{ledger.Key} has it under another cluster name" };

            var status = new KafkaOperationStatus { Phase = GroupResets.PhaseOf(entry.State), Since = entry.Time };
            return status.WithState(new ResetRecord(entry.Id, [.. entry.Moves ?? []], entry.IsShareGroup));
        }
        catch (JsonException)
        {
            return new KafkaOperationStatus
            {
                Reason = "ResetLedgerUnreadable",
                Message =
                    $"{ledger.Key} cannot be parsed, so it is unknown whether this reset was applied; restore it, or "
                    + "delete it to apply the reset",
            };
        }
    }

    private sealed record Entry(
        string Id,
        ResetState State,
        DateTimeOffset Time,
        OffsetMove[]? Moves,
        bool IsShareGroup
    );
}
