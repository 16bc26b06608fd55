using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Clients.Kafka.External;

/// <summary>
/// Protects an external cluster from every caller, whatever was planned. Before each call, it reads the live resource
/// and checks that the brokers report the pinned cluster ID. It sends no write in the mode Observe or before the ID is
/// pinned. Concurrent calls share one check. Thread-safe.
/// </summary>
internal sealed class ExternalClusterGuard : DelegatingKafkaAdmin
{
    private readonly ResourceKey _key;
    private readonly ExternalClusterResolver _resolver;
    private readonly ReconnectingKafkaAdmin _admin;
    private readonly Func<CancellationToken, Task<Verified>> _verify;
    private volatile string? _specVersion;

    /// <param name="admin">The client of the cluster, which the caller owns.</param>
    public ExternalClusterGuard(ResourceKey key, ExternalClusterResolver resolver, ReconnectingKafkaAdmin admin)
    {
        _key = key;
        _resolver = resolver;
        _admin = admin;
        _verify = KafkaBatcher.Share(VerifyAsync);
    }

    public override async Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken) =>
        (await ExternalFailures.ClassifyAsync(() => _verify(cancellationToken))).View;

    public override async Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken)
    {
        var listing = await base.ListTopicsAsync(cancellationToken);
        return listing with
        {
            Unreadable = listing.Unreadable.ToImmutableDictionary(
                topic => topic.Key,
                topic => ExternalFailures.Classify(topic.Value),
                StringComparer.Ordinal
            ),
        };
    }

    public override async Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken)
    {
        var listing = await base.ListUsersAsync(name, cancellationToken);
        return listing with
        {
            PasswordsFailure = Classify(listing.PasswordsFailure),
            AclsFailure = Classify(listing.AclsFailure),
            QuotasFailure = Classify(listing.QuotasFailure),
        };

        static ServerApiException? Classify(ServerApiException? failure) =>
            failure is null ? null : ExternalFailures.Classify(failure);
    }

    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    ) =>
        ExternalFailures.ClassifyAsync(async () =>
        {
            try
            {
                var verified = await _verify(cancellationToken);
                if (call.IsWrite)
                    ThrowIfNotWritable(verified.Cluster, call);
                return await invoke(_admin);
            }
            catch (ServerApiException failure) when (failure.Reason == ExternalReasons.ClusterIdMismatch)
            {
                // An open connection would keep reaching the wrong cluster after the address has been corrected.
                _admin.Invalidate(reconnect: true);
                throw;
            }
        });

    /// <summary>Runs on behalf of several callers, so no caller can cancel it. Each request has a timeout.</summary>
    private async Task<Verified> VerifyAsync()
    {
        var (cluster, version) = await _resolver.GetAsync(_key, CancellationToken.None);
        if (version != _specVersion)
            _admin.Invalidate(reconnect: false);
        _specVersion = version;

        var view = await _admin.DescribeClusterAsync(CancellationToken.None);
        ExternalClusterResolver.PinOf(cluster)?.Check(cluster.Spec.Connection.BootstrapServers, view.ClusterId);
        return new Verified(cluster, view);
    }

    /// <summary>The failures are not rejections, because the same request is sent once the resource allows it.</summary>
    private void ThrowIfNotWritable(ExternalKafkaCluster cluster, KafkaCall call)
    {
        if (cluster.Spec.Mode == ManagementMode.Observe)
        {
            throw new ServerApiException(isRejection: false, $"{call}: not sent, because the mode of {_key} is Observe")
            {
                Reason = ExternalReasons.ObserveOnly,
            };
        }

        if (cluster.PinnedId() is null)
        {
            throw new ServerApiException(isRejection: false, $"{call}: not sent, because {_key} has no pinned ID yet")
            {
                Reason = ExternalReasons.WaitingForCluster,
            };
        }
    }

    private sealed record Verified(ExternalKafkaCluster Cluster, KafkaView View);
}
