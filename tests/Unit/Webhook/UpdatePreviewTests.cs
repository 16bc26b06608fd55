using System.Buffers;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class UpdatePreviewTests
{
    private const string RestartCause = "because of spec.config[log.retention.hours] 24 → 72";

    private readonly World _world = new World()
        .HasUnmanaged(Cluster(24))
        .MarkAdopted(World.OrdersCluster)
        .HasNodesOf(Cluster(24));

    [Fact]
    public void Update_warns_about_the_nodes_that_will_restart()
    {
        var observed = _world.Observed;

        Assert.Equal(
            [
                "this change will restart orders-controllers-0, orders-controllers-1, orders-controllers-2, "
                    + $"orders-brokers-0, orders-brokers-1, orders-brokers-2 {RestartCause}",
            ],
            PreviewWarnings(Reviews.Submit(Update(), observed))
        );
    }

    [Theory]
    [InlineData("kubectl", true)]
    [InlineData(MetadataKeys.FieldManager, false)]
    public void Restart_preview_is_returned_to_every_client_except_the_worker(string fieldManager, bool expectsPreview)
    {
        var observed = _world.Observed;
        var options = $"\"options\":{{\"fieldManager\":\"{fieldManager}\"}}";

        var response = Reviews.Submit(
            Update()
                .Replace("\"dryRun\":false", options, StringComparison.Ordinal)
                .Replace("system:authenticated", "system:masters", StringComparison.Ordinal),
            observed
        );

        Assert.Equal(expectsPreview, response.Text().Contains("this change will restart", StringComparison.Ordinal));
    }

    [Fact]
    public void Label_change_of_a_very_large_cluster_gets_no_preview_warning()
    {
        _world.Edit(
            key => key.Type == ResourceKinds.Clusters,
            json => json["metadata"]!["annotations"]!["example.com/notes"] = new string('x', 1 << 20)
        );
        var old = _world.GetLive(World.OrdersCluster).ToNode();
        var labeled = old.DeepClone();
        labeled["metadata"]!["labels"] = new JsonObject { ["team"] = "orders" };

        var response = Reviews.Submit(
            Reviews.Update(old.ToJsonString(), labeled.ToJsonString(), "KafkaCluster"),
            _world.Observed
        );

        Assert.True(response.IsAllowed());
        Assert.DoesNotContain(response.Warnings(), warning => warning.Contains("preview", StringComparison.Ordinal));
    }

    [Fact]
    public void Scale_warns_about_the_replicas_that_will_move() =>
        Assert.Equal(
            ["this change will scale brokers 3 → 5", "then rebalance replicas onto brokers 3, 4"],
            PreviewWarnings(
                Reviews.Submit(
                    Reviews.Scale(5).Replace("\"prod\"", "\"orders\"", StringComparison.Ordinal),
                    _world.Observed
                )
            )
        );

    [Fact]
    public void Warning_about_many_nodes_counts_the_omitted_ones()
    {
        var text = Assert.Single(
            PreviewText.ToWarnings([
                new ClusterEffect.RestartNodes(
                    [.. Enumerable.Range(0, 200).Select(id => $"orders-brokers-{id}")],
                    [RestartCause["because of ".Length..]]
                ),
            ])
        );

        Assert.InRange(text.Length, 200, WarningList.MaxWarningLength);
        Assert.StartsWith(
            "this change will restart orders-brokers-0, orders-brokers-1, ",
            text,
            StringComparison.Ordinal
        );
        Assert.EndsWith($" more {RestartCause}", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Preview_is_skipped_for_a_very_large_cluster()
    {
        _world.Edit(
            key => key.Type == ResourceKinds.Clusters,
            json => json["metadata"]!["annotations"]!["example.com/notes"] = new string('x', 1 << 20)
        );
        var observed = _world.Observed;

        Assert.Contains(
            "the KafkaCluster is too large to preview restarts and data movement",
            Reviews.Submit(Update(), observed).Warnings()
        );
    }

    [Fact]
    public void Very_large_cluster_is_not_copied_for_the_preview()
    {
        const int AnnotationLength = 1 << 20;
        _world.Edit(
            key => key.Type == ResourceKinds.Clusters,
            json => json["metadata"]!["annotations"]!["example.com/notes"] = new string('x', AnnotationLength)
        );
        var observed = _world.Observed;
        using var review = JsonDocument.Parse(Update());
        var request = ReviewParser.Read(review.RootElement).Request!;
        var old = ResourceJson.Read<KafkaCluster>(request.OldObject);
        var updated = ResourceJson.Read<KafkaCluster>(request.Object);
        var preview = new UpdatePreview(() => observed, NullLogger<UpdatePreview>.Instance);
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Single(preview.ForUpdate(request, old, updated));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, AnnotationLength / 2);
    }

    [Fact]
    public void Preview_failure_does_not_deny_the_request()
    {
        var reviewer = new AdmissionReviewer(
            () => NoRelatedResources.Instance,
            new UpdatePreview(() => throw new InvalidOperationException("a bug"), NullLogger<UpdatePreview>.Instance),
            new FakeTimeProvider()
        );

        Assert.True(reviewer.Review(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(Update()))).IsAllowed());
    }

    /// <summary>Returns the review of an update that restarts nodes.</summary>
    private string Update()
    {
        var old = _world.GetLive(World.OrdersCluster).Json.GetRawText();
        return Reviews.Update(
            old,
            _world.ReplaceSpec(Cluster(72)).GetLive(World.OrdersCluster).Json.GetRawText(),
            "KafkaCluster"
        );
    }

    private static string[] PreviewWarnings(ReviewResponse response) =>
        [
            .. response
                .Warnings()
                .Where(warning =>
                    warning.StartsWith("this change will ", StringComparison.Ordinal)
                    || warning.StartsWith("then ", StringComparison.Ordinal)
                ),
        ];

    private static DesiredResource Cluster(int hours) =>
        World.Cluster(config: $$"""{"log.retention.hours":{{hours}}}""");
}
