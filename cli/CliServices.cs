using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Usage;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli;

/// <summary>
/// The external dependencies of the commands. <see cref="LiveServices"/> provides the real ones, and tests provide
/// fakes.
/// </summary>
internal sealed record CliServices
{
    public required CliConsole Console { get; init; }

    /// <summary>The words that start this program, as the help shows them.</summary>
    public string ProgramName { get; init; } = ProgramCommand.StandaloneName;

    /// <summary>Opens standard input.</summary>
    public required Func<Stream> OpenInput { get; init; }

    /// <summary>The base directory of relative paths.</summary>
    public required string WorkingDirectory { get; init; }

    /// <summary>Returns the value of an environment variable, or null if it is not set.</summary>
    public required Func<string, string?> Environment { get; init; }

    /// <summary>Returns the names of all environment variables.</summary>
    public Func<IEnumerable<string>> VariableNames { get; init; } = () => [];

    /// <summary>The directory for the passwords of embedded brokers; null to store none.</summary>
    public string? BrokerDirectory { get; init; }

    public required TimeProvider Time { get; init; }

    public required Func<KubernetesTarget, KubernetesAccess> Kubernetes { get; init; }

    /// <summary>
    /// Creates the admin clients of the managed clusters. It takes the Kubernetes client that reads their certificates,
    /// and the routes to the clusters.
    /// </summary>
    public required Func<IKubernetesApi, ServerRoutes, IKafkaAdminProvider> Kafka { get; init; }

    /// <summary>Creates the admin client of a cluster that has no resource. It takes the timeout of a request.</summary>
    public Func<ResolvedConnection, TimeSpan, IKafkaAdmin> UnmanagedKafka { get; init; } =
        (connection, timeout) => new KafkaAdmin(connection, timeout);

    /// <summary>Creates the Kafka Connect clients.</summary>
    public Func<IKubernetesApi, ServerRoutes, IConnectApiProvider> Connects { get; init; } = LiveServices.Connects;

    /// <summary>
    /// Creates the port forwarder, or returns null if all connections are direct. It takes a function that returns the
    /// Kubernetes client, so that the kubeconfig is loaded only if a connection needs it.
    /// </summary>
    public Func<Func<IKubernetesApi>, PortForwardMode, PortForwarder?> Forwarder { get; init; } = (_, _) => null;

    /// <summary>Opens the store from which <c>plan</c> previews a restore.</summary>
    public Func<StorageLocation, TimeProvider, IObjectStore> ObjectStore { get; init; } = ObjectStores.Open;

    public required Func<EventTopicTarget, IAuditLogSource> AuditLog { get; init; }

    /// <summary>Returns one of the CLI's own environment variables, or null if it is not set.</summary>
    /// <exception cref="CommandException">Only a shortened or misspelled name is set.</exception>
    public string? Variable(string name)
    {
        if (Environment(name) is { } value)
            return value;

        // Other names with our prefix are no errors, because Kubernetes sets variables for each Service.
        var similar = VariableNames()
            .FirstOrDefault(other =>
                WordSuggestion.Distance(other, name) == 1
                || (other.Contains('_') && name.StartsWith($"{other}_", StringComparison.Ordinal))
            );
        return similar is null
            ? null
            : throw new CommandException($"unknown environment variable {similar}; did you mean {name}?");
    }

    public string FullPath(string path) => Path.GetFullPath(path, WorkingDirectory);
}
