using System.Text.Json;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Connectors;

/// <summary>
/// Relates the request in <c>spec.offsets</c> to its <see cref="KafkaOperation"/>, and lists the results in the status.
/// That list decides only on requests without a record: those of earlier releases, and the one that a new resource
/// skips so that a rebuilt platform starts its connectors. Pure.
/// </summary>
public sealed class OffsetRequests() : OperationType(Type)
{
    public const string Type = "connector-offsets";

    private const int MaxRecorded = 100;

    public static OffsetRequests Instance { get; } =
        new()
        {
            IsDeclared = true,
            IsCancelable = true,
            RepeatsWrite = true,
        };

    public override DeclaredRequest? RequestIn(Resource resource) =>
        resource is KafkaConnector { Spec.Offsets: { } request } connector
            ? new(connector.ConnectKey, connector.ConnectorName, request.Id)
            : null;

    public override bool IsRequested(KafkaOperation record, KubeObject live) =>
        live.At("spec", "offsets")?.Text("id") == record.Spec.Request && IsAwaited(live);

    /// <param name="connect">The live resource of the Connect cluster.</param>
    /// <returns>Null if there is no request, or if the Connect cluster is missing or unreadable.</returns>
    public static OperationRequest? RequestOf(KafkaConnector connector, KubeObject? connect)
    {
        if (connector.Spec.Offsets is not { } request || connect is null || ServerOf(connect) is not { } server)
            return null;

        var key = new OperationKey(Type, server, connector.ConnectorName, request.Id);
        return new OperationRequest(key, connector.ConnectKey, EffectOf(connector, request).Describe())
        {
            Hash = OperationRequest.HashOf(request),
            IsRemembered = true,
        };
    }

    /// <param name="connector">The desired connector.</param>
    /// <returns>Null if there is no request, or if the status lists it.</returns>
    public static OffsetRequest? FindPending(KafkaConnector connector, KubeObject? live) =>
        connector.Spec.Offsets is { } request && live?.ObservedGeneration > 0 && FindListed(live, request.Id) is null
            ? request
            : null;

    /// <summary>Returns whether a resource is new, or has skipped the request because it was created with it.</summary>
    public static bool IsSkipped(OffsetRequest request, KubeObject? live) =>
        live is not { ObservedGeneration: > 0 } || FindListed(live, request.Id) is { Applied: false, Failure: null };

    /// <summary>Removes a skipped request from a status, so that it is pending.</summary>
    public static KafkaConnectorStatus Reopen(KafkaConnectorStatus status, string id) =>
        status with
        {
            OffsetRequests = [.. (status.OffsetRequests ?? []).Where(handled => handled.Id != id)],
        };

    /// <summary>
    /// Returns whether a change will apply a request. One that was added to a resource from Git never is.
    /// </summary>
    public static bool IsAwaited(KubeObject live) =>
        live.At("spec", "offsets") is not null
        && ResourceJson.TryRead<KafkaConnector>(ForeignFields.RemoveFrom(live).Json) is { } connector
        && FindPending(connector, live) is not null;

    public static KafkaConnectorStatus Record(
        KafkaConnectorStatus status,
        string id,
        bool isApplied,
        string? failure = null
    )
    {
        var others = (status.OffsetRequests ?? []).Where(handled => handled.Id != id).TakeLast(MaxRecorded - 1);
        return status with
        {
            OffsetRequests =
            [
                .. others,
                new HandledOffsetRequest
                {
                    Id = id,
                    Applied = isApplied,
                    Failure = failure,
                },
            ],
        };
    }

    /// <summary>Returns the request that a change must apply, or null.</summary>
    internal static OffsetRequest? FindDue(KafkaConnector connector, KubeObject? live, ObservedState observed) =>
        IsConcluded(connector, observed) switch
        {
            true => null,
            false when IsSkipped(connector.Spec.Offsets!, live) => connector.Spec.Offsets,
            _ => FindPending(connector, live),
        };

    /// <returns>Null if there is no request, or if no record of it was observed.</returns>
    internal static bool? IsConcluded(KafkaConnector connector, ObservedState observed) =>
        connector.Spec.Offsets is not null
        && RequestOf(connector, observed.FindIfObserved(ResourceKinds.ObjectOf(connector.ConnectKey))) is { } request
        && request.FindRecord(observed) is { } record
            ? request.IsConcludedBy(record)
            : null;

    /// <summary>Blocks a change that gives an applied request other offsets, because it would change none.</summary>
    internal static Change? BlockReuse(Change? change, KafkaConnector connector, ObservedState observed) =>
        change is { Blocked: null }
        && connector.Spec.Offsets is not null
        && RequestOf(connector, observed.FindIfObserved(ResourceKinds.ObjectOf(connector.ConnectKey))) is { } request
        && request.Reuses(request.FindRecord(observed))
            ? change with
            {
                Blocked = OperationRequest.DescribeReuse(request.Key.Request),
            }
            : change;

    /// <summary>Returns why the request in the spec has failed, or null.</summary>
    internal static string? FindFailure(KubeObject live) =>
        LiveRelatedResources.Read(live) is KafkaConnector { Spec.Offsets: { } request } connector
            ? connector.Status?.OffsetRequests?.FirstOrDefault(handled => handled.Id == request.Id)?.Failure
            : null;

    internal static ConnectorEffect.ChangeConnectorOffsets EffectOf(KafkaConnector connector, OffsetRequest request) =>
        new(
            connector.ConnectorName,
            request.Id,
            request.Action == OffsetAction.Alter ? request.Offsets?.Count ?? 0 : null
        );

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

    private static HandledOffsetRequest? FindListed(KubeObject live, string id) =>
        live.At("status", "offsetRequests")
            ?.Deserialize<List<HandledOffsetRequest>>(ResourceJson.Options)
            ?.Find(handled => handled.Id == id);

    /// <summary>The offsets belong to the group of the workers. The REST API does not report that group.</summary>
    private static string? ServerOf(KubeObject connect) =>
        LiveRelatedResources.Read(connect) switch
        {
            KafkaConnect { Spec.ClusterRef: { } cluster } own =>
                $"{connect.Key.Namespace}/{cluster.Name}/{own.GroupId}",
            KafkaConnect own => $"{own.Spec.BootstrapServers}/{own.GroupId}",
            IServerResource external => external.Identity.Address,
            _ => null,
        };
}
