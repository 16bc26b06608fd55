using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Groups;

/// <summary>
/// The ConfigMap that records the offset resets of one group. It is in the namespace of the cluster and has no owner,
/// so that it outlives the KafkaGroup. Immutable. See decision 0077.
/// </summary>
/// <param name="Live">Null if the group was never reset.</param>
public sealed record ResetLedger(KafkaGroup Group, KubeObject? Live)
{
    /// <summary>The value of the label <see cref="MetadataKeys.Cluster"/>, which puts it into the watches.</summary>
    private const string ClusterLabel = "resets.gitopskafka";

    private const string RecordsKey = "resets";
    private const int MaxRecords = 100;

    /// <summary>The resets, oldest first. Null if the ConfigMap cannot be parsed.</summary>
    public ImmutableArray<ResetRecord>? Records { get; } = Parse(Live);

    public static ObjectKey KeyOf(KafkaGroup group) =>
        new(
            ResourceType.ConfigMaps,
            group.ClusterKey.Namespace,
            $"gitopskafka-resets-{TextHash.Of($"{group.ClusterKey}/{group.GroupId}")[..20]}"
        );

    public ResetRecord? Find(string id) => Records?.FirstOrDefault(record => record.Id == id);

    /// <summary>Returns the ConfigMap in which a reset has a new record, or none.</summary>
    public KubeObject With(string id, ResetRecord? record)
    {
        var others = (Records ?? []).Where(other => other.Id != id).TakeLast(MaxRecords - 1);
        ResetRecord[] records = record is null
            ? [.. others]
            : [.. others.Select(other => other with { Moves = [] }), record];
        var key = KeyOf(Group);
        var json = new JsonObject
        {
            ["apiVersion"] = key.Type.ApiVersion,
            ["kind"] = key.Type.Kind,
            ["metadata"] = new JsonObject
            {
                ["name"] = key.Name,
                ["namespace"] = key.Namespace,
                ["labels"] = new JsonObject { [MetadataKeys.Cluster] = ClusterLabel },
            },
            ["data"] = new JsonObject
            {
                ["cluster"] = Group.ClusterKey.ToString(),
                ["group"] = Group.GroupId,
                [RecordsKey] = JsonSerializer.Serialize(records, ResourceJson.Options),
            },
        };
        return KubeObject.Of(key.Type, json);
    }

    private static ImmutableArray<ResetRecord>? Parse(KubeObject? live)
    {
        if (live is null)
            return [];

        try
        {
            var text = live.At("data", RecordsKey)?.GetString() ?? "";
            var records = JsonSerializer.Deserialize<ResetRecord[]>(text, ResourceJson.Options);
            return records?.All(record => record is { Moves.IsDefault: false }) == true ? [.. records] : null;
        }
        catch (JsonException)
        {
            // The worker reports the edited ConfigMap, and resets nothing.
            return null;
        }
    }
}
