using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Migrations.Connectors;

/// <summary>
/// Converts the handled requests that 0.2.0 listed in the status of a connector or a mirror to records, and then removes
/// them from that status. An existing record stays as it is.
/// </summary>
internal sealed class HandledRequestLoop(OperationRecorder recorder, StatusWriter status) : ControlLoop
{
    private const string Offsets = "offsetRequests";
    private const string Restart = "restartedFor";

    private static readonly TimeSpan ConnectCheckInterval = TimeSpan.FromSeconds(30);
    private static readonly RequestOrigin Origin = RequestOrigin.Automatic("the migration of a status");

    public override LoopSettings Settings { get; } =
        new(
            "migrate",
            [
                .. ResourceKinds
                    .All.Where(kind => kind.Operations.Contains(ConnectorRestarts.Instance))
                    .Select(kind => kind.Type),
            ]
        )
        {
            IsSequential = true,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        (live.At("status", Offsets) ?? live.At("status", Restart)) is not null;

    /// <summary>Returns the result that this migration stores for a request, because a change can come first.</summary>
    /// <returns>Null if the status does not list the request.</returns>
    public static KafkaOperationStatus? FindResult(OperationRequest request, KubeObject? live)
    {
        var succeeded = new KafkaOperationStatus { Phase = OperationPhase.Succeeded };
        if (request.Type == ConnectorRestarts.Instance)
            return live?.Status.Text(Restart) == request.Id ? succeeded : null;

        return ReadOffsets(live).Find(handled => handled.Id == request.Id) switch
        {
            null => null,
            { Applied: true } => succeeded,
            { Failure: { } failure } => new() { Phase = OperationPhase.Unconfirmed, Message = failure },
            _ => OffsetRequests.Skipped,
        };
    }

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var live = item.Live;
        if (ListRequests(live, item.Observed) is not { } requests)
            return LoopResult.After(ConnectCheckInterval);

        foreach (var request in requests)
        {
            var handled = request with { KnownResult = FindResult(request, live) };
            if (await recorder.ReadLatestAsync(handled, cancellationToken) is null)
                await recorder.OpenAsync(handled, Origin, changeId: null, cancellationToken);
        }

        await status.WriteOrConflictAsync(live, WithoutRequests(live), cancellationToken);
        return LoopResult.Done;
    }

    private static List<HandledOffsetRequest> ReadOffsets(KubeObject? live) =>
        live?.At("status", Offsets)?.Deserialize<List<HandledOffsetRequest>>(ResourceJson.Options) ?? [];

    /// <returns>Null while the Connect cluster is missing, whose identity and namespace the records need.</returns>
    private static List<OperationRequest>? ListRequests(KubeObject live, ObservedState observed)
    {
        var connect = Dependencies.Of(live);
        if (observed.Find(ResourceKinds.ObjectOf(connect)) is null)
            return null;

        List<OperationRequest> requests = [];
        if (live.Status.Text(Restart) is { Length: > 0 } value)
            requests.Add(ConnectorRestarts.RequestOf(ResourceKinds.ResourceOf(live.Key), connect, value));
        foreach (var id in ReadOffsets(live).Select(handled => handled.Id))
        {
            if (ResourceJson.TryRead<KafkaConnector>(live.Json) is not { } connector)
                return null;

            // The parameters are known only while the spec has the request.
            var current = connector.Spec.Offsets?.Id == id ? connector.Spec.Offsets : null;
            var request = OffsetRequests.RequestOf(connector, current ?? new OffsetRequest { Id = id }, observed);
            if (request.Server is null)
                return null;

            var description = $"change the offsets of connector {connector.ConnectorName} ({id})";
            requests.Add(current is null ? request with { Parameters = null, Description = description } : request);
        }

        return requests;
    }

    /// <summary>The conditions of a block and of a rejection have their own writers.</summary>
    private static JsonObject WithoutRequests(KubeObject live)
    {
        var json = live.ToNode()["status"]!.AsObject();
        json.Remove(Offsets);
        json.Remove(Restart);
        json["conditions"]
            ?.AsArray()
            .RemoveAll(condition =>
                $"{condition!["type"]}" is ReportedBlock.ConditionType or ApplyRejection.ConditionType
            );
        return json;
    }
}
