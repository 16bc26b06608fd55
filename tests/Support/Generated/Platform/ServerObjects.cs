using System.Text.Json.Serialization;
using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kafka.Registries;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// Reads the objects of the simulated servers in the form of a <see cref="Model.PlatformSnapshot"/>, directly from
/// their state.
/// </summary>
internal static class ServerObjects
{
    private static readonly JsonSerializerOptions OmitNulls = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static string NameOf(ObjectKey key) => $"kubernetes/{key.Type.Kind}/{key.Namespace}/{key.Name}";

    /// <summary>Returns the name of the principal that has a quota, or else a name for the quota's entity.</summary>
    public static string NameOf(string server, QuotaEntity entity)
    {
        if (entity is { User.Value: { } user, ClientId: null })
            return $"kafka/{server}/principal/{user}";
        (string Key, QuotaName? Name)[] parts =
        [
            ("user", entity.User),
            ("client-id", entity.ClientId),
            ("ip", entity.Ip),
        ];
        var names = parts
            .Where(part => part.Name is not null)
            .Select(part => $"{part.Key}={part.Name!.Value ?? "<default>"}");
        return $"kafka/{server}/quota/{string.Join(',', names)}";
    }

    public static Dictionary<string, JsonElement> Of(string server, SimulatedKafkaCluster cluster)
    {
        cluster.Advance();
        var prefix = $"kafka/{server}";
        var objects = new Dictionary<string, JsonElement>(StringComparer.Ordinal)
        {
            [$"{prefix}/cluster"] = ToJson(
                new
                {
                    id = cluster.Id,
                    brokers = cluster.Brokers.Live.Select(broker => broker.Id),
                    racks = cluster
                        .Brokers.Live.Where(broker => broker.Rack is not null)
                        .ToDictionary(broker => broker.Id, broker => broker.Rack),
                    voters = cluster.Quorum.Voters,
                    features = cluster.Features.Levels,
                }
            ),
            [$"{prefix}/broker/default"] = ToJson(new { config = cluster.Settings.ClusterDefaults }),
        };
        foreach (var (broker, config) in cluster.Settings.PerBroker.Where(entry => !entry.Value.IsEmpty))
            objects[$"{prefix}/broker/{broker}"] = ToJson(new { config });
        foreach (var topic in cluster.Topics.All)
            objects[$"{prefix}/topic/{topic.Name}"] = Describe(topic);
        foreach (var (entity, limits) in cluster.Quotas.All)
            objects[NameOf(server, entity)] = ToJson(new { quotas = Describe(limits) });
        foreach (var (name, user) in cluster.Users.View(null))
            objects[$"{prefix}/principal/{name}"] = Describe(user);
        var positions = cluster.Groups.StoredOffsets().ToDictionary(group => group.Key);
        foreach (var group in positions.Keys.Union(cluster.Groups.Configs.All.Keys))
        {
            var offsets = positions
                .GetValueOrDefault(group)
                ?.ToDictionary(entry => $"{entry.Key.Topic}-{entry.Key.Number}", entry => entry.Value);
            var config = cluster.Groups.Configs.All.GetValueOrDefault(group);
            objects[$"{prefix}/group/{group}"] = JsonSerializer.SerializeToElement(new { offsets, config }, OmitNulls);
        }

        return objects;
    }

    public static Dictionary<string, JsonElement> Of(string server, SimulatedConnect connect) =>
        connect.Connectors.ToDictionary(
            connector => $"connect/{server}/connector/{connector.Key}",
            connector =>
                ToJson(
                    new
                    {
                        config = connector.Value.Config,
                        state = connector.Value.State,
                        offsets = connect
                            .Offsets.GetValueOrDefault(connector.Key, [])
                            .Select(stored => new { partition = stored.Partition, offset = stored.Offset }),
                    }
                )
        );

    public static Dictionary<string, JsonElement> Of(string server, SimulatedRegistry registry)
    {
        var objects = new Dictionary<string, JsonElement>(StringComparer.Ordinal)
        {
            [$"registry/{server}/config"] = ToJson(new { compatibility = Print.EnumValue(registry.GlobalLevel) }),
        };
        foreach (
            var (subject, all) in registry.Subjects.Where(entry => entry.Value.Exists(schema => !schema.IsDeleted))
        )
        {
            var versions = all.Where(schema => !schema.IsDeleted).Select(schema => schema.Version);
            var compatibility = registry.SubjectLevels.TryGetValue(subject, out var level)
                ? Print.EnumValue(level)
                : null;
            objects[$"registry/{server}/subject/{subject}"] = ToJson(new { versions, compatibility });
        }

        return objects;
    }

    private static JsonElement Describe(SimulatedTopic topic) =>
        JsonSerializer.SerializeToElement(
            new
            {
                id = topic.Id,
                partitions = topic.Partitions.Length,
                replicationFactor = topic.Partitions.Min(partition => ReplicationFactorOf(partition)),
                config = topic.Config,
                replicas = topic.Partitions.Select(partition => partition.View.Replicas),
                isr = topic.Partitions.Select(partition => partition.View.InSyncReplicas),
                isMirrored = topic.IsMirrored ? true : (bool?)null,
                records = topic.Partitions.Sum(partition => partition.Records.Count),
            },
            OmitNulls
        );

    /// <summary>Like <c>kafka-topics.sh</c>, this does not count the replicas that a reassignment is adding.</summary>
    private static int ReplicationFactorOf(SimulatedPartition partition) =>
        partition.View.Replicas.Length - (partition.Reassignment?.Adding.Length ?? 0);

    private static JsonElement Describe(UserView user) =>
        ToJson(
            new
            {
                acls = user.Acls.Select(acl => acl.ToString()).Order(StringComparer.Ordinal),
                quotas = Describe(user.Quotas),
                mechanisms = user.Iterations is null ? [] : new[] { "SCRAM-SHA-512" },
            }
        );

    private static Dictionary<string, double?> Describe(QuotaLimits limits) =>
        new Dictionary<string, double?>
        {
            ["connection_creation_rate"] = limits.ConnectionCreationRate,
            ["consumer_byte_rate"] = limits.ConsumerByteRate,
            ["controller_mutation_rate"] = limits.ControllerMutationRate,
            ["producer_byte_rate"] = limits.ProducerByteRate,
            ["request_percentage"] = limits.RequestPercentage,
        }
            .Where(limit => limit.Value is not null)
            .ToDictionary();

    private static JsonElement ToJson<T>(T value) => JsonSerializer.SerializeToElement(value);
}
