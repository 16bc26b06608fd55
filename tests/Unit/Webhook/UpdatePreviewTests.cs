using System.Buffers;
using System.Text;
using System.Text.Json;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Tests.Unit.Platform.Planning;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class UpdatePreviewTests
{
    private const string Because = "because of spec.config[log.retention.hours] 24 → 72";

    private readonly World _world = new World().HasStored(Cluster(24)).IsTakenOn(World.OrdersCluster).HasNodesOf(Cluster(24));

    [Fact]
    public void Update_is_warned_of_the_nodes_that_restart()
    {
        var observed = _world.Observed;

        Assert.Equal(
            [$"this change will restart orders-controllers-0, orders-controllers-1, orders-controllers-2, orders-brokers-0, orders-brokers-1, orders-brokers-2 {Because}"],
            Previews(Reviews.Answer(Update(), observed)));
    }

    [Fact]
    public void Scale_is_warned_of_what_moves() => Assert.Equal(
        ["this change will scale brokers 3 → 5", "then move their share onto brokers 3, 4"],
        Previews(Reviews.Answer(Reviews.Scale(5).Replace("\"prod\"", "\"orders\"", StringComparison.Ordinal), _world.Observed)));

    [Fact]
    public void Warning_of_many_nodes_counts_those_that_do_not_fit()
    {
        var text = Assert.Single(PreviewText.Of([new Effect.RestartNodes([.. Enumerable.Range(0, 200).Select(id => $"orders-brokers-{id}")], [Because["because of ".Length..]])]));

        Assert.InRange(text.Length, 200, WarningList.LongestWarning);
        Assert.StartsWith("this change will restart orders-brokers-0, orders-brokers-1, ", text, StringComparison.Ordinal);
        Assert.EndsWith($" more {Because}", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Update_of_a_very_large_cluster_waits_for_no_plan()
    {
        _world.Edit(key => key.Type == ResourceKinds.Clusters, json => json["metadata"]!["annotations"]!["example.com/notes"] = new string('x', 1 << 20));
        var observed = _world.Observed;

        Assert.Contains("the cluster is too large to tell beforehand what restarts and moves", Reviews.Answer(Update(), observed).Warnings());
    }

    [Fact]
    public void Very_large_cluster_is_not_copied_for_the_preview()
    {
        const int Notes = 1 << 20;
        _world.Edit(key => key.Type == ResourceKinds.Clusters, json => json["metadata"]!["annotations"]!["example.com/notes"] = new string('x', Notes));
        var observed = _world.Observed;
        using var review = JsonDocument.Parse(Update());
        var request = ReviewParser.Read(review.RootElement, KnownParts.None).Request!;
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Single(new UpdatePreview(() => observed, NullLogger<UpdatePreview>.Instance).Of(request));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Notes / 2);
    }

    [Fact]
    public void Preview_that_fails_refuses_nobody()
    {
        var reviewer = new AdmissionReviewer(() => NoNeighbours.Instance, new UpdatePreview(() => throw new InvalidOperationException("a bug"), NullLogger<UpdatePreview>.Instance), new FakeTimeProvider());

        Assert.True(reviewer.Answer(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(Update()))).IsAllowed());
    }

    /// <summary>The review of an update for which nodes restart.</summary>
    private string Update()
    {
        var old = _world.Stored(World.OrdersCluster).Json.GetRawText();
        return Reviews.Update(old, _world.Respec(Cluster(72)).Stored(World.OrdersCluster).Json.GetRawText(), "KafkaCluster");
    }

    private static string[] Previews(AdmissionAnswer answer) =>
        [.. answer.Warnings().Where(warning => warning.StartsWith("this change will ", StringComparison.Ordinal) || warning.StartsWith("then ", StringComparison.Ordinal))];

    private static DesiredResource Cluster(int hours) => World.Cluster(config: $$"""{"log.retention.hours":{{hours}}}""");
}
