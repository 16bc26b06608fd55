using GitOpsKafka.Clients.Http;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.External;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Clients.Registries;

namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// Creates one client for each Kafka cluster and each schema registry on first use, and caches it. Thread-safe.
/// </summary>
/// <param name="kubernetes">
/// Provides the client certificates for clusters with <c>internalTls</c>, and the listener addresses.
/// </param>
/// <param name="forwarder">Null if every server is reached directly.</param>
/// <param name="externalServices">Null if no ExternalSchemaRegistry is used.</param>
public sealed class KafkaAdmins(
    IKubernetesApi kubernetes,
    IOptions<KafkaAdminOptions> options,
    TimeProvider time,
    PortForwarder? forwarder = null,
    ExternalServiceClients? externalServices = null
) : IKafkaAdminProvider, IDisposable
{
    /// <summary>
    /// Workers poll the health of each cluster every few seconds, so a cluster without calls for this long has been
    /// deleted.
    /// </summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(10);

    private readonly KafkaEndpointResolver _endpoints = new(kubernetes, options.Value);
    private readonly ConcurrentDictionary<ResourceKey, Lazy<ReconnectingKafkaAdmin>> _admins = new();
    private readonly ExternalClusterResolver _externalClusters = new(kubernetes, options.Value);
    private readonly ConcurrentDictionary<ResourceKey, ExternalClusterGuard> _guards = new();
    private readonly RegistryConnectionFactory _registryConnections = new(kubernetes, options.Value, forwarder);
    private readonly ConcurrentDictionary<ResourceKey, RegistryClient> _registries = new();
    private readonly Lock _gate = new();
    private ITimer? _cleanup;

    public IKafkaAdmin For(ResourceKey cluster)
    {
        var admin = _admins.GetOrAdd(cluster, key => new Lazy<ReconnectingKafkaAdmin>(() => Create(key))).Value;
        return ServerPolicy.IsExternal(cluster)
            ? _guards.GetOrAdd(cluster, key => new ExternalClusterGuard(key, _externalClusters, admin))
            : admin;
    }

    public ISchemaRegistry ForRegistry(ResourceKey registry) =>
        externalServices is not null && ServerPolicy.IsExternal(registry)
            ? ExternalRegistry.Create(externalServices, registry, options.Value.Timeout)
            : _registries.GetOrAdd(registry, key => new RegistryClient(
                new RegistryCalls(cancellationToken => _registryConnections.ConnectAsync(key, cancellationToken))
            ));

    public void Dispose()
    {
        lock (_gate)
        {
            _cleanup?.Dispose();
            foreach (var admin in _admins.Values.Where(admin => admin.IsValueCreated))
                admin.Value.Dispose();
            _admins.Clear();
            _guards.Clear();
        }
    }

    private ReconnectingKafkaAdmin Create(ResourceKey cluster) =>
        new(
            cancellationToken => _endpoints.ResolveAsync(cluster, cancellationToken),
            Connect,
            options.Value.CredentialsInterval,
            time
        );

    private KafkaAdmin Connect(KafkaEndpoint endpoint)
    {
        lock (_gate)
            _cleanup ??= time.CreateTimer(_ => ReleaseIdleClients(), null, IdleTimeout, IdleTimeout / 2);
        return new KafkaAdmin(endpoint, options.Value.Timeout, forwarder);
    }

    /// <summary>
    /// This class is not notified when a cluster is deleted, and that cluster's client would keep its timer and its
    /// credentials forever.
    /// </summary>
    private void ReleaseIdleClients()
    {
        lock (_gate)
        {
            foreach (var admin in _admins.Values.Where(admin => admin.IsValueCreated))
                admin.Value.ReleaseIfIdle(IdleTimeout);
        }
    }
}
