using System.Buffers;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Unit.Docs;
using GitOpsKafka.Tests.Unit.Policies;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class WorkerMetadataTests
{
    [Fact]
    public void User_can_keep_each_record_and_remove_those_that_guard_nothing_but_cannot_write_it()
    {
        foreach (var kind in ResourceKinds.All)
        {
            var example = PolicyManifests.Parse(KindExamples.Of(kind)).Resources[0].Manifest;
            var plain = example.Json.GetRawText();
            foreach (var name in AnnotationsPage.RecordNames)
            {
                var json = example.ToNode();
                json["metadata"]!["annotations"] = new JsonObject { [name] = "1" };
                var annotated = json.ToJsonString();

                Assert.Contains(name, Reviews.Submit(Reviews.Create(annotated, kind.Name)).Message());
                Assert.Contains(name, Reviews.Submit(Reviews.Update(plain, annotated, kind.Name)).Message());
                Assert.True(Reviews.Submit(Reviews.Update(annotated, annotated, kind.Name)).IsAllowed());
                var isGuard =
                    name == MetadataKeys.Security
                    || (name == MetadataKeys.AppliedSpec && kind.Category != KindCategory.ServerObject);
                Assert.Equal(!isGuard, Reviews.Submit(Reviews.Update(annotated, plain, kind.Name)).IsAllowed());
            }
        }
    }

    [Theory]
    [InlineData("shop", true, "/metadata/annotations/gitopskafka.io~1applied-spec")]
    [InlineData("system:masters", false, "/metadata/annotations")]
    public void Applied_spec_of_a_cluster_outlasts_a_replacement(string group, bool hasMap, string path)
    {
        const string Spec = """{"config": {"log.retention.ms": -1}}""";
        var (old, replacement) = (JsonNode.Parse(Reviews.Prod)!, JsonNode.Parse(Reviews.Prod)!);
        old["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.AppliedSpec] = Spec };
        if (hasMap)
            replacement["metadata"]!["annotations"] = new JsonObject { ["owner"] = "shop" };
        var review = JsonNode.Parse(Reviews.Update(old.ToJsonString(), replacement.ToJsonString(), "KafkaCluster"))!;
        review["request"]!["userInfo"]!["groups"] = new JsonArray(group);
        var reviewer = new AdmissionReviewer(
            () => NoRelatedResources.Instance,
            UpdatePreview.None,
            new FakeTimeProvider()
        );

        var response = reviewer.ReviewForMutation(new(Encoding.UTF8.GetBytes(review.ToJsonString()))).ResponseJson();

        var edits = response.TryGetProperty("patch", out var patch)
            ? JsonNode.Parse(patch.GetBytesFromBase64())!.AsArray()
            : new JsonArray();
        var restored = edits.SingleOrDefault(edit =>
            $"{edit!["path"]}".StartsWith("/metadata", StringComparison.Ordinal)
        );
        var value = hasMap ? restored?["value"] : restored?["value"]?[MetadataKeys.AppliedSpec];
        Assert.Equal((path, Spec), ((string?)restored?["path"], (string?)value));
        // The validation denies a user's request that was not mutated.
        Assert.Equal(group == "system:masters", Reviews.Submit(review.ToJsonString()).IsAllowed());
    }

    [Theory]
    [InlineData(MetadataKeys.DeleteAt, "2027-02-02T09:30:00Z", true)]
    [InlineData(MetadataKeys.DeleteAt, "2027-01-31T09:30:00Z", false)]
    [InlineData(MetadataKeys.DeleteAt, "now", false)]
    [InlineData(MetadataKeys.DeleteAt, "never", false)]
    [InlineData(MetadataKeys.DeleteAt, "2027-02-02T09:30:00Z", true, "never")]
    [InlineData(MetadataKeys.ApprovedBy, "delete until 2027-02-01:root", false)]
    public void User_can_postpone_a_deadline_but_neither_shorten_it_nor_name_an_approver(
        string name,
        string value,
        bool isAllowed,
        string previous = "2027-02-01T09:30:00Z"
    )
    {
        var old = JsonNode.Parse(Reviews.Orders)!;
        old["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.DeleteAt] = previous };
        var edited = old.DeepClone();
        edited["metadata"]!["annotations"]![name] = value;
        var review = JsonNode.Parse(Reviews.Update(old.ToJsonString(), edited.ToJsonString(), "KafkaTopic"))!;
        review["request"]!["userInfo"]!["groups"] = new JsonArray("shop");

        Assert.Equal(isAllowed, Reviews.Submit(review.ToJsonString()).IsAllowed());
    }

    [Theory]
    [InlineData("shop", false)]
    [InlineData("system:masters", true)]
    public void Only_an_administrator_can_remove_the_source_label(string group, bool isAllowed)
    {
        var labeled = JsonNode.Parse(Reviews.Orders)!;
        labeled["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "platform" };
        var review = JsonNode.Parse(Reviews.Update(labeled.ToJsonString(), Reviews.Orders, "KafkaTopic"))!;
        review["request"]!["userInfo"]!["groups"] = new JsonArray(group);

        Assert.Equal(isAllowed, Reviews.Submit(review.ToJsonString()).IsAllowed());
    }

    [Theory]
    [InlineData(null, "shop", """[{"op":"remove","path":"PATH"}]""")]
    [InlineData("newer", "shop", """[{"op":"replace","path":"PATH","value":"newer"}]""")]
    [InlineData("exported", "shop", null)]
    [InlineData(null, "system:masters", null)]
    public void Records_in_the_exported_manifest_of_a_user_are_ignored(string? live, string group, string? expected)
    {
        var exported = WithHash("exported");
        var review = JsonNode.Parse(
            live is null ? Reviews.Create(exported) : Reviews.Update(WithHash(live), exported, "KafkaTopic")
        )!;
        review["request"]!["userInfo"]!["groups"] = new JsonArray(group);
        var reviewer = new AdmissionReviewer(
            () => NoRelatedResources.Instance,
            UpdatePreview.None,
            new FakeTimeProvider()
        );

        var response = reviewer.ReviewForMutation(new(Encoding.UTF8.GetBytes(review.ToJsonString()))).ResponseJson();

        Assert.Equal(
            expected?.Replace("PATH", "/metadata/annotations/gitopskafka.io~1desired-hash", StringComparison.Ordinal),
            response.TryGetProperty("patch", out var patch) ? Encoding.UTF8.GetString(patch.GetBytesFromBase64()) : null
        );
        Assert.Equal(expected is not null, response.TryGetProperty("warnings", out _));

        static string WithHash(string hash)
        {
            var topic = JsonNode.Parse(Reviews.Orders)!;
            topic["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.DesiredHash] = hash };
            return topic.ToJsonString();
        }
    }

    [Theory]
    [InlineData("", false)]
    [InlineData($"{MetadataKeys.DeleteAt}: '2099-01-31T09:30:00Z'", true)]
    [InlineData($"{MetadataKeys.DeleteAt}: '2099-03-31T09:30:00Z'", false)]
    public void User_can_postpone_a_deadline_but_cannot_add_or_shorten_one(string annotations, bool isAllowed)
    {
        var response = new PolicyPlatform()
            .Has(PolicyManifests.Cluster(policy: null))
            .Review(
                PolicyManifests.Topic("shop.carts", annotations: annotations),
                PolicyManifests.Topic("shop.carts", annotations: $"{MetadataKeys.DeleteAt}: '2099-02-28T09:30:00Z'")
            );

        Assert.Equal(isAllowed, response.IsAllowed());
    }

    [Theory]
    [InlineData("f:metadata", "f:metadata", null)]
    [InlineData("f:metadata", "f:spec", "only a worker may use the field manager gitopskafka;")]
    [InlineData(null, "f:metadata", "only a worker may use the field manager gitopskafka;")]
    public void Field_managers_are_compared_with_the_old_object(string? oldField, string claimedField, string? denial)
    {
        var reviewer = new AdmissionReviewer(
            () => NoRelatedResources.Instance,
            UpdatePreview.None,
            new FakeTimeProvider()
        );
        var review = Reviews.Update(Topic(oldField), Topic(claimedField), "KafkaTopic");

        var response = reviewer.Review(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(review)));

        Assert.Equal(denial is null, response.IsAllowed());
        if (denial is not null)
            Assert.Contains(denial, response.Message());

        static string Topic(string? ownedField)
        {
            var topic = JsonNode.Parse(Reviews.Orders)!;
            if (ownedField is not null)
                topic["metadata"]!["managedFields"] = JsonNode.Parse(
                    $$"""[{"manager": "gitopskafka", "operation": "Apply", "fieldsV1": {"{{ownedField}}": {} } }]"""
                );
            return topic.ToJsonString();
        }
    }

    [Theory]
    [InlineData("", "shop", "200Gi", 2, false)]
    [InlineData("", "system:masters", "200Gi", 2, true)]
    [InlineData("", "system:masters", "100Gi", 9, false)]
    [InlineData("ada", "shop", "200Gi", 9, true)]
    public void Identity_decides_which_rules_a_revert_skips(
        string workerUser,
        string group,
        string oldSize,
        int minInSync,
        bool isAllowed
    )
    {
        var cluster = JsonNode.Parse(Reviews.Prod)!;
        cluster["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "platform" };
        cluster["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.DesiredHash] = "applied" };
        var old = cluster.ToJsonString().Replace("100Gi", oldSize, StringComparison.Ordinal);
        cluster["spec"]!["config"]!["min.insync.replicas"] = minInSync;
        var review = JsonNode.Parse(Reviews.Update(old, cluster.ToJsonString(), "KafkaCluster"))!;
        review["request"]!["userInfo"]!["groups"] = new JsonArray(group);
        review["request"]!["options"] = new JsonObject { ["fieldManager"] = MetadataKeys.FieldManager };
        var reviewer = new AdmissionReviewer(
            () => NoRelatedResources.Instance,
            UpdatePreview.None,
            new FakeTimeProvider()
        )
        {
            WorkerUser = workerUser,
        };

        var response = reviewer.Review(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(review.ToJsonString())));

        Assert.Equal(isAllowed, response.IsAllowed());
    }
}
