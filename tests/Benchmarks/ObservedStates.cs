using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Benchmarks;

/// <summary>Observed states that the benchmarks plan against.</summary>
internal static class ObservedStates
{
    /// <summary>A state in which Kubernetes has no GitOpsKafka objects and Kafka was not queried.</summary>
    public static ObservedState Empty { get; } =
        ObservedState.Unknown with
        {
            Objects = ResourceKinds
                .All.Select(kind => kind.Type)
                .Concat(ClusterRenderer.ObservedTypes)
                .ToImmutableDictionary(type => type, _ => ImmutableDictionary<ObjectKey, KubeObject>.Empty),
        };
}
