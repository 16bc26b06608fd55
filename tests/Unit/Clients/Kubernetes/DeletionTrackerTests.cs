using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class DeletionTrackerTests
{
    private readonly DeletionTracker _deletions = new();

    [Fact]
    public void Deletion_is_tracked_until_the_object_is_recreated()
    {
        var service = Object(ResourceType.Services, "old");

        _deletions.Record(new WatchEvent(WatchEventType.Deleted, service, "2"));
        Assert.Equal("old", _deletions.All[service.Key].Uid);

        _deletions.Record(new WatchEvent(WatchEventType.Added, Object(ResourceType.Services, "new"), "3"));
        Assert.Empty(_deletions.All);
    }

    [Fact]
    public void Relist_detects_deleted_and_recreated_objects()
    {
        var (deleted, kept) = (Object(ResourceType.Services, "gone"), Object(ResourceType.ConfigMaps, "kept"));

        _deletions.Record(Snapshot(deleted, kept), Snapshot(kept));
        Assert.Equal([deleted.Key], _deletions.All.Keys);

        _deletions.Record(Snapshot(kept), Snapshot(deleted, kept));
        Assert.Empty(_deletions.All);
    }

    [Fact]
    public void Deletion_of_a_custom_resource_is_tracked()
    {
        var topic = Object(ResourceKinds.Topics, "old");

        _deletions.Record(new WatchEvent(WatchEventType.Deleted, topic, "2"));

        Assert.Equal("old", _deletions.All[topic.Key].Uid);
    }

    [Fact]
    public void Deletion_of_a_pod_is_not_tracked()
    {
        _deletions.Record(new WatchEvent(WatchEventType.Deleted, Object(ResourceType.Pods, "old"), "2"));

        Assert.Empty(_deletions.All);
    }

    private static ImmutableDictionary<ObjectKey, KubeObject> Snapshot(params KubeObject[] objects) =>
        objects.ToImmutableDictionary(live => live.Key);

    private static KubeObject Object(ResourceType type, string uid) =>
        KubeObject.Of(
            type,
            new JsonObject
            {
                ["metadata"] = new JsonObject
                {
                    ["name"] = "orders",
                    ["namespace"] = "streaming",
                    ["uid"] = uid,
                    ["resourceVersion"] = "1",
                },
            }
        );
}
