using System.Text.Json.Serialization;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries.Clusters;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>The state of a resource and its causes. The property names are a stable interface. Immutable.</summary>
/// <param name="State">The state that <c>get</c> shows, or <c>not found</c>.</param>
/// <param name="Source">The source that applied the resource; null if it is not managed by Git.</param>
/// <param name="Commit">The last applied commit. For a source, the active commit. Null if there is none.</param>
/// <param name="Findings">Those of the resource, then those of its dependencies, then those of its source.</param>
public sealed record ResourceDiagnosis(
    ResourceKey Resource,
    string State,
    ResourceKey? Source,
    string? Commit,
    ImmutableArray<StatusFinding> Findings
)
{
    /// <summary>The service levels of a cluster that has a canary. Absent for all other resources.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SlaStatus? Sla { get; init; }

    /// <summary>Absent unless the resource is a KafkaCluster with pools, automatic actions or a disk forecast.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ClusterFacts? Cluster { get; init; }
}
