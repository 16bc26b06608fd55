using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary>Runs the real <c>plan</c> command on the working tree of the demo, and prints its output.</summary>
/// <param name="services">The services whose Kubernetes client connects to the cluster of the demo.</param>
internal sealed class DemoPlan(CliServices services, string folder, Timeline timeline)
{
    /// <exception cref="DemoFailedException">The plan has no changes, or the manifests have errors.</exception>
    public async Task ShowAsync(CancellationToken cancellationToken)
    {
        timeline.WriteCommand("gitopskafka plan");
        var request = new PlanRequest(
            Paths: ["."],
            Revision: null,
            Namespace: null,
            Source: null,
            WithKafka: false,
            KafkaBootstrap: ImmutableDictionary<string, string>.Empty,
            // A real cluster may have resources from another source with the same name.
            Prune: false,
            Kubernetes: new KubernetesTarget(null, null),
            Format: "text"
        );
        var inFolder = services with
        {
            Console = new CliConsole(TextWriter.Null, TextWriter.Null) { Receiver = Show },
            WorkingDirectory = folder,
        };
        if (await new PlanHandler(inFolder, request).RunAsync(cancellationToken) != ExitCode.Findings)
            throw new DemoFailedException("expected a plan with changes");
    }

    private void Show(StyledLine line) => timeline.Write($"{line}", line.Parts is [var only] ? only.Tone : Tone.Plain);
}
