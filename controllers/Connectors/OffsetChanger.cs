using System.Text.Json;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Connectors;

/// <summary>
/// Applies the request in <c>spec.offsets</c> to a stopped connector, and records it in the status. A later step
/// resumes the connector, so a crash in between only repeats a write that nothing has used yet.
/// </summary>
internal sealed class OffsetChanger(IKubernetesApi kubernetes, IConnectApiProvider connects, StatusWriter status)
{
    private static readonly JsonElement Null = JsonElement.Parse("null");

    /// <summary>Reads the resource again, because a cached one may lack the record of the request.</summary>
    public async Task<bool> IsPendingAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
        return OffsetRequests.FindPending((KafkaConnector)run.Desired.Value, run.Resource.Live) is not null;
    }

    public async Task ApplyAsync(ChangeRun run, Effect effect, CancellationToken cancellationToken)
    {
        var connector = (KafkaConnector)run.Desired.Value;
        var request = connector.Spec.Offsets!;
        List<ConnectorOffset>? offsets =
            request.Action == OffsetAction.Reset
                ? null
                :
                [
                    .. (request.Offsets ?? []).Select(entry => new ConnectorOffset(
                        ExactNumbers.Unwrap(entry.Partition.Json),
                        ExactNumbers.Unwrap(entry.Offset?.Json ?? Null)
                    )),
                ];
        await connects
            .For(connector.ConnectKey)
            .ChangeOffsetsAsync(connector.ConnectorName, offsets, cancellationToken);
        run.RecordOnce(effect);
        var health = new Health.Progressing("Progressing", "the offsets were changed");
        await status.WriteAsync(
            run.Resource,
            live => OffsetRequests.Record(ConnectorStatus.Of(live, health, status.Now), request.Id, isApplied: true),
            cancellationToken
        );
    }
}
