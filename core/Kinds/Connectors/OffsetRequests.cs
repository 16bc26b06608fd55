using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Relates the request in <c>spec.offsets</c> to its <see cref="KafkaOperation"/>. Pure.</summary>
public sealed class OffsetRequests() : OperationType<OffsetRequest>(Type)
{
    public const string Type = "connector-offsets";

    public static OffsetRequests Instance { get; } =
        new()
        {
            IsCancelable = true,
            IsRemembered = true,
            MustArrive = true,
            RepeatsWrite = true,
        };

    /// <summary>The result of a request that <see cref="IsSkipped"/>.</summary>
    public static KafkaOperationStatus Skipped { get; } =
        new() { Phase = OperationPhase.Skipped, Message = "the resource was created with it" };

    /// <summary>It parses only a connector that has a request, because the reconciler passes every manifest.</summary>
    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed)
    {
        if (
            resource.IsTerminating
            || resource.At("spec", "offsets") is null
            || LiveRelatedResources.Read(ForeignFields.RemoveFrom(resource))
                is not KafkaConnector { Spec.Offsets: { } offsets } connector
        )
            return [];

        var isSkipped = IsSkipped(offsets, observed.FindIfObserved(resource.Key));
        return [RequestOf(connector, offsets, observed) with { KnownResult = isSkipped ? Skipped : null }];
    }

    /// <returns>A request without a server if the Connect cluster was not observed or is unreadable.</returns>
    public static OperationRequest RequestOf(KafkaConnector connector, OffsetRequest offsets, ObservedState observed) =>
        new(Instance, connector.Key, connector.ConnectKey, connector.ConnectorName, offsets.Id)
        {
            Description = EffectOf(connector, offsets).Describe(),
            Server = ServerOf(connector, observed),
            Parameters = offsets,
        };

    /// <summary>
    /// Returns whether a resource is created with a request, which it skips so that a rebuilt platform starts its
    /// connectors. It continues the request instead if a renamed or deleted resource has left a record unfinished.
    /// </summary>
    public static bool IsSkipped(OffsetRequest request, KubeObject? live) =>
        live is null || (live.Generation == 1 && live.At("spec", "offsets")?.Text("id") == request.Id);

    /// <summary>Returns the latest record, or a result from when the Connect cluster had another address.</summary>
    /// <returns>Null if there is no request, or if no record of it was observed.</returns>
    public static KafkaOperation? FindRecord(KafkaConnector connector, ObservedState observed)
    {
        if (connector.Spec.Offsets is not { } request)
            return null;

        // An edit of the address withdraws a waiting record, which must not hide the result under the other address.
        var latest = RequestOf(connector, request, observed).FindRecord(observed);
        if (latest is { Status.Phase: not OperationPhase.Withdrawn })
            return latest;

        return observed
            .Objects.GetValueOrDefault(ResourceType.KafkaOperations, [])
            .Values.Where(live => live.At("spec")?.Text("request") == request.Id)
            .Select(KafkaOperation.Read)
            .Where(record =>
                record is { IsFinal: true, Spec.Type: Type }
                && record.Spec.Target == connector.ConnectorName
                && record.Parent == connector.ConnectKey
            )
            .MinBy(record => record!.Key)
            ?? latest;
    }

    /// <summary>Returns whether a change will apply a request. One that was added to a resource from Git never is.</summary>
    public static bool IsAwaited(KubeObject live, ObservedState observed) =>
        live.At("spec", "offsets") is not null
        && ResourceJson.TryRead<KafkaConnector>(ForeignFields.RemoveFrom(live).Json) is { } connector
        && FindDue(connector, live, observed) is not null;

    /// <summary>Returns the request that a change must apply, or null.</summary>
    internal static OffsetRequest? FindDue(KafkaConnector connector, KubeObject? live, ObservedState observed)
    {
        if (connector.Spec.Offsets is not { } request)
            return null;

        var isOver = FindRecord(connector, observed)?.IsFinal ?? IsSkipped(request, live);
        return isOver ? null : request;
    }

    /// <summary>Blocks a change that gives a handled request other offsets, because it would change none.</summary>
    internal static Change? BlockReuse(Change? change, KafkaConnector connector, ObservedState observed)
    {
        if (change is not { Blocked: null } || connector.Spec.Offsets is not { } request)
            return change;

        var hash = OperationRequest.HashOf(request);
        var isReused = FindRecord(connector, observed)?.HasResultOfOtherThan(hash) ?? IsEditOfSkipped();
        return isReused ? change with { Blocked = OperationRequest.DescribeReuse(request.Id) } : change;

        // An offline plan has no records, and assumes that each resource was created from its previous manifest.
        bool IsEditOfSkipped() =>
            observed.FindIfObserved(ResourceKinds.ObjectOf(connector.Key)) is { } live
            && IsSkipped(request, live)
            && live.IsConditionTrue("Ready")
            && LiveRelatedResources.Read(live) is KafkaConnector { Spec.Offsets: { } earlier }
            && OperationRequest.HashOf(earlier) != hash;
    }

    internal static ConnectorEffect.ChangeConnectorOffsets EffectOf(KafkaConnector connector, OffsetRequest request) =>
        new(
            connector.ConnectorName,
            request.Id,
            request.Action == OffsetAction.Alter ? request.Offsets?.Count ?? 0 : null
        );

    /// <summary>The offsets belong to the group of the workers. The REST API does not report that group.</summary>
    private static string? ServerOf(KafkaConnector connector, ObservedState observed) =>
        observed.ReadIfObserved(connector.ConnectKey) switch
        {
            KafkaConnect { Spec.ClusterRef: { } cluster } own =>
                $"{connector.ConnectKey.Namespace}/{cluster.Name}/{own.GroupId}",
            KafkaConnect own => $"{own.Spec.BootstrapServers}/{own.GroupId}",
            IServerResource external => external.Identity.Address,
            _ => null,
        };
}
