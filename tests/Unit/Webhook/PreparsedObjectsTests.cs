using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Unit.Platform.Planning;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Webhook;

/// <summary>Removing the preparsed objects from a review must not change the response.</summary>
public sealed class PreparsedObjectsTests
{
    private static readonly int Rounds = Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1" ? 20_000 : 1_000;

    private static readonly DesiredResource Cluster = World.Cluster(config: """{"log.retention.hours":24}""");

    private readonly World _world = new World()
        .HasUnmanaged(Cluster)
        .MarkAdopted(World.OrdersCluster)
        .HasNodesOf(Cluster);

    [Fact]
    public void Old_and_new_objects_are_removed_from_the_review()
    {
        var (preparsed, remainder) = Preparse(SpecUpdate());

        Assert.Equal(World.OrdersCluster, preparsed.Old?.Resource.Key);
        Assert.Equal("72", Assert.IsType<KafkaCluster>(preparsed.New).Spec.Config["log.retention.hours"].Text);
        Assert.Contains(
            $"\"object\":{Encoding.UTF8.GetString(preparsed.NewJson)},\"oldObject\"",
            SpecUpdate(),
            StringComparison.Ordinal
        );
        Assert.EndsWith("\"object\":null,\"oldObject\":null,\"dryRun\":false}}", remainder, StringComparison.Ordinal);
    }

    [Fact]
    public void Invalid_new_object_stays_in_the_review()
    {
        var (preparsed, remainder) = Preparse(Update(json => json["spec"]!["borkers"] = 3));

        Assert.Null(preparsed.New);
        Assert.Contains("\"borkers\":3", remainder, StringComparison.Ordinal);
        Assert.EndsWith("\"oldObject\":null,\"dryRun\":false}}", remainder, StringComparison.Ordinal);
    }

    [Fact]
    public void Review_is_unchanged_if_the_cached_object_has_another_resource_version()
    {
        var review = LabelUpdate();
        _world.Edit(key => key.Type == ResourceKinds.Clusters, json => json["metadata"]!["resourceVersion"] = "4712");

        Assert.Equal((PreparsedObjects.None, review), Preparse(review));
    }

    [Fact]
    public void New_object_is_not_parsed_while_the_watch_lags()
    {
        var review = Encoding.UTF8.GetBytes(SpecUpdate());
        _world.Edit(key => key.Type == ResourceKinds.Clusters, json => json["metadata"]!["resourceVersion"] = "4712");
        var search = new ReviewScanner(review, new LiveRelatedResources(_world.Observed));

        Assert.False(search.Scan());
        Assert.Null(search.New);
    }

    [Theory]
    [InlineData("kubectl", true)]
    [InlineData(MetadataKeys.FieldManager, false)]
    public void Restart_preview_is_returned_to_every_client_except_the_worker(string fieldManager, bool expectsPreview)
    {
        var review = SpecUpdate()
            .Replace(
                "\"dryRun\":false",
                $"\"options\":{{\"fieldManager\":\"{fieldManager}\"}}",
                StringComparison.Ordinal
            );

        Assert.Equal(
            expectsPreview,
            Reviews
                .Submit(review, _world.Observed)
                .Text()
                .Contains("this change will restart", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Responses_match_those_for_the_fully_parsed_review()
    {
        // This update restarts nodes because of a certificate that only an annotation refers to.
        var withCertificateChange = Update(json =>
            json["metadata"]!["annotations"]![ClusterCertificates.ClientsSecretAnnotation] = "company-ca"
        );
        var scaled = Update(json => json["spec"]!["brokers"]!["replicas"] = 30);
        var mutator = new ReviewMutator(
            [
                LabelUpdate(),
                SpecUpdate(),
                withCertificateChange,
                scaled,
                Reviews.Delete(Old.Json.GetRawText(), KafkaCluster.KindName),
            ],
            seed: 7
        );
        var observed = _world.Observed;
        var reformatted = observed with
        {
            Objects = observed.Objects.SetItem(
                Old.Key.Type,
                observed.OfType(Old.Key.Type).SetItem(Old.Key, Indented(Old))
            ),
        };

        string[] validReviews =
        [
            LabelUpdate(),
            SpecUpdate(),
            withCertificateChange,
            scaled,
            .. ReviewsWithDuplicateKeys(),
        ];
        foreach (
            var review in validReviews
                .Select(Encoding.UTF8.GetBytes)
                .Concat(Enumerable.Range(0, Rounds).Select(_ => mutator.Next()))
        )
        {
            var (fullResponse, fastPathResponse) = (
                Reviews.Submit(review, reformatted).Text(),
                Reviews.Submit(review, observed).Text()
            );
            Assert.True(
                fullResponse == fastPathResponse,
                $"{Encoding.UTF8.GetString(review)}\n{fullResponse}\n{fastPathResponse}"
            );
        }
    }

    private KubeObject Old => _world.GetLive(World.OrdersCluster);

    private (PreparsedObjects Preparsed, string Remainder) Preparse(string review)
    {
        var bytes = Encoding.UTF8.GetBytes(review);
        var remainder = new byte[bytes.Length];
        return (
            PreparsedObjects.Extract(new(bytes), new LiveRelatedResources(_world.Observed), remainder, out var length),
            Encoding.UTF8.GetString(remainder, 0, length)
        );
    }

    /// <summary>Returns an equivalent object whose JSON bytes differ.</summary>
    private static KubeObject Indented(KubeObject live)
    {
        using var document = JsonDocument.Parse(
            live.ToNode().ToJsonString(new JsonSerializerOptions { WriteIndented = true })
        );
        return KubeObject.Of(live.Key.Type, document.RootElement.Clone());
    }

    /// <summary>
    /// Returns reviews with duplicate JSON keys, of which the last one wins. API servers never send such reviews.
    /// </summary>
    private string[] ReviewsWithDuplicateKeys()
    {
        const string Kind =
            "\"kind\":{\"group\":\"gitopskafka.io\",\"version\":\"v1alpha1\",\"kind\":\"KafkaCluster\"}";
        return
        [
            $"{LabelUpdate()[..^1]},\"request\":{{\"uid\":\"{Reviews.Uid}\",\"operation\":\"UPDATE\",{Kind}}}}}",
            LabelUpdate().Replace("\"dryRun\":false", $"\"kind\":1,\"object\":null,{Kind}", StringComparison.Ordinal),
        ];
    }

    private string LabelUpdate() =>
        Update(json => json["metadata"]!["labels"] = new JsonObject { ["team"] = "orders" });

    private string SpecUpdate() => Update(json => json["spec"]!["config"]!["log.retention.hours"] = 72);

    private string Update(Action<JsonObject> edit)
    {
        var desired = Old.ToNode();
        edit(desired);
        return Reviews.Update(
            Old.Json.GetRawText(),
            KubeObject.Of(Old.Key.Type, desired).Json.GetRawText(),
            KafkaCluster.KindName
        );
    }
}
