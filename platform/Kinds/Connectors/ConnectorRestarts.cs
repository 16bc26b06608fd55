using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Connectors;

/// <summary>Relates the restart annotation of a connector or a mirror to its <see cref="KafkaOperation"/>. Pure.</summary>
public sealed class ConnectorRestarts() : OperationType(Type)
{
    public const string Type = "connector-restart";

    public static ConnectorRestarts Instance { get; } = new();

    public override string WayOut => $"To withdraw it, remove the annotation {NodeAnnotations.RestartReason}.";

    public override bool IsRequested(KafkaOperation record, KubeObject live) =>
        live.Annotation(NodeAnnotations.RestartReason) == record.Spec.Request;

    /// <summary>Returns the request of the annotation, from Git or set with kubectl, or null if there is none.</summary>
    public static OperationRequest? RequestOf(DesiredResource desired, KubeObject? live) =>
        (
            desired.Value.Metadata.Annotations.GetValueOrDefault(NodeAnnotations.RestartReason)
            ?? live?.Annotation(NodeAnnotations.RestartReason)
        )
            is { } value
            ? RequestOf(desired.Key, Dependencies.Of(desired.Manifest), value)
            : null;

    public static OperationRequest RequestOf(ResourceKey resource, ResourceKey connect, string value) =>
        new(new OperationKey(Type, $"{connect}", $"{resource}", value), connect, $"restart {resource}")
        {
            IsRemembered = true,
            IsHarmless = true,
        };

    /// <summary>Returns whether the request of the live resource has a final result.</summary>
    internal static bool IsHandled(Resource resource, ObservedState observed) =>
        observed.FindIfObserved(ResourceKinds.ObjectOf(resource.Key)) is { } live
        && live.Annotation(NodeAnnotations.RestartReason) is { } value
        && RequestOf(resource.Key, Dependencies.Of(live), value).FindRecord(observed) is { IsFinal: true };

    /// <summary>Returns the request that a change must apply, or null.</summary>
    public static OperationRequest? FindDue(DesiredResource desired, ObservedState observed) =>
        RequestOf(desired, observed.Find(desired.Manifest.Key)) is { } request
        && !request.IsConcludedBy(request.FindRecord(observed))
            ? request
            : null;
}
