using System.CommandLine;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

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
        var options = new RebalanceOptions();
        var command = new DocumentedCommand("status", "Show the progress of a rebalance.", Help);
        options.AddTo(command, withBrokers: false);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                using var kubernetes = options.ConnectToKubernetes(parsed, services);
                return PrintStatus(
                    services.Console,
                    await options.GetClusterAsync(parsed, kubernetes, cancellationToken)
                );
            }
        );
        return command;
    }

    private static int PrintStatus(CliConsole console, KubeObject live)
    {
        var request = live.Annotation(MetadataKeys.Rebalance) ?? "";
        if (request.Length == 0 && live.Annotation(MetadataKeys.Scaling) is null)
        {
            console.Note("no rebalance is in progress");
            return ExitCode.Success;
        }

        var state = ResourceState.Of(live);
        console.Write(
            StyledLine.Of(
                ($"{(request.Length > 0 ? request : "scaling")}: ", Tone.Plain),
                (state.Name, state.Tone),
                ($", {state.Message}", Tone.Plain)
            )
        );
        return ExitCode.Findings;
    }
}
