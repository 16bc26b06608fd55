using System.CommandLine;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Reconciler;

namespace GitOpsKafka.Cli.Run;

/// <summary>
/// <c>gitopskafka run</c> runs the reconciler, the worker and the webhook in one process, for development and small
/// installations.
/// </summary>
internal static class RunCommand
{
    private static readonly HelpSections Help = new(
        """
        # Reconcile a repository, and store the audit log in an existing Kafka cluster
        gitopskafka run --repository https://git.example.com/platform.git --bootstrap-servers kafka:9092

        # Reconcile a local repository, and store the audit log on this machine
        gitopskafka run --repository . --context kind-dev

        # Connect to a managed cluster at another address than its Service
        gitopskafka run --repository . --kafka-bootstrap streaming/orders=localhost:9092

        # Require signed commits, and set a configuration key that has no flag
        gitopskafka run --repository . --signers-file allowed_signers --set Reconciler:ResyncInterval=1m

        # Receive push webhooks from a Git server
        gitopskafka run --repository . --urls http://0.0.0.0:8080 --hook-secret-file hook-secret

        # Also serve the admission webhook
        gitopskafka run --repository . --webhook-certificate-file tls.crt --webhook-key-file tls.key
        """,
        """
        0  Stopped by Ctrl+C or SIGTERM
        2  Invalid usage, or a component failed
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "run",
            "Reconcile a repository with the cluster of the current context, running all components in this process.",
            Help
        );
        var options = new RunOptions(command, services);
        command.SetAction((_, cancellationToken) => RunAsync(options, command.IsVerbose, services, cancellationToken));
        return command;
    }

    /// <summary>Makes the embedded event topic available to the user's other commands.</summary>
    private static IDisposable? Announce(BusOptions topic, CliServices services)
    {
        services.Console.Note($"the audit log is stored in {topic.SpoolDirectory}");
        var registration = new LocalEventTopics(services).Register(topic);
        if (registration is not null)
            services.Console.Note($"to read it: gitopskafka audit list --bootstrap-servers {topic.BootstrapServers}");
        return registration;
    }

    private static async Task<int> RunAsync(
        RunOptions options,
        bool isVerbose,
        CliServices services,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var settings = RunSettings.Read(options, services);
            using var registration = settings.EmbeddedTopic is { } topic ? Announce(topic, services) : null;
            await using var host = new RunHost(settings, services, isVerbose);
            await host.RunAsync(cancellationToken);
            return ExitCode.Success;
        }
        catch (Exception invalid)
            when (ProcessEntry.DescribeInvalidSettings(invalid, ReconcilerSwitches.Table) is { } problems)
        {
            throw new CommandException(problems.Split(Environment.NewLine), invalid);
        }
    }
}
