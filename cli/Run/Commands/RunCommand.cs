using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Reconciler;

namespace GitOpsKafka.Cli.Run.Commands;

/// <summary>
/// <c>gitopskafka run</c> runs the reconciler, the worker and the webhook in one process, for development and small
/// installations.
/// </summary>
internal sealed class RunCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "run",
        "Reconcile a repository with the cluster of the current context, running all components in this process.",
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

    private readonly RunOptions _options = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            await using var settings = RunSettings.Read(_options, services);
            using var registration = settings.EmbeddedTopic is { } topic ? Announce(topic) : null;
            await using var host = new RunHost(settings, services, command.IsVerbose);
            await host.RunAsync(cancellationToken);
            return ExitCode.Success;
        }
        catch (Exception invalid)
            when (ProcessEntry.DescribeInvalidSettings(invalid, ReconcilerSwitches.Table) is { } problems)
        {
            throw new CommandException(problems.Split(Environment.NewLine), invalid);
        }
    }

    /// <summary>Makes the embedded event topic available to the user's other commands.</summary>
    private IDisposable? Announce(BusOptions topic)
    {
        services.Console.Note($"the audit log is stored in {topic.SpoolDirectory}");
        var registration = new LocalEventTopics(services).Register(topic);
        if (registration is not null)
            services.Console.Note($"to read it: gitopskafka audit list --bootstrap-servers {topic.BootstrapServers}");
        return registration;
    }
}
