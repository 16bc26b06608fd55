namespace GitOpsKafka.Core.Planning.Live;

/// <summary>A resource that a plan without a cluster treats as applied and healthy. Immutable.</summary>
/// <param name="Parent">Null if the resource has no parent, or if the manifests do not contain it.</param>
internal sealed record AssumedResource(Resource Value, string Uid, Resource? Parent);
