using System.CommandLine;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// <c>gitopskafka rebalance apply</c> requests the replica moves that <c>rebalance plan</c> shows. A worker performs
/// them.
/// </summary>
internal sealed class RebalanceApplyCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "apply",
        "Start a rebalance and show its progress. A worker moves the replicas in batches, throttled by "
            + "spec.rebalance of the cluster.",
        """
        # Balance the replicas across all brokers
        gitopskafka rebalance apply orders

        # Move replicas to broker 5, without asking for confirmation
        gitopskafka rebalance apply orders --fill 5 --yes
        """,
        """
        0    The rebalance is complete
        1    The rebalance was not confirmed, so it was not requested
        2    The rebalance is not possible or was canceled, or the request to the cluster failed
        130  Interrupted with Ctrl+C; the rebalance continues
        """
    );

    private readonly Option<bool> _yes = command.AddFlag("--yes", "Do not ask for confirmation.", "-y");
    private readonly ClusterArguments _cluster = new(command);
    private readonly RebalanceOptions _options = new(command);
    private readonly KubernetesOptions _kubernetes = new(command, services);

    /// <summary>
    /// Sets the <see cref="MetadataKeys.Rebalance"/> annotation, and prints the progress until a worker has completed
    /// the rebalance. If the cluster already has the same request, this method only waits for it.
    /// </summary>
    /// <exception cref="CommandException">The rebalance is not possible, or a different one is pending.</exception>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var kubernetes = _kubernetes.Connect();
        var live = await _cluster.GetClusterAsync(kubernetes, cancellationToken);
        var requester = new ClusterRequester<BalanceRequest>(kubernetes.Api, ClusterRequest.Rebalance);
        var request = _options.ReadRequest();
        RebalanceOptions.CheckBrokers(request, [.. ResourceJson.Read<KafkaCluster>(live.Json).BrokerIds()]);
        var target = $"{request}";
        if (!await requester.IsPendingAsync(live, target, cancellationToken))
        {
            if (!_yes.Value && !await ConfirmAsync(cancellationToken))
                return ExitCode.Findings;
            live = await requester.SetAsync(live, target, services.Time.GetUtcNow(), cancellationToken);
        }

        try
        {
            var watcher = new ClusterWatcher(services, kubernetes.Api, updated =>
                IsCompleteAsync(requester, updated, cancellationToken)
            );
            await watcher.WaitAsync(live, cancellationToken);
            services.Console.Note("rebalance complete");
            return ExitCode.Success;
        }
        catch (OperationCanceledException)
        {
            services.Console.Note(
                "stopped watching, but the rebalance continues; check it with 'gitopskafka rebalance "
                    + $"status', or cancel it with: {requester.CancelCommand(live)}"
            );
            throw;
        }
    }

    /// <exception cref="CommandException">The rebalance is not possible or was canceled.</exception>
    private static async Task<bool> IsCompleteAsync(
        ClusterRequester<BalanceRequest> requester,
        KubeObject live,
        CancellationToken cancellationToken
    )
    {
        if (await requester.FindResultAsync(live, cancellationToken) is { } result)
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
