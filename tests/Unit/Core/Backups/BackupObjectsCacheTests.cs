using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Backups.Status;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Backups;

public sealed class BackupObjectsCacheTests
{
    private static readonly WorkerImage Image = new() { Name = "registry.example.com/gitopskafka:0.3.0" };

    private static readonly DesiredResource Cluster = World.Cluster();

    private static readonly KafkaBackup Backup = (KafkaBackup)
        World
            .Manifest(
                "KafkaBackup",
                "orders",
                """ "clusterRef": {"name": "orders"}, "storage": {"s3": {"bucket": "kafka-backups"}} """
            )
            .Value;

    private readonly BackupObjectsCache _cache = new();
    private readonly BackupIdentity _identity = BackupIdentity.Of(Backup, "uid-1");
    private readonly ObservedState _observed = new World().HasUnmanaged(Cluster).Observed;

    [Fact]
    public void Comparison_is_reused_while_only_unrelated_objects_change()
    {
        var first = _cache.Compare(_identity, Image, _observed);
        var unrelated = new ObjectKey(ResourceType.ConfigMaps, "streaming", "payments").NewObject();

        var second = _cache.Compare(
            _identity,
            Image with
            { },
            _observed.With(KubeObject.Of(ResourceType.ConfigMaps, unrelated))
        );

        Assert.Same(first, second);
    }

    [Fact]
    public void Comparison_follows_each_generated_object()
    {
        var observed = _observed;
        var missing = _cache.Compare(_identity, Image, observed).Outdated;
        Assert.NotEmpty(missing);

        foreach (var child in missing)
        {
            observed = observed.With(child.Desired);
            var compared = _cache.Compare(_identity, Image, observed).Outdated;
            Assert.DoesNotContain(compared, other => other.Desired.Key == child.Desired.Key && other.Live is null);
        }
    }

    [Fact]
    public void Comparison_follows_the_spec_the_image_and_the_related_resources()
    {
        var edited = Backup with { Metadata = Backup.Metadata with { Generation = 2 } };
        var registry = World.Manifest("SchemaRegistry", "orders", """ "clusterRef": {"name": "orders"} """);

        AssertComparedAgain(BackupIdentity.Of(edited, "uid-1"), Image, _observed);
        AssertComparedAgain(_identity, Image with { PullSecrets = ["registry"] }, _observed);
        AssertComparedAgain(_identity, Image, _observed.With(registry.Manifest));
        AssertComparedAgain(
            _identity,
            Image,
            _observed.With(KubeObject.Of(Cluster.Manifest.Key.Type, Cluster.Manifest.Json))
        );
    }

    private void AssertComparedAgain(BackupIdentity identity, WorkerImage image, ObservedState observed) =>
        Assert.NotSame(_cache.Compare(_identity, Image, _observed), _cache.Compare(identity, image, observed));
}
