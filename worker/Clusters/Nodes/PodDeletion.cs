using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>A request to the <see cref="PodGate"/>. Immutable.</summary>
/// <param name="Pods">The pods that go down together.</param>
internal sealed record PodDeletion(EffectClass Effect, ImmutableArray<PodView> Pods)
{
    public ShutdownExemption? Exemption { get; init; }

    /// <summary>Set if the node may return without its volumes, although its PVCs may not be deleted.</summary>
    public NodeShutdown? Shutdown { get; init; }

    /// <summary>The health from which the caller has selected the pods. It saves the gate a query.</summary>
    public Observed<KafkaHealthView>? Health { get; init; }

    /// <summary>The timestamp of that selection.</summary>
    public long? DecidedAt { get; init; }

    /// <summary>Runs after the checks and before the first deletion, so that a crash cannot skip it.</summary>
    public Func<Task> BeforeAsync { get; init; } = () => Task.CompletedTask;

    public Action<PodView>? OnDeleted { get; init; }
}
