using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Relates the restart annotation of a connector or a mirror to its <see cref="KafkaOperation"/>. Pure.</summary>
public sealed class ConnectorRestarts() : OperationType(Type)
{
    public const string Type = "connector-restart";

    public static ConnectorRestarts Instance { get; } = new() { IsRemembered = true };

    public override string WayOut => $"To withdraw it, remove the annotation {NodeAnnotations.RestartReason}.";

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed) =>
        !resource.IsTerminating && resource.Annotation(NodeAnnotations.RestartReason) is { Length: > 0 } value
            ? [RequestOf(ResourceKinds.ResourceOf(resource.Key), Dependencies.Of(resource), value)]
            : [];

    /// <summary>Returns the request of the annotation, from Git or set with kubectl, or null if there is none.</summary>
    public static OperationRequest? RequestOf(DesiredResource desired, KubeObject? live) =>
        (
            desired.Value.Metadata.Annotations.GetValueOrDefault(NodeAnnotations.RestartReason)
            ?? live?.Annotation(NodeAnnotations.RestartReason)
        )
            is { Length: > 0 } value
            ? RequestOf(desired.Key, Dependencies.Of(desired.Manifest), value)
            : null;

    public static OperationRequest RequestOf(ResourceKey resource, ResourceKey connect, string value) =>
        new(Instance, resource, connect, $"{resource}", value)
        {
            Description = $"restart {resource}",
            Server = $"{connect}",
        };

    /// <summary>Returns whether the request of the live resource has a final result.</summary>
    internal static bool IsHandled(Resource resource, ObservedState observed) =>
        observed.FindIfObserved(ResourceKinds.ObjectOf(resource.Key)) is { } live
        && Instance.FindRequests(live, observed).Any(request => !request.IsPending(observed));

    /// <summary>Returns the request that a change must apply, or null.</summary>
    public static OperationRequest? FindDue(DesiredResource desired, ObservedState observed) =>
        RequestOf(desired, observed.Find(desired.Manifest.Key)) is { } request && request.IsPending(observed)
            ? request
            : null;
}
