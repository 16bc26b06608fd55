using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Clients.Http;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.External;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// The clients of one process for Kafka, Connect and the registries. Like the product's clients, they find an external
/// server through its live resource and its Secrets, and send no write in the mode Observe.
/// </summary>
internal sealed class SimulatedClients(
    SimulationEnvironment environment,
    SimulatedServers servers,
    WriteJournal journal,
    ServedCertificates certificates
) : IKafkaAdminProvider, IConnectApiProvider
{
    private static readonly KafkaAdminOptions Options = new() { AmbientIdentityNamespaces = "*" };

    private readonly Dictionary<ResourceKey, IKafkaAdmin> _admins = [];

    public IKafkaAdmin For(ResourceKey cluster)
    {
        if (!_admins.TryGetValue(cluster, out var admin))
            _admins[cluster] = admin = ServerPolicy.IsExternal(cluster)
                ? ConnectToExternal(cluster)
                : ConnectToManaged(cluster);
        return admin;
    }

    public ISchemaRegistry ForRegistry(ResourceKey registry) =>
        new JournaledRegistry(
            async isWrite =>
                ServerPolicy.IsExternal(registry)
                    ? (await ReachAsync(registry, ExternalHosts.Registry, isWrite), servers.ExternalRegistry)
                    : (SimulatedServers.NameOf(registry), environment.Kafka.RegistryOf(registry)),
            journal
        );

    IConnectApi IConnectApiProvider.For(ResourceKey connect) =>
        new JournaledConnect(
            async isWrite =>
                ServerPolicy.IsExternal(connect)
                    ? (await ReachAsync(connect, ExternalHosts.Connect, isWrite), servers.ExternalConnect)
                    : (SimulatedServers.NameOf(connect), environment.Connects.Group(connect)),
            journal
        );

    private JournaledKafkaAdmin ConnectToManaged(ResourceKey cluster) =>
        new(SimulatedServers.NameOf(cluster), environment.Kafka.Cluster(cluster), journal, broker =>
            certificates.Reload(cluster, broker)
        );

    private ExternalClusterGuard ConnectToExternal(ResourceKey cluster)
    {
        var resolver = new ExternalClusterResolver(environment.Kubernetes, Options);
        var admin = new ReconnectingKafkaAdmin(
            cancellationToken => resolver.ResolveAsync(cluster, cancellationToken),
            endpoint => new ExternalAdmin(endpoint.Bootstrap, servers, journal),
            Options.CredentialsInterval,
            environment.Clock
        );
        return new ExternalClusterGuard(cluster, resolver, admin);
    }

    /// <summary>Returns the host if a request to an external service reaches it, and otherwise throws.</summary>
    private async Task<string> ReachAsync(ResourceKey service, string host, bool isWrite)
    {
        var live = environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(service))?.Object;
        var spec = live?.ReadExternalService()?.CommonSpec()
            ?? throw HttpFailures.Failure(
                ExternalReasons.WaitingForCluster,
                $"cannot read {service}: the resource does not exist"
            );
        if (isWrite && spec.Mode == ManagementMode.Observe)
            throw HttpFailures.Failure(
                ExternalReasons.ObserveOnly,
                $"no write is sent, because the mode of {service} is Observe"
            );
        try
        {
            var resolver = new ConnectionResolver(environment.Kubernetes, Options);
            var secrets = await resolver.ReadSecretsAsync(service.Namespace, spec.Connection.SecretNames(), default);
            secrets.Resolve(spec.Connection);
        }
        catch (ConnectionException failure)
        {
            throw HttpFailures.Failure(
                $"{ConnectionException.FailureOf(failure)}",
                $"cannot connect to {service}: {failure.Message}"
            );
        }

        return new Uri(spec.Connection.Url).Host == host && !servers.UnavailableHosts.Contains(host)
            ? host
            : throw HttpFailures.Failure(
                ServiceReasons.ServerUnreachable,
                $"cannot connect to {spec.Connection.Url}: no response"
            );
    }

    private sealed class ExternalAdmin(string bootstrapServers, SimulatedServers servers, WriteJournal journal)
        : DelegatingKafkaAdmin
    {
        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) =>
            servers.FindKafkaHost(bootstrapServers) is { } host
                ? invoke(new JournaledKafkaAdmin(host, servers.KafkaAt(host), journal, _ => { }))
                : Task.FromException<T>(
                    new ServerApiException(isRejection: false, $"connect to {bootstrapServers}: no response")
                    {
                        ConnectionFailure = ConnectionFailure.BrokerUnreachable,
                    }
                );
    }
}
