using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Tests.Unit.Platform.Planning;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Webhook;

/// <summary>What is left out of a review changes nothing about its answer.</summary>
public sealed class KnownPartsTests
{
    private static readonly int Rounds = Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1" ? 20_000 : 1_000;

    private static readonly DesiredResource Cluster = World.Cluster(config: """{"log.retention.hours":24}""");

    private readonly World _world = new World().HasStored(Cluster).IsTakenOn(World.OrdersCluster).HasNodesOf(Cluster);

    [Fact]
    public void Both_objects_are_left_out()
    {
        var (known, rest) = LeaveOut(Respecified());

        Assert.Equal(World.OrdersCluster, known.Old?.Resource.Key);
        Assert.Equal("72", Assert.IsType<KafkaCluster>(known.New).Spec.Config["log.retention.hours"].Text);
        Assert.Contains($"\"object\":{Encoding.UTF8.GetString(known.NewJson)},\"oldObject\"", Respecified(), StringComparison.Ordinal);
        Assert.EndsWith("\"object\":null,\"oldObject\":null,\"dryRun\":false}}", rest, StringComparison.Ordinal);
    }

    [Fact]
    public void New_object_with_a_fault_stays()
    {
        var (known, rest) = LeaveOut(Update(json => json["spec"]!["borkers"] = 3));

        Assert.Null(known.New);
        Assert.Contains("\"borkers\":3", rest, StringComparison.Ordinal);
        Assert.EndsWith("\"oldObject\":null,\"dryRun\":false}}", rest, StringComparison.Ordinal);
    }

    [Fact]
    public void What_was_stored_meanwhile_is_not_known()
    {
        var review = Relabelled();
        _world.Edit(key => key.Type == ResourceKinds.Clusters, json => json["metadata"]!["resourceVersion"] = "4712");

        Assert.Equal((KnownParts.None, review), LeaveOut(review));
    }

    [Fact]
    public void New_object_is_not_read_while_the_watch_lags()
    {
        var review = Encoding.UTF8.GetBytes(Respecified());
        _world.Edit(key => key.Type == ResourceKinds.Clusters, json => json["metadata"]!["resourceVersion"] = "4712");
        var search = new KnownSearch(review, new StoredNeighbours(_world.Observed));

        Assert.False(search.Run());
        Assert.Null(search.New);
    }

    [Theory]
    [InlineData("kubectl", true)]
    [InlineData(Marks.FieldManager, false)]
    public void All_but_workers_are_told_what_restarts(string fieldManager, bool isTold)
    {
        var review = Respecified().Replace("\"dryRun\":false", $"\"options\":{{\"fieldManager\":\"{fieldManager}\"}}", StringComparison.Ordinal);

        Assert.Equal(isTold, Reviews.Answer(review, _world.Observed).Text().Contains("this change will restart", StringComparison.Ordinal));
    }

    [Fact]
    public void Answers_are_those_to_the_whole_review()
    {
        // Restarts for a certificate that only an annotation names.
        var certified = Update(json => json["metadata"]!["annotations"]![ClusterCertificates.ClientsSecretAnnotation] = "company-ca");
        var scaled = Update(json => json["spec"]!["brokers"]!["replicas"] = 30);
        var mutator = new ReviewMutator([Relabelled(), Respecified(), certified, scaled, Reviews.Delete(Old.Json.GetRawText(), KafkaCluster.KindName)], seed: 7);
        var observed = _world.Observed;
        var printedOtherwise = observed with { Objects = observed.Objects.SetItem(Old.Key.Type, observed.OfType(Old.Key.Type).SetItem(Old.Key, Indented(Old))) };

        string[] sound = [Relabelled(), Respecified(), certified, scaled, .. Doubled()];
        foreach (var review in sound.Select(Encoding.UTF8.GetBytes).Concat(Enumerable.Range(0, Rounds).Select(_ => mutator.Next())))
        {
            var (whole, shortened) = (Reviews.Answer(review, printedOtherwise).Text(), Reviews.Answer(review, observed).Text());
            Assert.True(whole == shortened, $"{Encoding.UTF8.GetString(review)}\n{whole}\n{shortened}");
        }
    }

    private KubeObject Old => _world.Stored(World.OrdersCluster);

    private (KnownParts Known, string Left) LeaveOut(string review)
    {
        var bytes = Encoding.UTF8.GetBytes(review);
        var rest = new byte[bytes.Length];
        return (KnownParts.LeaveOut(new(bytes), new StoredNeighbours(_world.Observed), rest, out var length), Encoding.UTF8.GetString(rest, 0, length));
    }

    /// <summary>The same, but not in its bytes.</summary>
    private static KubeObject Indented(KubeObject live)
    {
        using var document = JsonDocument.Parse(live.ToNode().ToJsonString(new JsonSerializerOptions { WriteIndented = true }));
        return KubeObject.Of(live.Key.Type, document.RootElement.Clone());
    }

    /// <summary>Of equal fields the last counts. No API server sends two.</summary>
    private string[] Doubled()
    {
        const string Kind = "\"kind\":{\"group\":\"gitopskafka.io\",\"version\":\"v1alpha1\",\"kind\":\"KafkaCluster\"}";
        return
        [
            $"{Relabelled()[..^1]},\"request\":{{\"uid\":\"{Reviews.Uid}\",\"operation\":\"UPDATE\",{Kind}}}}}",
            Relabelled().Replace("\"dryRun\":false", $"\"kind\":1,\"object\":null,{Kind}", StringComparison.Ordinal),
        ];
    }

    private string Relabelled() => Update(json => json["metadata"]!["labels"] = new JsonObject { ["team"] = "orders" });

    private string Respecified() => Update(json => json["spec"]!["config"]!["log.retention.hours"] = 72);

    private string Update(Action<JsonObject> edit)
    {
        var wanted = Old.ToNode();
        edit(wanted);
        return Reviews.Update(Old.Json.GetRawText(), KubeObject.Of(Old.Key.Type, wanted).Json.GetRawText(), KafkaCluster.KindName);
    }
}
