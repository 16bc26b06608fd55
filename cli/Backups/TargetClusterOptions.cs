using System.CommandLine;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Import.Live;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The flags that connect to the cluster that a backup command works on.</summary>
/// <param name="purpose">Completes "the cluster" in the help text.</param>
internal sealed class TargetClusterOptions(Command command, CliServices services, string purpose = "to restore to")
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
    /// <param name="restore">The restore that the cluster must support, if the client is for one.</param>
    public ClusterClient? CreateClient(RestoreSettings? restore = null)
    {
        var properties = _config.Value is { } config ? KafkaProperties.Read(config, services) : [];
        var bootstrap = _bootstrap.Value ?? properties.GetValueOrDefault(KafkaProperties.BootstrapServers);
        if (string.IsNullOrEmpty(bootstrap))
            return null;
        if (restore is not null)
            CheckProvider(bootstrap, restore);
        var connection = new KafkaConnection { Bootstrap = bootstrap };
        return ClusterClientFactory.Create(connection, services.Time, properties);
    }

    /// <summary>A fence that fails later stays in the journal, and the service could not remove it either.</summary>
    /// <exception cref="CommandException">The restore needs ACLs that the service cannot create.</exception>
    internal static void CheckProvider(string bootstrap, RestoreSettings restore)
    {
        var provider = ClusterImporter.DetectProvider(bootstrap);
        if (provider.IgnoresAclWrites() && (restore.Fence || restore.Acls))
        {
            throw new CommandException(
                $"{provider} manages ACLs with its own API; stop the clients, pass --no-fence and omit --acls"
            );
        }
    }
}
