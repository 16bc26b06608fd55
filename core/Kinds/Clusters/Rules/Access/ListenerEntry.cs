using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>A listener of a cluster, with its path in the spec. Immutable.</summary>
internal readonly record struct ListenerEntry(FieldPath Path, Listener Listener);
