using System.CommandLine;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// <c>gitopskafka rebalance status</c> prints the progress of replica moves from the cluster's status.
/// </summary>
internal sealed class RebalanceStatusCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "status",
        "Show the progress of a rebalance.",
        """
        # Show the progress of a rebalance
        gitopskafka rebalance status orders -n streaming
        """,
        """
        0  No rebalance or scaling is in progress
        1  Replica moves are in progress or pending
        2  The request to the cluster failed
        """
    );

    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly ClusterArguments _cluster = new(command);
    private readonly KubernetesOptions _kubernetes = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var kubernetes = _kubernetes.Connect();
        var live = await _cluster.GetClusterAsync(kubernetes, cancellationToken);
        var requester = new ClusterRequester<BalanceRequest>(kubernetes.Api, ClusterRequest.Rebalance);
        var request = (await requester.ListPendingAsync(live, cancellationToken)).FirstOrDefault()?.Spec.Target ?? "";

        var isInProgress = request.Length > 0 || ScalingRecord.Of(live) is not null;
        var state = ResourceState.Of(live);
        if (_output.Value != "text")
        {
            var cluster = ResourceKinds.ResourceOf(live.Key);
            var document = new StatusDocument(cluster, isInProgress, request, state.Name, state.Message);
            services.Console.WriteDocument(_output.Value, document);
            return isInProgress ? ExitCode.Findings : ExitCode.Success;
        }

        if (!isInProgress)
        {
            services.Console.Note("no rebalance is in progress");
            return ExitCode.Success;
        }

        services.Console.Write(
            StyledLine.Of(
                ($"{(request.Length > 0 ? request : "scaling")}: ", Tone.Plain),
                (state.Name, state.Level.ToTone()),
                ($", {state.Message}", Tone.Plain)
            )
        );
        return ExitCode.Findings;
    }

    /// <summary>The JSON and YAML form of the status. The property names are a stable interface.</summary>
    /// <param name="Request">The requested rebalance; empty if there is none.</param>
    private sealed record StatusDocument(
        ResourceKey Cluster,
        bool InProgress,
        string Request,
        string State,
        string Message
    );
}
