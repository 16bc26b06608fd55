using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>Records why the worker has made a <see cref="ClusterRequest"/>. Immutable.</summary>
/// <param name="Value">The value of the request that the record belongs to.</param>
public sealed record AutomaticRequest(string Value, AutomaticAction Action);
