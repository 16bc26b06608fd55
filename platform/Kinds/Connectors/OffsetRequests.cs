using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Connectors;

/// <summary>
/// Decides whether the request in <c>spec.offsets</c> is still due. The status records the handled requests, and it is
/// lost with the resource. A new resource therefore cannot know whether its request was applied, and skips it. Pure.
/// </summary>
public static class OffsetRequests
{
    private const int MaxRecorded = 100;

    /// <param name="connector">The desired connector.</param>
    /// <returns>Null if there is no request, or if it must not be applied.</returns>
    public static OffsetRequest? FindPending(KafkaConnector connector, KubeObject? live) =>
        connector.Spec.Offsets is { } request
        && live?.ObservedGeneration > 0
        && !live.At("status", "offsetRequests").Items().Any(handled => handled.Text("id") == request.Id)
            ? request
            : null;

    /// <summary>
    /// Returns whether a change will apply a request. One that was added to a resource from Git never is.
    /// </summary>
    public static bool IsAwaited(KubeObject live) =>
        live.At("spec", "offsets") is not null
        && ResourceJson.TryRead<KafkaConnector>(ForeignFields.RemoveFrom(live).Json) is { } connector
        && FindPending(connector, live) is not null;

    public static KafkaConnectorStatus Record(KafkaConnectorStatus status, string id, bool isApplied)
    {
        var others = (status.OffsetRequests ?? []).Where(handled => handled.Id != id).TakeLast(MaxRecorded - 1);
        return status with { OffsetRequests = [.. others, new HandledOffsetRequest { Id = id, Applied = isApplied }] };
    }

    /// <summary>
    /// Returns the status from which the next one is derived. The first one records a skipped request.
    /// </summary>
    internal static KafkaConnectorStatus PreviousStatus(KafkaConnector? live)
    {
        var status = live?.Status ?? new KafkaConnectorStatus();
        // The API server gives a new resource the observed generation -1.
        return status.ObservedGeneration <= 0 && live?.Spec.Offsets is { } request
            ? Record(status, request.Id, isApplied: false)
            : status;
    }
}
