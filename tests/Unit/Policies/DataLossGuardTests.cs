using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Unit.Platform.Planning;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

public sealed class DataLossGuardTests
{
    private const string Blocked = "DataLossNotAcknowledged";
    private const string Acknowledge = "gitopskafka.io/acknowledge-data-loss";
    private const string Delete = "gitopskafka.io/delete: acknowledge-data-loss";

    private static readonly string Guarded = Cluster("acknowledgeDataLoss: true");

    [Fact]
    public void Edit_is_blocked_until_it_has_the_line_from_the_message()
    {
        var platform = new PolicyPlatform().Has(Guarded + Carts(days: 7));

        var block = platform.ChangeOf("shop.carts", Guarded + Carts(days: 1)).Blocked;

        Assert.Equal(Blocked, block?.Code);
        Assert.Null(platform.ChangeOf("shop.carts", Guarded + Carts(days: 1, LineIn(block!.Explanation))).Blocked);
    }

    [Fact]
    public void Earlier_acknowledgement_allows_no_further_loss()
    {
        const string Earlier = $"{Acknowledge}: cleanup";
        var platform = new PolicyPlatform().Has(Guarded);
        platform.World.Has(Desired(Carts(days: 7, Earlier)), json =>
            json["status"] = new JsonObject { ["partitions"] = 1 }
        );

        Assert.Equal(Blocked, platform.ChangeOf("shop.carts", Guarded + Carts(days: 1, Earlier)).Blocked?.Code);
        Assert.Null(platform.ChangeOf("shop.carts", Guarded + Carts(days: 1, $"{Earlier} again")).Blocked);
        Assert.Null(platform.ChangeOf("shop.carts", Guarded + Carts(days: 9, Earlier)).Blocked);
    }

    [Fact]
    public void Acknowledged_adoption_outside_Git_does_not_apply_to_a_recreated_resource()
    {
        var carts = Desired(Carts(days: 1)) with { IsUnmanaged = true };
        var value = $"{Acknowledgements.AdoptionPrefixOf(carts, WithUid("first"))}: cleanup";

        Assert.True(Acknowledgements.AllowsAdoption(value, carts, WithUid("first")));
        Assert.False(Acknowledgements.AllowsAdoption(value, carts, WithUid("second")));

        KubeObject WithUid(string uid)
        {
            var json = carts.Manifest.ToNode();
            json["metadata"]!["uid"] = uid;
            return KubeObject.Of(carts.Manifest.Key.Type, json);
        }
    }

    [Fact]
    public void Value_from_an_earlier_commit_allows_nothing()
    {
        const string Earlier = "cleanup";
        var carts = UsedAcknowledgements.MarkUsed(Desired(Carts(days: 1)), [Earlier]);

        Assert.False(Acknowledgements.IsUnused(Earlier, live: null, carts));
        Assert.True(Acknowledgements.IsUnused($"{Earlier} again", live: null, carts));
    }

    [Fact]
    public void Acknowledged_adoption_does_not_apply_to_a_copy_of_the_manifest()
    {
        var carts = Desired(Carts(days: 1));
        var value = $"{Acknowledgements.AdoptionPrefixOf(carts, live: null)}: cleanup";
        var copy = Desired(Carts(days: 1).Replace("shop.carts", "shop.orders", StringComparison.Ordinal));

        Assert.True(Acknowledgements.AllowsAdoption(value, carts, live: null));
        Assert.False(Acknowledgements.AllowsAdoption(value, copy, live: null));
    }

    [Fact]
    public void Removal_is_blocked_until_the_manifest_acknowledges_it()
    {
        var platform = new PolicyPlatform().Has(Guarded + Carts(days: 7));

        var block = platform.ChangeOf("shop.carts", Guarded).Blocked;
        var acknowledged = platform.ChangeOf("shop.carts", Guarded + Carts(days: 7, Delete));

        Assert.Equal((Blocked, Delete), (block?.Code, LineIn(block!.Explanation)));
        Assert.Equal((ChangeOperation.Delete, null), (acknowledged.Operation, acknowledged.Blocked));
    }

