using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// Does the work of the running connectors of each KafkaMirror, as their configuration in Kafka Connect describes it.
/// It creates the target topics, copies the records and translates the positions of groups.
/// </summary>
internal sealed class SimulatedMirrorMaker(SimulationEnvironment environment, SimulatedServers servers)
{
    public void Run()
    {
        foreach (var mirror in environment.Kubernetes.Store.List(ResourceKinds.Get("KafkaMirror").Type, null).Items)
        {
            var connectKey = ResourceKinds.ParentOf(mirror)!;
            var connect = environment.Connects.Group(connectKey);
            var name = $"{mirror.Key.Name}.mirror-source";
            if (
                !connect.IsUp
                || ConfigIfRunning(connect, name) is not { } config
                || FindSource(mirror) is not { Brokers.Live.IsEmpty: false } source
                || FindTarget(connectKey) is not { Brokers.Live.IsEmpty: false } target
            )
                continue;
            var run = new Copy(config, ConfigIfRunning(connect, $"{mirror.Key.Name}.mirror-checkpoint"), target);
            connect.Offsets[name] = run.CopyAll(source, connect.Offsets.GetValueOrDefault(name, []));
        }
    }

    private static ImmutableSortedDictionary<string, string>? ConfigIfRunning(SimulatedConnect connect, string name) =>
        connect.Connectors.GetValueOrDefault(name) is { State: "RUNNING" } connector ? connector.Config : null;

    private KubeObject? Find(ResourceKey key) => environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(key))?.Object;

    private SimulatedKafkaCluster? FindTarget(ResourceKey connect) =>
        Find(connect) is { } live && ResourceKinds.ParentOf(live) is { } cluster
            ? environment.Kafka.Cluster(cluster)
            : null;

    private SimulatedKafkaCluster? FindSource(KubeObject mirror)
    {
        var kind = mirror.At("spec", "sourceRef", "kind")?.GetString() ?? "KafkaCluster";
        var key = ResourceKey.Of(kind, mirror.Key.Namespace, $"{mirror.At("spec", "sourceRef", "name")}");
        if (kind == "KafkaCluster")
            return environment.Kafka.Cluster(key);
        var host = servers.FindKafkaHost($"{Find(key)?.At("spec", "connection", "bootstrapServers")}");
        return host is null ? null : servers.KafkaAt(host);
    }

    /// <param name="checkpoints">The configuration of the checkpoint connector; null if it does not run.</param>
    private sealed class Copy(
        ImmutableSortedDictionary<string, string> config,
        ImmutableSortedDictionary<string, string>? checkpoints,
        SimulatedKafkaCluster target
    )
    {
        private readonly string _alias = config["source.cluster.alias"];

        /// <returns>The offsets of the source connector afterward.</returns>
        public ImmutableArray<ConnectorOffset> CopyAll(
            SimulatedKafkaCluster source,
            ImmutableArray<ConnectorOffset> stored
        )
        {
            var offsets = stored.ToDictionary(offset => offset.Partition.GetRawText());
            foreach (var topic in source.Topics.All.Where(topic => Selects(config, "topics", topic.Name)).ToList())
            {
                foreach (var (from, to) in topic.Partitions.Zip(CreateCopyOf(topic)?.Partitions ?? []))
                {
                    var partition = JsonSerializer.SerializeToElement(
                        new
                        {
                            cluster = _alias,
                            partition = from.Id,
                            topic = topic.Name,
                        }
                    );
                    var next =
                        offsets.GetValueOrDefault(partition.GetRawText())?.Offset.GetProperty("offset").GetInt64() + 1
                        ?? 0;
                    var missing = Math.Min(from.Records.Count, from.Records.EndOffset - next);
                    if (missing > 0)
                    {
                        to.Records.Append(missing);
                        var last = JsonSerializer.SerializeToElement(new { offset = from.Records.EndOffset - 1 });
                        offsets[partition.GetRawText()] = new ConnectorOffset(partition, last);
                    }

                    TranslatePositions(from.Records, to.Records);
                }
            }

            return [.. offsets.Values];
        }

        private static bool Selects(ImmutableSortedDictionary<string, string> settings, string key, string name) =>
            Matches(settings[key], name) && !Matches(settings[$"{key}.exclude"], name);

        private static bool Matches(string patterns, string name) =>
            Regex.IsMatch(name, $"^({patterns.Replace(',', '|')})$");

        /// <returns>Null if the target has too few brokers.</returns>
        private SimulatedTopic? CreateCopyOf(SimulatedTopic topic)
        {
            var isPrefixed = config["replication.policy.class"]
                .EndsWith("DefaultReplicationPolicy", StringComparison.Ordinal);
            var name = isPrefixed ? $"{_alias}.{topic.Name}" : topic.Name;
            if (target.Topics.Find(name) is not { } copy)
            {
                var factor = int.Parse(config["replication.factor"], CultureInfo.InvariantCulture);
                if ((factor < 0 ? target.Topics.DefaultReplicationFactor : factor) > target.Brokers.Live.Length)
                    return null;
                var settings = topic.Config.Where(setting =>
                    !Regex.IsMatch(setting.Key, $"^({config["config.properties.exclude"]})$")
                );
                copy = target.Topics.Create(name, topic.Partitions.Length, factor, settings.ToDictionary());
            }
            else if (
                copy.Partitions.Length < topic.Partitions.Length
                && copy.ReplicationFactor <= target.Brokers.Live.Length
            )
            {
                target.Topics.IncreasePartitions(name, topic.Partitions.Length);
            }

            copy.IsMirrored = true;
            return copy;
        }

        /// <summary>MirrorMaker never lowers a position in the target.</summary>
        private void TranslatePositions(StoredRecords from, StoredRecords to)
        {
            foreach (var (group, position) in from.Committed)
            {
                if (checkpoints is not null && to.EndOffset > 0 && Selects(checkpoints, "groups", group))
                    to.Committed[group] = Math.Max(
                        to.Committed.GetValueOrDefault(group),
                        to.EndOffset - (from.EndOffset - position)
                    );
            }
        }
    }
}
