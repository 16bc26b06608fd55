using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Kinds.Clusters.Scaling;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// Runs <c>rebalance apply</c>: sets the <see cref="MetadataKeys.Rebalance"/> annotation, and prints the progress until
/// a worker has completed the rebalance.
/// </summary>
internal sealed class RebalanceApplyHandler(CliServices services, IKubernetesApi api)
{
    private readonly ClusterRequester _requester = new(api, ClusterRequest.Rebalance, "rebalance");

    /// <summary>The records that had a result before the request.</summary>
    private HashSet<ObjectKey> _earlier = [];

    /// <param name="live">
    /// The live KafkaCluster. If it already has the same request, this method only waits for it.
    /// </param>
    /// <exception cref="CommandException">The rebalance is not possible, or a different one is pending.</exception>
    public async Task<int> RunAsync(
        KubeObject live,
        BalanceRequest request,
        bool isConfirmed,
        CancellationToken cancellationToken
    )
    {
        RebalanceOptions.CheckBrokers(request, [.. ResourceJson.Read<KafkaCluster>(live.Json).BrokerIds()]);
        if (!_requester.IsPending(live, $"{request}") && !isConfirmed && !await ConfirmAsync(cancellationToken))
            return ExitCode.Findings;
        var value = $"{request}";
        var records = await _requester.ListRecordsAsync(live, cancellationToken);
        var isNew = !_requester.IsPending(live, value);
        _earlier =
        [
            .. from record in records
            where record.IsFinished || (isNew && RequestState.Of(record).Result is not null)
            select record.Key,
        ];
        live = await _requester.SetAsync(live, value, cancellationToken);
        try
        {
            var watcher = new ClusterWatcher(services, api, updated =>
                IsCompleteAsync(updated, value, cancellationToken)
            );
            await watcher.WaitAsync(live, cancellationToken);
            services.Console.Note("rebalance complete");
            return ExitCode.Success;
        }
        catch (OperationCanceledException)
        {
            services.Console.Note(
                "stopped watching, but the rebalance continues; check it with 'gitopskafka rebalance "
                    + $"status', or cancel it with: {_requester.CancelCommand(live)}"
            );
            throw;
        }
    }

    /// <exception cref="CommandException">The rebalance is not possible or was canceled.</exception>
    private async Task<bool> IsCompleteAsync(KubeObject live, string value, CancellationToken cancellationToken)
    {
        if (ClusterRequest.Rebalance.ValueIn(live) != value)
        {
            await RequireSuccessAsync(live, value, cancellationToken);
            return true;
        }

        var state = ResourceState.Of(live);
        if (state.Reason == PartitionMovePlanning.Code)
            throw new CommandException(
                $"{state.Message}; the request stays pending until you remove the annotation {MetadataKeys.Rebalance}"
            );
        return false;
    }

    /// <summary>Without a record, only the empty value that precedes the removal shows the completion.</summary>
    private async Task RequireSuccessAsync(KubeObject live, string value, CancellationToken cancellationToken)
    {
        var records = await _requester.ListRecordsAsync(live, cancellationToken);
        if (records.Find(record => record.Spec.Target == value && !_earlier.Contains(record.Key)) is { } own)
        {
            var result = RequestState.Of(own).Result ?? ClusterRequest.Rebalance.StopOf(own);
            if (result.Phase != OperationPhase.Succeeded)
                throw new CommandException($"the rebalance was canceled: {result.Message}");
        }
        else if (live.Annotation(MetadataKeys.Rebalance) is not "")
        {
            throw new CommandException(
                "the rebalance annotation was removed: the rebalance was canceled, or it completed while the "
                    + "watch was disconnected"
            );
        }
    }

    private async Task<bool> ConfirmAsync(CancellationToken cancellationToken)
    {
        services.Console.Note("Run 'gitopskafka rebalance plan' to preview the moves. Start the rebalance? [y/N]");
        using var reader = new StreamReader(services.OpenInput());
        return await reader.ReadLineAsync(cancellationToken) is "y" or "Y" or "yes";
    }
}