    [Fact]
    public void Acknowledged_removal_still_waits_for_the_deletion_delay()
    {
        var cluster = Cluster("acknowledgeDataLoss: true", "deletionDelay: 1h");
        var platform = new PolicyPlatform().Has(cluster + Carts(days: 7));

        var unacknowledged = platform.ChangeOf("shop.carts", cluster);
        var acknowledged = platform.ChangeOf("shop.carts", cluster + Carts(days: 7, Delete));

        Assert.Equal((Blocked, null), (unacknowledged.Blocked?.Code, unacknowledged.Delay));
        Assert.Equal((DeletionDelays.Reason, TimeSpan.FromHours(1)), (acknowledged.Blocked?.Code, acknowledged.Delay));
    }

    [Fact]
    public void Incremental_reader_tracks_an_acknowledged_removal_across_commits()
    {
        var (cluster, carts) = (Parse(Guarded, "cluster.yaml"), Parse(Carts(days: 7), "shop.yaml"));
        var (deleted, visits) = (Parse(Carts(days: 7, Delete), "shop.yaml"), Parse(Topic("web.visits"), "web.yaml"));
        ManifestFile[][] commits =
        [
            [cluster, carts],
            [cluster, deleted],
            [cluster, deleted, visits],
            [cluster, carts],
        ];
        var reader = new IncrementalRevisionReader();

        Assert.All(commits, files =>
        {
            var (revision, whole) = (reader.Read(World.Commit, files), RevisionReader.Read(World.Commit, files));
            Assert.Equal(files.Contains(deleted), revision.AcknowledgedDeletions.Contains(carts.Resources[0].Key));
            Assert.Equal(files.Contains(carts), revision.Resources.ContainsKey(carts.Resources[0].Key));
            Assert.Equal(whole.AcknowledgedDeletions, revision.AcknowledgedDeletions);
        });
    }

    [Fact]
    public void Commit_that_removes_the_guard_is_still_guarded()
    {
        var platform = new PolicyPlatform().Has(Guarded + Carts(days: 7));

        Assert.Equal(Blocked, platform.ChangeOf("shop.carts", Cluster(null) + Carts(days: 1)).Blocked?.Code);
        Assert.Equal(Blocked, platform.ChangeOf("shop.carts", Cluster(null)).Blocked?.Code);
    }

    [Fact]
    public void Guard_stays_while_it_blocks_a_change()
    {
        var platform = new PolicyPlatform().Has(Guarded + Carts(days: 7));
        var warning = Cluster("acknowledgeDataLoss: true, action: Warn");
        var cluster = Desired(Guarded).Key.Name;

        Assert.Equal(Blocked, platform.ChangeOf(cluster, Cluster(null) + Carts(days: 1)).Blocked?.Code);
        Assert.Equal(Blocked, platform.ChangeOf(cluster, Cluster(null)).Blocked?.Code);
        Assert.Equal(Blocked, platform.ChangeOf(cluster, warning + Carts(days: 1)).Blocked?.Code);

        // The topic is not adopted yet, so only Kafka can show that its manifest loses nothing.
        platform.World.Edit(key => key.Name == "shop.carts", json => json["status"]!.AsObject().Remove("conditions"));
        Assert.Equal(Blocked, platform.ChangeOf(cluster, Cluster(null) + Carts(days: 7)).Blocked?.Code);
        platform.World.HasTopic("shop.carts", 1, ("retention.ms", "604800000"));
        Assert.Null(platform.ChangeOf(cluster, Cluster(null) + Carts(days: 7)).Blocked);
    }

    [Fact]
    public void Guard_stays_while_a_source_is_unread()
    {
        var platform = new PolicyPlatform().Has(Guarded);
        var others = new OtherSources([], [ResourceKey.Of("GitSource", "shop", "team")]);

        Assert.Equal(Blocked, BlockOf(Cluster(null)));
        Assert.Null(BlockOf(Cluster("acknowledgeDataLoss: true, scope: All, message: Ask first")));

        string? BlockOf(string cluster) =>
            Assert
                .Single(
                    Planner
                        .Plan(
                            platform.Read(cluster),
                            platform.World.Observed with
                            {
                                Others = others,
                            },
                            PlanPolicy.Default
                        )
                        .Changes
                )
                .Blocked?.Code;
    }

