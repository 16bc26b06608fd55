using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Kinds.Clusters.Scaling;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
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
    private readonly ClusterRequester _requester = new(api, ClusterRequest.Rebalance);

    /// <summary>The records of other requests.</summary>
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
        var value = $"{request}";
        if (
            !await _requester.IsPendingAsync(live, value, cancellationToken)
            && !isConfirmed
            && !await ConfirmAsync(cancellationToken)
        )
            return ExitCode.Findings;

        var observed = await ClusterRequester.ObserveAsync(api, live, cancellationToken);
        var pending = ClusterRequest.Rebalance.PendingIn(live, observed).FirstOrDefault()?.Record?.Key;
        _earlier = [.. ResourceOperations.Of(live, observed).Select(record => record.Key).Where(key => key != pending)];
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
        var observed = await ClusterRequester.ObserveAsync(api, live, cancellationToken);
        var own = ClusterRequest
            .Rebalance.RecordsOf(live, observed)
            .FirstOrDefault(record => record.Spec.Target == value && !_earlier.Contains(record.Key));
        if (FindResult(own, live, observed, value) is { } result)
            return result.Phase == OperationPhase.Succeeded
                ? true
                : throw new CommandException($"the rebalance was canceled: {result.Message}");

        var state = ResourceState.Of(live);
        if (state.Reason == PartitionMovePlanning.Code)
            throw new CommandException(
                $"{state.Message}; the request stays pending until you remove the annotation {MetadataKeys.Rebalance}"
            );
        return false;
    }

    /// <summary>Without a record, only the value that precedes the removal of the annotation shows the completion.</summary>
    private static OperationResult? FindResult(
        KafkaOperation? own,
        KubeObject live,
        ObservedState observed,
        string value
    )
    {
        if (own is not null)
            return own.IsFinished
                ? new OperationResult(own.Status.Phase, own.Status.Message)
                : ClusterRequest.Rebalance.Conclude(own, live, observed);
        if (live.Annotation(MetadataKeys.Rebalance) == value)
            return null;
        return live.Annotation(MetadataKeys.Rebalance) == ClusterRequest.Handled
            ? OperationResult.Succeeded
            : throw new CommandException(
                "the rebalance annotation was removed: the rebalance was canceled, or it completed while the "
                    + "watch was disconnected"
            );
    }

    private async Task<bool> ConfirmAsync(CancellationToken cancellationToken)
    {
        services.Console.Note("Run 'gitopskafka rebalance plan' to preview the moves. Start the rebalance? [y/N]");
        using var reader = new StreamReader(services.OpenInput());
        // A read from the terminal ignores the token, and Ctrl+C must still end the command.
        return await reader.ReadLineAsync(cancellationToken).AsTask().WaitAsync(cancellationToken)
            is "y"
                or "Y"
                or "yes";
    }
}
