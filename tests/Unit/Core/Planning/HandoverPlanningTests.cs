using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests that a topic or user is a cluster ID and a name, whichever resources declare it.</summary>
public sealed class HandoverPlanningTests
{
    private const string Password = """ "authentication":{"type":"scram-sha-512"} """;

    private static readonly DesiredResource OldCluster = Cluster("old", "127.0.0.1:9092");
    private static readonly DesiredResource NewCluster = Cluster("new", "localhost:9092");
    private static readonly DesiredResource OldTopic = Topic("old");
    private static readonly DesiredResource NewTopic = Topic("new");

    private readonly World _world = new World()
        .Has(OldCluster, Connected("c1"))
        .Has(OldTopic, Ready)
        .ApprovesDeletionOf(OldTopic);

    [Fact]
    public void Move_to_another_namespace_waits_for_the_cluster_ID_and_the_successor_and_deletes_no_topic()
    {
        _world.HasInGit(NewCluster, NewTopic);
        Assert.Contains("may be the same server", ChangeOf(OldTopic).Blocked?.Explanation);
        Assert.Equal("InUse", ChangeOf(OldCluster).Blocked?.Code);

        _world.Has(NewCluster, Connected("c1"));
        var pending = ChangeOf(OldTopic);
        Assert.Equal("HandoverPending", pending.Blocked?.Code);
        Assert.Equal("DependentDeletionPending", ChangeOf(OldCluster).Blocked?.Code);
        Assert.Null(ChangeOf(NewTopic).Blocked);

        _world.Has(NewTopic, Ready);
        var handover = ChangeOf(OldTopic);
        Assert.Equal((pending.Id, null, RiskClass.Safe), (handover.Id, handover.Blocked, handover.Risk));
        Assert.Equal(
            "leave Kafka unchanged, because KafkaTopic/new/orders declares the same name",
            handover.Effects[0].Describe()
        );
        Assert.NotEqual(Planner.PlanDelete(OldTopic.Key, World.Commit, _world.Observed)!.Id, handover.Id);
    }

    [Fact]
    public void Topic_with_the_same_name_in_another_cluster_does_not_prevent_the_deletion()
    {
        _world.HasInGit(NewCluster, NewTopic).Has(NewCluster, Connected("c2"));

        Assert.Null(ChangeOf(OldTopic).Blocked);
        Assert.Contains(ChangeOf(OldTopic).Effects, effect => effect is TopicEffect.DeleteTopic);
    }

    [Fact]
    public void Successor_whose_cluster_is_missing_blocks_the_deletion() =>
        Assert.Equal(
            "StillWanted",
            Assert.Single(_world.HasInGit(OldCluster, NewTopic).Plan().Changes, IsDeletion).Blocked?.Code
        );

    [Fact]
    public void Successor_in_another_source_or_outside_Git_keeps_the_topic()
    {
        _world.HasInGit(OldCluster).HasUnmanaged(NewCluster, Connected("c1"));
        var other = new Revision(
            World.Commit with
            {
                Source = ResourceKey.Of("GitSource", "gitopskafka", "team"),
            },
            ImmutableSortedDictionary<ResourceKey, DesiredResource>.Empty.Add(NewTopic.Key, NewTopic),
            [],
            []
        );
        var observed = _world.Observed with { Others = new OtherSources([other], []) };
        var plan = Planner.Plan(_world.Revision, observed, PlanPolicy.Default);
        Assert.True(Handovers.IsHandover(Assert.Single(plan.Changes, IsDeletion)));

        _world.HasUnmanaged(NewTopic);
        Assert.True(Handovers.IsHandover(ChangeOf(OldTopic)));
    }

