using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Import.Live;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary>Imports the cluster, its topics and its users. It sends Kafka only describe requests.</summary>
internal sealed class KafkaImport(Command command, CliServices services)
{
    private readonly Option<string?> _bootstrap = command.AddText(
        "--bootstrap-servers",
        "The bootstrap servers of a Kafka cluster. Pass those of the cluster to import. Defaults to bootstrap.servers "
            + "in --kafka-config.",
        "HOST:PORT",
        "--bootstrap-server"
    );

    // The alias is the name that the option has in Kafka's tools.
    private readonly Option<string?> _config = KafkaProperties.AddOption(command, "--command-config");

    private readonly Option<string?> _serverName = command.AddText(
        "--tls-server-name",
        "The name that the certificate of every broker must have, if it lacks the broker's own address.",
        "NAME"
    );

    private readonly Option<string?> _provider = command
        .AddText(
            "--provider",
            "The service that runs the cluster. By default, it is derived from the brokers' domain.",
            "PROVIDER"
        )
        .AcceptOnlyFromAmong(Enum.GetNames<KafkaProvider>());

    private readonly Option<bool> _includeInternal = command.AddFlag(
        "--include-internal",
        "Also import the internal topics of vendors, schema registries, Kafka Connect and MirrorMaker."
    );

    public bool IsRequested() => (_bootstrap.Value ?? _config.Value) is not null;

    /// <exception cref="CommandException">An option is invalid, or Kafka did not respond.</exception>
    public async Task AddAsync(
        ImportScope scope,
        TimeSpan timeout,
        ImportResult result,
        CancellationToken cancellationToken
    )
    {
        var (connection, files) = ReadConnection();
        var provider = _provider.Value is { } name
            ? Enum.Parse<KafkaProvider>(name)
            : ClusterImporter.DetectProvider(connection.BootstrapServers);
        var admin = services.UnmanagedKafka(connection, timeout);
        using var owner = admin as IDisposable;
        try
        {
            var cluster = await admin.DescribeClusterAsync(cancellationToken);
            new ClusterImporter(scope, files, result).Add(connection, cluster.ClusterId, provider);

            // The users are converted while the brokers still describe the topics, which takes much longer.
            var topics = scope.Filter.MayInclude(ObjectType.Topic) ? admin.ListTopicsAsync(cancellationToken) : null;
            if (scope.Filter.MayInclude(ObjectType.User))
                await AddUsersAsync(admin, new UserImporter(scope, provider, result), cancellationToken);
            if (topics is not null)
                AddTopics(await topics, new TopicImporter(scope, _includeInternal.Value, result), result);
        }
        catch (ServerApiException failure)
        {
            throw new CommandException(
                $"failed to read Kafka: {failure.Message.TrimEnd('.')}; {RemedyOf(failure)}",
                failure
            );
        }
    }

    private static async Task AddUsersAsync(IKafkaAdmin admin, UserImporter users, CancellationToken cancellationToken)
    {
        var listing = await admin.ListUsersAsync(name: null, cancellationToken);
        users.Add(listing);
        if (listing.QuotasFailure is null)
            users.AddOtherQuotas(await admin.DescribeQuotasAsync(cancellationToken));
    }

    private static void AddTopics(TopicListing listing, TopicImporter topics, ImportResult result)
    {
        topics.Add(listing);
        if (listing.Topics.IsEmpty || !listing.Unreadable.IsEmpty)
            result.Notes.Add("Kafka hides the topics on which you lack Describe, so this report cannot list them.");
    }

    private (ResolvedConnection Connection, ClientFiles Files) ReadConnection()
    {
        var path = _config.Value;
        var bootstrap = _bootstrap.Value;

        // The error for another malformed address would print the credentials.
        if (bootstrap?.Contains('@') == true)
            throw new CommandException("--bootstrap-servers must not contain credentials; put them in --kafka-config");
        try
        {
            var properties = path is null
                ? new Dictionary<string, string>(StringComparer.Ordinal)
                : ClientPropertiesFile.Read(services.FullPath(path));
            var connection = ClientPropertiesResolver.Resolve(properties, bootstrap);
            if (_serverName.Value is { } serverName)
                connection = WithServerName(connection, serverName);
            return (connection, ClientFiles.Of(properties, connection));
        }
        catch (ConnectionException invalid)
        {
            throw new CommandException((path is null ? "" : $"--kafka-config {path}: ") + invalid.Message, invalid);
        }
    }

    private static ResolvedConnection WithServerName(ResolvedConnection connection, string name)
    {
        if (!ServerNames.IsValid(name))
            throw new CommandException($"--tls-server-name {name}: {ServerNames.Hint}");
        if (connection.Tls is not { CaPem: not null } tls)
            throw new CommandException("--tls-server-name requires TLS and a truststore in --kafka-config");
        return connection with { Tls = tls with { ServerName = name, VerifiesHostName = true } };
    }

    private static string RemedyOf(ServerApiException failure) =>
        failure.ConnectionFailure switch
        {
            null => "run the command again, or skip that part with --exclude 'topic/*' or --exclude 'user/*'",
            ConnectionFailure.BrokerUnreachable => "check --bootstrap-servers, or increase --timeout",
            ConnectionFailure.CertificateUntrusted => "check the truststore in --kafka-config, and --tls-server-name",
            ConnectionFailure.ProtocolMismatch => "check security.protocol and sasl.mechanism in --kafka-config",
            _ => "check the credentials in --kafka-config",
        };
}