    [Theory]
    [InlineData(Blocked, true)]
    [InlineData("Suspended", false)]
    public void Change_stays_blocked_after_another_source_removes_the_guard(string reported, bool staysBlocked)
    {
        var platform = new PolicyPlatform().Has(Cluster(null), "other").Has(Topic("web.visits"));
        var status = $$"""
            {"partitions": 2, "conditions": [{"type": "Blocked", "status": "True", "reason": "{{reported}}",
            "message": "", "lastTransitionTime": "2026-02-01T00:00:00Z"}]}
            """;
        platform.World.Has(Desired(Carts(days: 7, partitions: 2)), json => json["status"] = JsonNode.Parse(status));

        Assert.Equal(staysBlocked, IsBlocked(Carts(days: 1, partitions: 2)));
        Assert.Equal(staysBlocked, IsBlocked(""));
        Assert.Equal(staysBlocked, IsBlocked(Carts(days: 1, partitions: 1)));
        Assert.False(IsBlocked(Carts(days: 1, $"{Acknowledge}: cleanup", partitions: 2)));
        Assert.False(IsBlocked(Carts(days: 7, Delete)));
        Assert.False(IsBlocked(Carts(days: 9, partitions: 2)));
        var unreadable = platform.World.Observed with { Head = HeadState.Unreadable };
        var plan = Planner.Plan(platform.Read(Topic("web.visits")), unreadable, PlanPolicy.Default);
        Assert.Equal(staysBlocked ? Blocked : "SourceUnread", Assert.Single(plan.Changes).Blocked?.Code);

        bool IsBlocked(string carts) =>
            platform.ChangeOf("shop.carts", Topic("web.visits") + carts).Blocked?.Code == Blocked;
    }

    [Fact]
    public void Block_of_a_grant_does_not_replace_that_of_a_removed_guard()
    {
        var cluster = Cluster(null).Replace("[shop.]}", "[shop.], maxPartitions: 2}", StringComparison.Ordinal);
        var platform = new PolicyPlatform().Has(cluster, "other");
        const string Status = $$"""
            {"partitions": 1, "conditions": [{"type": "Blocked", "status": "True", "reason": "{{Blocked}}",
            "message": "", "lastTransitionTime": "2026-02-01T00:00:00Z"}]}
            """;
        platform
            .World.Has(Desired(Carts(days: 7)), json => json["status"] = JsonNode.Parse(Status))
            .HasTopic("shop.carts", 1, ("retention.ms", "604800000"));

        Assert.Equal(Blocked, platform.ChangeOf("shop.carts", Carts(days: 1, partitions: 3)).Blocked?.Code);
        Assert.Equal("NotGranted", platform.ChangeOf("shop.carts", Carts(days: 7, partitions: 3)).Blocked?.Code);
    }

    [Fact]
    public void Guard_that_only_warns_blocks_nothing()
    {
        var cluster = Cluster("acknowledgeDataLoss: true, action: Warn");

        Assert.Null(new PolicyPlatform().Has(cluster + Carts(7)).ChangeOf("shop.carts", cluster + Carts(1)).Blocked);
    }

    [Fact]
    public void Edit_with_kubectl_needs_a_new_acknowledgement()
    {
        const string Earlier = $"{Acknowledge}: cleanup";
        var platform = new PolicyPlatform().Has(Guarded);

        Assert.Contains("[PO-14]", platform.Review(Carts(days: 7), Carts(days: 1)).Message());
        Assert.False(platform.Review(Carts(days: 7, Earlier), Carts(days: 1, Earlier)).IsAllowed());
        Assert.True(platform.Review(Carts(days: 7), Carts(days: 1, Earlier)).IsAllowed());
    }

    [Theory]
    [InlineData("Delete", "", false)]
    [InlineData("Delete", $"{Acknowledge}: cleanup", false)]
    [InlineData("Delete", $"{Acknowledge}: delete", true)]
    [InlineData("Retain", "", true)]
    public void Deletion_with_kubectl_needs_an_annotation_if_it_deletes_records(
        string policy,
        string annotations,
        bool isAllowed
    )
    {
        var topic = Topic("shop.carts", 1, $"deletionPolicy: {policy}", annotations);

        var response = new PolicyPlatform().Has(Guarded).Review(topic, null);

        Assert.Equal(isAllowed, response.IsAllowed());
        Assert.Equal(!isAllowed, response.Text().Contains($"{Acknowledge}=delete", StringComparison.Ordinal));
    }

    private static string Carts(int days, string annotations = "", int partitions = 1) =>
        Topic("shop.carts", partitions, $"config: {{retention.ms: {days * 86_400_000L}}}", annotations);

    private static string LineIn(string message) =>
        message.Split("add this line to metadata.annotations: ")[1].Split(" (policy ")[0];
}
