using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Reads the addresses and credentials of a mirror's source and target from the API server. It reads only from the
/// namespace of the mirror. Thread-safe.
/// </summary>
internal sealed class MirrorConnectionReader(IKubernetesApi kubernetes, IOptions<KafkaAdminOptions> options)
{
    private readonly ConnectionResolver _resolver = new(kubernetes, options.Value);

    /// <summary>Returns the connector settings for both clusters.</summary>
    /// <exception cref="ConnectionException">A resource or a Secret is missing or cannot be used.</exception>
    /// <exception cref="ServerApiException">A Secret of an external source is missing or cannot be used.</exception>
    public async Task<MirrorEndpoints> ReadAsync(
        KafkaMirror mirror,
        KafkaConnect connect,
        CancellationToken cancellationToken
    )
    {
        if (connect.Spec.ClusterRef is not { } reference)
            throw Invalid($"{connect.Key} has no clusterRef; use a KafkaConnect that has one");
        var target = await GetAsync<KafkaCluster>(mirror, reference.Name, cancellationToken);
        var targetSettings = await ReadManagedAsync(target, connect.Spec.UserRef, cancellationToken);
        var (sourceSettings, sourceId) = await ReadSourceAsync(mirror, cancellationToken);
        if (mirror.SourceKey == target.Key || (sourceId is not null && sourceId == target.Status?.ClusterId))
            throw Invalid($"{mirror.SourceKey} and {target.Key} are the same cluster; reference another source");
        var previousId = mirror.Status?.Connection?.SourceClusterId;
        if (previousId is not null && sourceId is not null && sourceId != previousId)
        {
            throw Invalid(
                $"{mirror.SourceKey} is now Kafka cluster {sourceId}, but the positions of this mirror belong to "
                    + $"{previousId}; create a KafkaMirror with a new name"
            );
        }

        var settings = sourceSettings
            .Select(setting => KeyValuePair.Create($"source.cluster.{setting.Key}", setting.Value))
            .Concat(
                targetSettings.Select(setting => KeyValuePair.Create($"target.cluster.{setting.Key}", setting.Value))
            )
            .ToDictionary(StringComparer.Ordinal);
        return new MirrorEndpoints(settings, sourceId ?? previousId)
        {
            TargetHasTopicDefaults = MirrorSettings.HasOwnTopicDefaults(target),
        };
    }

    private async Task<(IReadOnlyDictionary<string, string> Settings, string? ClusterId)> ReadSourceAsync(
        KafkaMirror mirror,
        CancellationToken cancellationToken
    )
    {
        if (mirror.SourceKey.Kind == KafkaCluster.KindName)
        {
            var managed = await GetAsync<KafkaCluster>(mirror, mirror.SourceKey.Name, cancellationToken);
            var settings = await ReadManagedAsync(managed, mirror.Spec.SourceUserRef, cancellationToken);
            return (settings, managed.Status?.ClusterId);
        }

        var source = await GetAsync<ExternalKafkaCluster>(mirror, mirror.SourceKey.Name, cancellationToken);
        if (JavaClientSettings.FindUnsupported(source.Spec.Connection) is { } problem)
            throw Invalid($"{source.Key} {problem}");

        // MirrorMaker does not check the cluster id, so it gets only an address at which GitOpsKafka has checked it.
        var ready = source.Status?.Conditions.FirstOrDefault(condition => condition.Type == "Ready");
        var isConnected = ready is { Status: "True" } or { Reason: ExternalReasons.QuotasNotSet };
        if (!isConnected || source.Status?.ObservedGeneration != source.Metadata.Generation)
            throw Invalid($"{source.Key} is not ready" + (ready?.Status == "False" ? $": {ready.Message}" : " yet"));
        var connection = await _resolver.ResolveAsync(
            source.Metadata.Namespace,
            source.Spec.Connection,
            cancellationToken
        );
        return (JavaClientSettings.Of(connection), source.Status.ClusterId);
    }

    private async Task<IReadOnlyDictionary<string, string>> ReadManagedAsync(
        KafkaCluster cluster,
        ObjectRef? userRef,
        CancellationToken cancellationToken
    )
    {
        var user = userRef is null ? null : await GetAsync<KafkaUser>(cluster, userRef.Name, cancellationToken);
        if (user is not null && user.ClusterKey != cluster.Key)
            throw Invalid($"{user.Key} belongs to {user.ClusterKey}; reference a user of {cluster.Key}");
        var key = JavaClientSettings.SecretKeyOf(cluster, user);
        var secret = await kubernetes.GetAsync(key, cancellationToken);
        return JavaClientSettings.Of(cluster, user, secret, text =>
            ClientPropertiesFile.Parse(text, $"Secret {key.Name}")
        );
    }

    /// <summary>Reads a resource from the namespace of another resource.</summary>
    private async Task<T> GetAsync<T>(Resource sibling, string name, CancellationToken cancellationToken)
        where T : Resource
    {
        var key = ResourceKey.Of(typeof(T).Name, sibling.Metadata.Namespace, name);
        var live = await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken);
        return (live is null ? null : ResourceJson.TryRead<T>(live.Json))
            ?? throw Invalid($"{key} does not exist or is invalid");
    }

    private static ConnectionException Invalid(string message) => new(ConnectionFailure.InvalidConnection, message);
}
