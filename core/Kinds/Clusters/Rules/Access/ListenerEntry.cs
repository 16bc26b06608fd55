using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>A listener of a cluster, with its path in the spec. Immutable.</summary>
internal readonly record struct ListenerEntry(FieldPath Path, Listener Listener);
