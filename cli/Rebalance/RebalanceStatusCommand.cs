using System.CommandLine;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// <c>gitopskafka rebalance status</c> prints the progress of replica moves from the cluster's status.
/// </summary>
internal static class RebalanceStatusCommand
{
    private static readonly HelpSections Help = new(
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

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("status", "Show the progress of a rebalance.", Help);
        var output = command.AddOutput("text", "json", "yaml");
        var cluster = new ClusterArguments(command);
        var kubernetesOptions = new KubernetesOptions(command, services);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var kubernetes = kubernetesOptions.Connect();
                var live = await cluster.GetClusterAsync(kubernetes, cancellationToken);
                var observed = await ClusterRequester.ObserveAsync(kubernetes.Api, live, cancellationToken);
                var request = ClusterRequest.Rebalance.PendingIn(live, observed).FirstOrDefault()?.Value ?? "";
                return PrintStatus(services.Console, live, request, output.Value);
            }
        );
        return command;
    }

    private static int PrintStatus(CliConsole console, KubeObject live, string request, string format)
    {
        var isInProgress = request.Length > 0 || live.Annotation(MetadataKeys.Scaling) is not null;
        var state = ResourceState.Of(live);
        if (format != "text")
        {
            var cluster = ResourceKinds.ResourceOf(live.Key);
            var document = new StatusDocument(cluster, isInProgress, request, state.Name, state.Message);
            console.WriteDocument(format, document);
            return isInProgress ? ExitCode.Findings : ExitCode.Success;
        }

        if (!isInProgress)
        {
            console.Note("no rebalance is in progress");
            return ExitCode.Success;
        }

        console.Write(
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
