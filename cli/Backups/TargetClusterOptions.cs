using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Platform.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The flags that connect to the cluster that a backup command works on.</summary>
/// <param name="purpose">Completes "the cluster" in the help text.</param>
internal sealed class TargetClusterOptions(Command command, string purpose = "to restore to")
{
    // There is no environment variable, because that of the audit commands names the cluster of the event topic.
    private readonly Option<string?> _bootstrap = command.AddText(
        SharedSwitches.BootstrapServers.Name,
        $"The bootstrap servers of a Kafka cluster. Pass those of the cluster {purpose}.",
        "HOST:PORT"
    );
    private readonly Option<string?> _config = KafkaProperties.AddOption(command);

    public static CommandException Missing() => new("no target cluster is specified; pass --bootstrap-servers");

    /// <summary>Creates the client, or returns null if no cluster is specified. It connects on first use.</summary>
    public ClusterClient? CreateClient(ParseResult parsed, CliServices services)
    {
        var properties = parsed.GetValue(_config) is { } config ? KafkaProperties.Read(config, services) : [];
        var bootstrap = parsed.GetValue(_bootstrap) ?? properties.GetValueOrDefault(KafkaProperties.BootstrapServers);
        if (string.IsNullOrEmpty(bootstrap))
            return null;
        var connection = new KafkaConnection { Bootstrap = bootstrap };
        return ClusterClientFactory.Create(connection, services.Time, properties);
    }
}
