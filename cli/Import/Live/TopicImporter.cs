using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>Converts the topics of a cluster to KafkaTopics with their overrides. Not thread-safe.</summary>
/// <param name="includesInternal">Whether the <see cref="InternalTopics"/> are imported.</param>
internal sealed class TopicImporter(ImportScope scope, bool includesInternal, ImportResult result)
{
    public void Add(TopicListing listing)
    {
        var all = listing.Topics.Keys.Concat(listing.Unreadable.Keys.Order(StringComparer.Ordinal)).ToList();
        result.Listings.Add(
            scope.ListingOf<KafkaTopic>(ExternalKafkaCluster.KindName, ObjectType.Topic, all, topic => topic.TopicName)
        );
        var byInternal = all.Where(name =>
                !TopicNameRules.IsInternal(name) && scope.Filter.Includes(ObjectType.Topic, name)
            )
            .ToLookup(name => !includesInternal && InternalTopics.Contains(name));
        if (byInternal.Contains(true))
        {
            result.Notes.Add(
                $"These internal topics were skipped: {string.Join(", ", byInternal[true])}. "
                    + "To import them, pass --include-internal."
            );
        }

        var names = ResourceNames.Assign(byInternal[false]);
        foreach (var name in byInternal[false])
        {
            if (listing.Topics.TryGetValue(name, out var topic))
                result.Manifests.Add(Convert(topic, names[name]));
            else
                Omit(
                    name,
                    null,
                    $"{listing.Unreadable[name].Message.TrimEnd('.')}; grant DescribeConfigs on the topic"
                );
        }
    }

    private ImportedManifest Convert(TopicView topic, string name)
    {
        var config = new JsonObject();
        foreach (var (key, value) in topic.Config)
        {
            if (ExplainOmission(key, value) is { } reason)
                Omit(topic.Name, key, reason);
            else
                config[key] = value;
        }

        var spec = new JsonObject
        {
            ["clusterRef"] = scope.ReferenceTo(ExternalKafkaCluster.KindName),
            ["topicName"] = name == topic.Name ? null : topic.Name,
            ["partitions"] = PartitionsOf(topic),
            ["replicationFactor"] = ReplicationFactorOf(topic),
            ["config"] = config,
        };
        return new ImportedManifest(KafkaTopic.KindName, scope.Namespace, name, spec)
        {
            UnknownFields = spec["replicationFactor"] is null ? ["replicationFactor"] : [],
        };
    }

    private int? PartitionsOf(TopicView topic)
    {
        var count = topic.Partitions.Length;
        if (count is > 0 and <= KafkaTopicSpec.MaxPartitions)
            return count;
        Omit(topic.Name, "partitions", $"a manifest cannot specify {count} partitions; the topic keeps them");
        return null;
    }

    private int? ReplicationFactorOf(TopicView topic)
    {
        var factor = topic.ReplicationFactor;
        if (factor > 0 && topic.Partitions.All(partition => partition.Replicas.Length == factor))
            return factor;
        Omit(topic.Name, "replicationFactor", "it differs between the partitions, as it does during a reassignment");
        return null;
    }

    private static string? ExplainOmission(string key, string value)
    {
        if (ManagedSettings.IsManagedTopicSetting(key))
            return "a replication throttle belongs to a reassignment; the topic keeps it";

        // Kafka hides the value of a sensitive or removed setting. Only a list can be empty.
        if (value.Length == 0 && key != CleanupPolicy.Key)
            return "Kafka does not reveal the value; the topic keeps it";
        var isKnown = SettingTable.Find(SettingScope.Topic, KafkaVersions.Newest, key) is not null;
        return !isKnown && SuspectedSecrets.Contain(key, value)
            ? "the value may be a secret; the topic keeps it"
            : null;
    }

    private void Omit(string topic, string? field, string reason) =>
        result.Omissions.Add(new Omission($"topic \"{topic}\"", field, reason));
}