    [Fact]
    public void Unread_source_of_a_namespace_with_the_same_cluster_blocks_the_deletion()
    {
        _world.HasInGit(OldCluster).HasUnmanaged(NewCluster, Connected("c1"));

        Assert.Equal("SourceUnread", BlockWithUnreadSourceIn("new"));
        Assert.Null(BlockWithUnreadSourceIn("other"));

        string? BlockWithUnreadSourceIn(string @namespace)
        {
            var others = new OtherSources([], [ResourceKey.Of("GitSource", @namespace, "team")]);
            var plan = Planner.Plan(_world.Revision, _world.Observed with { Others = others }, PlanPolicy.Default);
            return Assert.Single(plan.Changes, IsDeletion).Blocked?.Code;
        }
    }

    [Fact]
    public void Another_team_cannot_cancel_a_deletion_without_reaching_the_cluster()
    {
        _world.HasInGit(OldCluster).HasUnmanaged(NewTopic);
        Assert.Null(ChangeOf(OldTopic).Blocked);

        _world.HasUnmanaged(Cluster("new", "127.0.0.1:1", """ ,"clusterId":"c1" """));
        Assert.Equal("StillWanted", ChangeOf(OldTopic).Blocked?.Code);
        Assert.False(Declarations.HasSuccessor(OldTopic.Value, _world.Observed));
    }

    [Fact]
    public void User_inherits_no_password_through_a_cluster_in_another_namespace()
    {
        var user = Dependent("KafkaUser", "old", "anna", Password);
        _world.Has(user).Has(NewCluster, Connected("c1")).Has(Dependent("KafkaUser", "new", "anna", Password));

        var live = ResourceJson.Read<KafkaUser>(_world.GetLive(user.Key).Json);

        Assert.Empty(UserHandover.FindPredecessors(live, _world.Observed));
    }

    [Theory]
    [InlineData("scram-sha-512", "StillWanted")]
    [InlineData("scram-sha-512,keep-certificate", "HandoverPending")]
    public void Renamed_user_with_a_password_needs_consent_to_keep_the_certificate(string consent, string reason)
    {
        var old = Dependent("KafkaUser", "old", "anna", """ "authentication":{"type":"mtls"} """);
        var successor = Dependent("KafkaUser", "old", "renamed", $""" "userName":"anna",{Password} """)
            .Manifest.ToNode();
        successor["metadata"]!["annotations"] = new JsonObject
        {
            ["gitopskafka.io/approve"] = $"authentication={consent} until 2099-01-01",
        };

        _world.Has(old, json => json["status"] = new JsonObject { ["userName"] = "anna" });
        _world.HasInGit(OldCluster, OldTopic, World.Desired(successor.ToJsonString()));

        Assert.Equal(reason, ChangeOf(old).Blocked?.Code);
    }

    [Fact]
    public void Oldest_of_two_removed_resources_deletes_the_topic_after_the_other_is_gone()
    {
        var abandoned = Topic("old", name: "abandoned");
        _world.HasInGit(OldCluster).Has(abandoned, (Action<JsonObject>)Ready + Newer);

        Assert.True(Handovers.IsHandover(ChangeOf(abandoned)));
        Assert.Null(ChangeOf(abandoned).Blocked);
        Assert.Equal("DependentDeletionPending", ChangeOf(OldTopic).Blocked?.Code);
        Assert.Equal(RiskClass.DataLoss, ChangeOf(OldTopic).Risk);
    }

    [Fact]
    public void Commit_that_removes_two_resources_of_a_topic_cannot_also_remove_its_delay()
    {
        var world = new World()
            .Has(Cluster("old", "127.0.0.1:9092", """ ,"deletionDelay":"24h" """), Connected("c1"))
            .Has(OldTopic, Ready)
            .Has(Topic("old", name: "abandoned"), (Action<JsonObject>)Ready + Newer)
            .HasInGit(OldCluster)
            .ApprovesDeletionOf(OldTopic);

        var changes = world.Plan().Changes.ToDictionary(change => change.Key);

        Assert.Equal(TimeSpan.FromHours(24), changes[OldTopic.Key].Delay);
        Assert.Equal("DependentDeletionPending", changes[OldCluster.Key].Blocked?.Code);
    }

