using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>An object in the store, with its parsed managed fields. Immutable.</summary>
internal sealed record StoredObject(KubeObject Object, ImmutableArray<ManagedFieldsEntry> Managers);

/// <summary>An entry in the history of the store. Immutable.</summary>
/// <param name="Object">
/// The object after the change. For a delete, it is the last state with the version of the delete.
/// </param>
/// <param name="Before">The object before the change; null if it was created.</param>
internal sealed record ObjectChange(long Version, WatchEventType Type, KubeObject Object, KubeObject? Before);
