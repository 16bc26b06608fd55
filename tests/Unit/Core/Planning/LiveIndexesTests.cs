using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class LiveIndexesTests
{
    private static readonly KubeObject Template = World.Topic().Manifest;

    [Fact]
    public void Updated_table_matches_a_scan_after_each_create_update_and_delete()
    {
        var index = new ResourceIndex<KafkaTopic>(topic => topic.TopicName);
        var random = new Random(1);
        var snapshot = ImmutableDictionary<ObjectKey, KubeObject>.Empty;

        for (var step = 0; step < 300; step++)
        {
            var topic = Topic($"team-{random.Next(2)}", $"resource-{random.Next(4)}", $"topic-{random.Next(3)}");
            if (random.Next(8) == 0)
                topic = Unreadable(topic);
            var next = random.Next(3) == 0 ? snapshot.Remove(topic.Key) : snapshot.SetItem(topic.Key, topic);
            LiveIndexes.CarryOver(snapshot, next, topic.Key);
            snapshot = next;

            var (@namespace, name) = ($"team-{random.Next(2)}", $"topic-{random.Next(3)}");
            Assert.Equal(
                snapshot
                    .Values.Where(live => live.Key.Namespace == @namespace)
                    .Where(live => live.At("spec", "topicName")?.ToString() == name)
                    .Select(live => live.Key.Name)
                    .Order(),
                LiveIndexes.Find(snapshot, index, @namespace, name).Select(found => found.Metadata.Name).Order()
            );
        }
    }

    [Fact]
    public void Change_of_one_topic_does_not_read_the_other_topics_again()
    {
        var reads = 0;
        var index = new ResourceIndex<KafkaTopic>(topic =>
        {
            reads++;
            return topic.TopicName;
        });
        var snapshot = Enumerable
            .Range(0, 100)
            .Select(number => Topic("streaming", $"resource-{number}", $"topic-{number}"))
            .ToImmutableDictionary(topic => topic.Key);
        Assert.Empty(LiveIndexes.Find(snapshot, index, "streaming", "added"));
        reads = 0;

        var added = Topic("streaming", "added", "added");
        var next = snapshot.Add(added.Key, added);
        LiveIndexes.CarryOver(snapshot, next, added.Key);

        Assert.Single(LiveIndexes.Find(next, index, "streaming", "added"));
        Assert.Empty(LiveIndexes.Find(snapshot, index, "streaming", "added"));
        Assert.Equal(1, reads);
    }

    [Fact]
    public void Table_reads_only_the_queried_namespace_and_ignores_a_new_status()
    {
        var read = new List<string>();
        var index = new ResourceIndex<KafkaTopic>(topic =>
        {
            read.Add(topic.Metadata.Namespace);
            return topic.TopicName;
        });
        var (own, other) = (Topic("streaming", "orders", "orders"), Topic("billing", "orders", "orders"));
        var snapshot = new[] { own, other }.ToImmutableDictionary(topic => topic.Key);
        Assert.Single(LiveIndexes.Find(snapshot, index, "streaming", "orders"));

        var json = own.ToNode();
        json["status"] = new JsonObject { ["partitions"] = 7 };
        var next = snapshot.SetItem(own.Key, KubeObject.Of(own.Key.Type, json));
        LiveIndexes.CarryOver(snapshot, next, own.Key);

        var found = Assert.Single(LiveIndexes.Find(next, index, "streaming", "orders"));
        Assert.Equal(7, ((KafkaTopic)found).Status?.Partitions);
        Assert.Equal(["streaming"], read);
    }

    [Fact]
    public void Topic_of_a_tenant_is_found_in_the_namespace_of_its_cluster()
    {
        var index = new ResourceIndex<KafkaTopic>(topic => topic.TopicName);
        var json = Topic("billing", "invoices", "invoices").ToNode();
        json["spec"]!["clusterRef"]!["namespace"] = "streaming";
        var snapshot = new[] { KubeObject.Of(Template.Key.Type, json) }.ToImmutableDictionary(topic => topic.Key);

        Assert.Single(LiveIndexes.Find(snapshot, index, "streaming", "invoices"));
        Assert.Empty(LiveIndexes.Find(snapshot, index, "billing", "invoices"));
    }

    private static KubeObject Topic(string @namespace, string name, string topicName)
    {
        var json = Template.ToNode();
        json["metadata"]!["namespace"] = @namespace;
        json["metadata"]!["name"] = name;
        json["spec"]!["topicName"] = topicName;
        return KubeObject.Of(Template.Key.Type, json);
    }

    private static KubeObject Unreadable(KubeObject topic)
    {
        var json = topic.ToNode();
        json["spec"]!["topicName"] = 7;
        return KubeObject.Of(topic.Key.Type, json);
    }
}