    [Fact]
    public void Delayed_topic_does_not_hold_the_other_resource_that_it_waits_for()
    {
        var kept = Dependent("KafkaTopic", "old", "kept", """ "topicName":"orders","deletionPolicy":"Retain" """);
        var world = new World()
            .Has(Cluster("old", "127.0.0.1:9092", """ ,"deletionDelay":"24h" """), Connected("c1"))
            .Has(OldTopic, Ready)
            .Has(kept, (Action<JsonObject>)Ready + Newer)
            .HasInGit(Cluster("other", "localhost:9093"))
            .ApprovesDeletionOf(OldTopic);

        var changes = world.Plan().Changes.ToDictionary(change => change.Key);

        Assert.Equal(TimeSpan.FromHours(24), changes[OldTopic.Key].Delay);
        Assert.Null(changes[kept.Key].Blocked);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(""" ,"deletionPolicy":"Retain" """, true)]
    [InlineData(""" ,"deletionProtection":true """, true)]
    public void Successor_that_is_removed_before_it_adopts_the_topic_keeps_it_only_on_request(string spec, bool isKept)
    {
        var successor = Dependent("KafkaTopic", "old", "renamed", $$""" "topicName":"orders" {{spec}} """);
        _world
            .HasInGit(OldCluster)
            .Has(successor, (Action<JsonObject>)Newer + (json => json.Remove("status")))
            .Has(OldTopic, (Action<JsonObject>)Ready + Yielding);

        var deletion = ChangeOf(OldTopic);

        Assert.Equal(isKept, Handovers.IsHandover(deletion));
        Assert.Null(deletion.Blocked);
        Assert.DoesNotContain(ChangeOf(successor).Effects, effect => effect is TopicEffect.DeleteTopic);

        static void Yielding(JsonObject json) =>
            json["status"]!["removal"] = new JsonObject { ["reason"] = "HandoverPending" };
    }

    [Fact]
    public void Move_of_a_cluster_that_also_cuts_a_retention_is_rated()
    {
        var topic = Dependent("KafkaTopic", "new", "orders", """ "config":{"retention.ms":60000} """);

        _world.HasInGit(NewCluster, topic);

        Assert.Equal("retention.ms default → 1m", ChangeOf(topic).DataLoss);
    }

    [Fact]
    public void Handovers_do_not_count_toward_the_limit_of_deletions()
    {
        _world.HasInGit(OldCluster, Topic("old", name: "renamed"));

        var plan = _world.Plan(PlanPolicy.Default with { MaxDeletes = 0 });

        Assert.Equal("HandoverPending", Assert.Single(plan.Changes, IsDeletion).Blocked?.Code);
    }

    [Theory]
    [InlineData("c1", "Manage", true)]
    [InlineData("c2", "Manage", false)]
    [InlineData("c1", "Observe", false)]
    public void Newer_of_two_resources_for_one_topic_is_blocked(string clusterId, string mode, bool isBlocked)
    {
        var cluster = Cluster("new", "localhost:9092", $$""" ,"mode":"{{mode}}" """);
        _world
            .HasInGit(OldCluster, OldTopic, cluster, NewTopic)
            .Has(cluster, Connected(clusterId))
            .Has(NewTopic, Newer);

        var blocked = _world.Plan().Changes.Where(change => change.Blocked?.Code == "DeclaredTwice");

        Assert.Equal(isBlocked ? [NewTopic.Key] : [], blocked.Select(change => change.Key));
        Assert.Equal(isBlocked, Duplicates.Check(NewTopic.Value, _world.Observed) is not null);
        Assert.Null(Duplicates.Check(OldTopic.Value, _world.Observed));
    }

    [Fact]
    public void Worker_waits_for_the_ID_of_a_cluster_that_may_be_the_same() =>
        Assert.Contains(
            "waiting for ExternalKafkaCluster/new/legacy to report its cluster ID",
            Duplicates.Check(NewTopic.Value, _world.Has(NewCluster).Observed)?.Explanation
        );

