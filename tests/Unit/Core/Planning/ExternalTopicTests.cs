using static GitOpsKafka.Tests.Unit.Core.Planning.ExternalWorld;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class ExternalTopicTests
{
    private const string Observe = """, "mode":"Observe" """;
    private const string Retention = """ "config":{"retention.ms":1000} """;

    [Theory]
    [InlineData("Observed", ChangeOperation.Update, typeof(Cause.FromCommit))]
    [InlineData("TopicReady", ChangeOperation.Restore, typeof(Cause.FromDrift))]
    public void Difference_is_drift_only_after_the_topic_was_managed(
        string reason,
        ChangeOperation operation,
        Type cause
    )
    {
        var change = new ExternalWorld()
            .HasTopic(("retention.ms", "-1"))
            .Has(Topic(Retention), json =>
                json["status"]!["conditions"] = new JsonArray(Condition("Ready", "True", reason))
            )
            .Change();

        Assert.Equal((operation, RiskClass.DataLoss), (change.Operation, change.Risk));
        Assert.IsType(cause, change.Cause);
        Assert.Equal("kafka.config[retention.ms]", Assert.Single(change.Deltas).Path);
    }

    [Fact]
    public void Adoption_writes_nothing_and_leaves_undeclared_settings()
    {
        var world = new ExternalWorld().HasTopic(("retention.ms", "1000"), ("segment.bytes", "5000000"));

        Assert.Empty(world.HasInGit(Topic(Retention)).Effects());
        Assert.Empty(world.Has(Topic(Retention)).Plan().Changes);
    }

    [Fact]
    public void Drift_of_a_declared_setting_is_corrected()
    {
        var world = new ExternalWorld().Has(Topic(Retention)).HasTopic(("retention.ms", "5"), ("segment.ms", "9"));

        Assert.Equal(["set on topic orders: retention.ms=1000"], world.Effects());
        Assert.Equal((ChangeOperation.Restore, null), (world.Change().Operation, world.Change().Blocked));
    }

    [Theory]
    [InlineData(Retention, "kafka.config[retention.ms]")]
    [InlineData(""" "partitions":3 """, "kafka.partitions")]
    [InlineData(""" "replicationFactor":2 """, "kafka.replicationFactor")]
    public void Observe_mode_applies_the_resource_and_then_reports_drift(string spec, string path)
    {
        var world = new ExternalWorld(Observe).HasTopic().HasInGit(Topic(spec));
        Assert.Empty(world.Effects());
        Assert.Null(world.Change().Blocked);

        var drift = world.Has(Topic(spec)).Change();

        Assert.IsType<Cause.FromDrift>(drift.Cause);
        Assert.Equal(path, Assert.Single(drift.Deltas).Path);
        Assert.Equal("DriftReportOnly", drift.Blocked?.Code);
    }

    [Fact]
    public void Observed_topic_that_appears_gets_a_new_status()
    {
        var world = new ExternalWorld(Observe).Has(Topic(Retention), Stalled("TopicNotFound"));
        Assert.Equal("DriftReportOnly", world.Change().Blocked?.Code);

        Assert.Null(world.HasTopic().Change().Blocked);
        Assert.Empty(world.Effects());
    }

    [Theory]
    [InlineData(""", "ownership":{"topicPrefixes":["billing."]} """, Retention, "NotOwned")]
    [InlineData(""", "ownership":{"topicPrefixes":[]} """, Retention, "NotOwned")]
    [InlineData(""", "ownership":{"userPrefixes":[]} """, Retention, null)]
    [InlineData("", """ "replicationFactor":2 """, "ReplicationFactorFixed")]
    [InlineData("", """ "partitions":3 """, "PartitionsCannotDecrease")]
    [InlineData(
        """, "provider":"AmazonMSKServerless" """,
        """ "config":{"segment.bytes":9} """,
        "UnsupportedByProvider"
    )]
    [InlineData(""", "provider":"AmazonMSKServerless" """, """ "config":{"segment.bytes":7} """, null)]
    [InlineData(""", "provider":"AmazonMSKServerless" """, """ "config":{"max.message.bytes":8388608} """, null)]
    [InlineData(
        """, "provider":"AmazonMSKServerless" """,
        """ "config":{"max.message.bytes":8388609} """,
        "UnsupportedByProvider"
    )]
    [InlineData(
        """, "provider":"AmazonMSKServerless" """,
        """ "config":{"cleanup.policy":"compact"} """,
        "UnsupportedByProvider"
    )]
    [InlineData(""", "provider":"ConfluentCloud" """, """ "config":{"cleanup.policy":"compact"} """, null)]
    [InlineData(
        """, "provider":"ConfluentCloud" """,
        """ "config":{"cleanup.policy":"compact,delete"} """,
        "UnsupportedByProvider"
    )]
    [InlineData(
        """, "provider":"ConfluentCloud" """,
        """ "config":{"compression.type":"zstd"} """,
        "UnsupportedByProvider"
    )]
    public void Change_of_an_existing_topic_is_blocked_with_its_reason(string cluster, string spec, string? reason) =>
        Assert.Equal(
            reason,
            new ExternalWorld(cluster).HasTopic(("segment.bytes", "7")).HasInGit(Topic(spec)).Change().Blocked?.Code
        );

    [Theory]
    [InlineData("ConfluentCloud", """ "replicationFactor":2 """, "UnsupportedByProvider")]
    [InlineData("ConfluentCloud", """ "replicationFactor":3 """, null)]
    [InlineData("AmazonMSKServerless", """ "config":{"cleanup.policy":"compact"} """, null)]
    public void Creation_follows_the_limits_of_the_provider(string provider, string spec, string? reason) =>
        Assert.Equal(
            reason,
            new ExternalWorld($""", "provider":"{provider}" """).HasInGit(Topic(spec)).Change().Blocked?.Code
        );

    [Theory]
    [InlineData("RefusedByKafka")]
    [InlineData("PermissionDenied")]
    [InlineData("IgnoredByKafka")]
    public void Rejected_change_is_blocked_and_is_not_drift(string reason)
    {
        var world = new ExternalWorld().Has(Topic(Retention), Stalled(reason)).HasTopic();
        var observed = world.Change();
        world.Topics = null;

        Assert.Equal(new BlockReason(reason, "the broker's message"), observed.Blocked);
        Assert.IsType<Cause.FromCommit>(observed.Cause);
        Assert.Equal((observed.Id, observed.Blocked), (world.Change().Id, world.Change().Blocked));
    }

    [Fact]
    public void Rejection_ends_with_a_new_manifest_or_a_manual_fix()
    {
        var world = new ExternalWorld().Has(Topic(Retention), Stalled("RefusedByKafka"));

        Assert.Null(world.HasTopic(("retention.ms", "1000")).Change().Blocked);
        Assert.Null(world.HasInGit(Topic(""" "config":{"retention.ms":2000} """)).Change().Blocked);
    }

    [Fact]
    public void Unreadable_topic_is_not_taken_for_a_deleted_one()
    {
        var world = new ExternalWorld().Has(Topic(Retention), json => json["status"]!["partitions"] = 6);
        var denial = new ServerApiException(isRejection: true, "denied") { Reason = "PermissionDenied" };
        world.Topics = world.Topics! with { Unreadable = world.Topics.Unreadable.Add("orders", denial) };

        Assert.Equal("PermissionDenied", world.Change().Blocked?.Code);
        Assert.Empty(world.Change().Deltas);
        Assert.Empty(world.Effects());
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(""", "allowDeletion":true """, true)]
    [InlineData(""", "allowDeletion":true, "mode":"Observe" """, false)]
    [InlineData(""", "allowDeletion":true, "ownership":{"topicPrefixes":["billing."]} """, false)]
    public void Pruning_deletes_the_topic_only_if_the_cluster_allows_it(string cluster, bool isDeleted)
    {
        var world = new ExternalWorld(cluster).HasTopic();
        world.World.Has(Topic(Retention), json => json["status"]!["partitions"] = 6);

        Assert.StartsWith(isDeleted ? "delete topic orders" : "keep topic orders", world.Effects()[0]);
        Assert.Equal(isDeleted ? RiskClass.DataLoss : RiskClass.Safe, world.Change().Risk);
    }

    [Theory]
    [InlineData("")]
    [InlineData(""", "allowDeletion":true, "clusterId":"c2" """)]
    [InlineData(""", "allowDeletion":true, "principal":"User:other" """)]
    public void Deletion_waits_for_a_change_of_the_cluster_in_the_same_commit(string next)
    {
        var world = new ExternalWorld(""", "allowDeletion":true """).HasTopic().HasInGit(Cluster(next));
        world.World.Has(Topic(Retention));

        Assert.Equal([null, "ParentChangePending"], world.Plan().Changes.Select(change => change.Blocked?.Code));
    }

    [Theory]
    [InlineData("", null)]
    [InlineData(""", "allowDeletion":true """, "DependentDeletionPending")]
    public void Cluster_is_pruned_after_the_topics_that_it_must_delete(string spec, string? reason)
    {
        var world = new World().Has(Cluster(spec)).Has(Topic(Retention)).HasInGit(World.Topic());

        Assert.Equal(reason, world.Plan().Changes.Single(change => change.Key == Key).Blocked?.Code);
    }

    [Theory]
    [InlineData("PermissionDenied", 0, 30)]
    [InlineData("PermissionDenied", 120, 120)]
    [InlineData("PermissionDenied", 90_000, 300)]
    [InlineData("RefusedByKafka", 90_000, 3600)]
    public void Retry_delay_grows_with_the_age_of_the_failure(string reason, int rejectedAt, int delay)
    {
        var (topic, cluster) = Rejected(Stalled(reason, rejectedAt), readySince: 0);
        var due = DateTimeOffset.FromUnixTimeSeconds(rejectedAt + delay);

        Assert.Null(RejectionBackoff.DueRetry(topic, cluster, due.AddSeconds(-1)));
        Assert.Equal(reason, RejectionBackoff.DueRetry(topic, cluster, due)?.Reason);
    }

    [Theory]
    [InlineData("PermissionDenied", true)]
    [InlineData("NotOwned", false)]
    public void Recovery_of_the_cluster_retries_only_rejections(string reason, bool isRetried)
    {
        var (topic, cluster) = Rejected(Stalled(reason, stalledAt: 1000), readySince: 1001);

        var health = RejectionBackoff.DueRetry(topic, cluster, DateTimeOffset.FromUnixTimeSeconds(1002));

        Assert.Equal(isRetried, health is not null);
    }

    private static (KubeObject Topic, KubeObject Cluster) Rejected(Action<JsonObject> status, int readySince)
    {
        var world = new ExternalWorld().Has(Topic(Retention), status).World;
        world.Edit(
            key => key.Name == Key.Name,
            json => json["status"]!["conditions"] = new JsonArray(Condition("Ready", "True", "Connected", readySince))
        );
        return (world.GetLive(Topic(Retention).Key), world.GetLive(Key));
    }
}
