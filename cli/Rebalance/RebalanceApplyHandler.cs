using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Kinds.Clusters.Scaling;
using GitOpsKafka.Platform.Objects;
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
    private readonly ClusterRequester _requester = new(
        api,
        ClusterRequest.Rebalance,
        "rebalance",
        MetadataKeys.CliManager
    );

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
        live = await _requester.SetAsync(live, $"{request}", cancellationToken);
        try
        {
            var watcher = new ClusterWatcher(services, api, updated => Task.FromResult(IsComplete(updated)));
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
    private static bool IsComplete(KubeObject live)
    {
        var request = live.Annotation(MetadataKeys.Rebalance)
            ?? throw new CommandException(
                "the rebalance annotation was removed: the rebalance was canceled, or it completed while the "
                    + "watch was disconnected"
            );
        if (request.Length == 0)
            return true;
        var state = ResourceState.Of(live);
        if (state.Reason == PartitionMovePlanning.Code)
            throw new CommandException(
                $"{state.Message}; the request stays pending until you remove the annotation {MetadataKeys.Rebalance}"
            );
        return false;
    }

    private async Task<bool> ConfirmAsync(CancellationToken cancellationToken)
    {
        services.Console.Note("Run 'gitopskafka rebalance plan' to preview the moves. Start the rebalance? [y/N]");
        using var reader = new StreamReader(services.OpenInput());
        return await reader.ReadLineAsync(cancellationToken) is "y" or "Y" or "yes";
    }
}