    [Theory]
    [InlineData("", "StillWanted", "fix its connection")]
    [InlineData(""" ,"clusterId":"c1" """, "StillWanted", "no longer in Git, so fix the connection")]
    [InlineData(""" ,"clusterId":"c1" """, "Paused", "resolve the block")]
    public void Only_manifest_of_a_moved_topic_is_not_reported_as_a_duplicate(string spec, string block, string remedy)
    {
        _world
            .Has(Cluster("new", "127.0.0.1:1", spec))
            .Has(NewTopic, Newer)
            .Has(OldTopic, json =>
                json["status"]!["conditions"] = new JsonArray(ExternalWorld.Condition("Blocked", "True", block))
            );

        var wait = Duplicates.Check(NewTopic.Value, _world.Observed)!;
        var message = wait.Explanation;

        Assert.Equal("WaitingForOwner", wait.Code);
        Assert.Contains(remedy, message);
        Assert.Contains("removing it deletes", message);
        Assert.DoesNotContain("deletes nothing", message);
    }

    [Fact]
    public void Cluster_in_another_namespace_that_only_names_an_ID_blocks_nothing()
    {
        var pretender = Cluster("old", "127.0.0.1:1", """ ,"clusterId":"c1" """);
        _world.Has(pretender).Has(NewCluster, Connected("c1"));

        Assert.Null(Duplicates.Check(NewTopic.Value, _world.Observed));
    }

    [Theory]
    [InlineData(Password, "StillWanted")]
    [InlineData(""" "acls":[] """, "HandoverPending")]
    public void Generated_password_on_an_external_cluster_needs_a_reference(string successorSpec, string reason)
    {
        var old = Dependent("KafkaUser", "old", "anna", Password);
        var renamed = Dependent("KafkaUser", "old", "renamed", $$""" "userName":"anna",{{successorSpec}} """);
        _world
            .HasInGit(OldCluster, OldTopic, renamed)
            .Has(old, json => (json["status"]!["userName"], json["status"]!["secret"]) = ("anna", "anna"));

        Assert.Equal(reason, ChangeOf(old).Blocked?.Code);
    }

    [Theory]
    [InlineData("https://Connect.example.com/", "https://connect.example.com:443", true)]
    [InlineData("http://api.shop.svc:8083", "http://api.shop.svc.cluster.local:8083/", true)]
    [InlineData("https://example.com/a", "https://example.com/b", false)]
    [InlineData("not a URL", "not a URL", false)]
    public void Services_are_the_same_if_their_URLs_are(string left, string right, bool isSame) =>
        Assert.Equal(
            isSame,
            (ServerIdentity.OfUrl(left) with { IsExternal = true }).IsSameAs(ServerIdentity.OfUrl(right))
        );

    private static bool IsDeletion(Change change) => change.Operation == ChangeOperation.Delete;

    private Change ChangeOf(DesiredResource resource) =>
        Assert.Single(_world.Plan().Changes, change => change.Key == resource.Key);

    private static Action<JsonObject> Connected(string id) => json => json["status"]!["clusterId"] = id;

    private static void Ready(JsonObject json)
    {
        json["status"]!["partitions"] = 1;
        json["status"]!["conditions"] = new JsonArray(ExternalWorld.Condition("Ready", "True", "TopicReady"));
    }

    private static void Newer(JsonObject json) => json["metadata"]!["creationTimestamp"] = "2027-01-01T00:00:00Z";

    private static DesiredResource Cluster(string @namespace, string address, string spec = "") =>
        World.Manifest(
            "ExternalKafkaCluster",
            "legacy",
            $$""" "connection":{"bootstrapServers":"{{address}}"},"allowDeletion":true {{spec}} """,
            @namespace
        );

    private static DesiredResource Topic(string @namespace, string name = "orders") =>
        Dependent("KafkaTopic", @namespace, name, """ "topicName":"orders","partitions":1 """);

    private static DesiredResource Dependent(string kind, string @namespace, string name, string spec) =>
        World.Manifest(
            kind,
            name,
            $$""" "clusterRef":{"kind":"ExternalKafkaCluster","name":"legacy"},{{spec}} """,
            @namespace
        );
}
