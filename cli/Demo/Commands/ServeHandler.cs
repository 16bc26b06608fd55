using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Demo.Serving;
using GitOpsKafka.Cli.Demo.Trial;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary>Runs <c>demo --serve</c> on the embedded platform, until it is canceled.</summary>
internal sealed class ServeHandler(CliServices services)
{
    /// <param name="repository">Null for the built-in manifests.</param>
    public async Task<int> RunAsync(TrialRepository? repository, int? port, CancellationToken cancellationToken)
    {
        var timeline = new Timeline(services.Console, services.Time);
        try
        {
            if (repository is null)
            {
                await using var showcase = new ShowcasePlatform(services.Time);
                using var registration = new LocalEventTopics(services).Register(showcase.BusOptions);
                var announce = Announcer(showcase, registration is not null, Instructions(showcase));
                await new ShowcaseHost(showcase, timeline).RunAsync(port, announce, cancellationToken);
            }
            else
            {
                await using var trial = new TrialPlatform(repository, services.Time);
                using var registration = new LocalEventTopics(services).Register(trial.BusOptions);
                var announce = Announcer(trial, registration is not null, repository.Instructions);
                await new TrialHost(trial, timeline).RunAsync(port, announce, cancellationToken);
            }

            return ExitCode.Success;
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return ExitCode.Success;
        }
        catch (DemoFailedException failure)
        {
            return services.Console.Fail(failure.Message);
        }
    }

    private Action<Uri, string> Announcer(ServedPlatform platform, bool isPasswordStored, string instructions) =>
        (url, kubeconfig) =>
        {
            // Without the variable, a command requests the address and the password from the API server.
            var selectTopic = isPasswordStored
                ? $"export GITOPSKAFKA_BOOTSTRAP_SERVERS={platform.BusOptions.BootstrapServers}"
                : "unset GITOPSKAFKA_BOOTSTRAP_SERVERS";
            var commands = $"""

                The demo runs until you press Ctrl+C. In another terminal, try:
                  export KUBECONFIG={kubeconfig}
                  {selectTopic}
                  kubectl get kafkatopics -A
                  gitopskafka status -A
                  gitopskafka audit follow
                {instructions}

                """;
            services.Console.Write(StyledLine.Empty);
            services.Console.Write(StyledLine.Of(("Open the console: ", Tone.Success), ($"{url}", Tone.Strong)));
            services.Console.WriteLines(commands);
        };

    private static string Instructions(ShowcasePlatform platform) =>
        $"""
            Commit to {platform.Git.Folder} to see a change applied within seconds:
              cd {platform.Git.Folder}
              vi topics/orders.yaml   # for example, raise a number of partitions
              git commit -am "Add partitions"
            The reconciler tracks this repository, so you do not need to push. The demo also commits, except while
            you have uncommitted changes.
            """;
}
