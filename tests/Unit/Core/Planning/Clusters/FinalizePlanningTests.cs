using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Unit.Core.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class FinalizePlanningTests
{
    private static readonly DesiredResource New = World.Cluster(version: "4.3.1");
    private static readonly DesiredResource Old = World.Cluster();

    private static readonly DesiredResource Manual = World.Cluster(
        version: "4.3.1",
        spec: """ "upgrade":{"finalize":"Manual"} """
    );

    [Fact]
    public void Plan_finalizes_an_upgrade_in_a_separate_change()
    {
        var change = Assert.Single(Upgraded(New, "4.2-IV1").Plan().Changes);

        Assert.Equal((ChangeOperation.Update, null), (change.Operation, change.Blocked));
        Assert.Equal(new ClusterEffect.Finalize("4.2-IV1", "4.3-IV0"), Assert.Single(change.Effects));
        Assert.Equal("status.metadataVersion: \"4.2-IV1\" → \"4.3-IV0\"", Assert.Single(change.Deltas).ToString());
        Assert.IsType<Cause.FromCommit>(change.Cause);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("4.3-IV0")]
    [InlineData("31")]
    [InlineData("of another kind")]
    public void Plan_finalizes_nothing_when_the_metadata_version_is_unknown_or_not_older(string? metadataVersion) =>
        Assert.True(Upgraded(New, metadataVersion).Plan().IsEmpty);

    [Fact]
    public void Plan_finalizes_nothing_until_all_nodes_are_upgraded_and_ready()
    {
        var rolling = new World().HasInGit(New).Has(Old, WithMetadataVersion("4.2-IV1")).HasNodesOf(Old);
        Assert.DoesNotContain(Assert.Single(rolling.Plan().Changes).Effects, effect =>
            effect is ClusterEffect.Finalize
        );

        var unready = Upgraded(New, "4.2-IV1")
            .Edit(
                key => key.Name == "orders-brokers-1" && key.Type == ResourceType.Pods,
                pod => pod["status"]!["conditions"]![0]!["status"] = "False"
            );
        Assert.True(unready.Plan().IsEmpty);
    }

    [Fact]
    public void Finalization_continues_only_under_its_own_change_id()
    {
        var world = Upgraded(New, "4.2-IV1");
        var id = world.PlanOf(New).Id;

        Assert.Null(Planner.PlanOne(New, World.Commit, world.Observed, "the upgrade"));
        Assert.NotNull(Planner.PlanOne(New, World.Commit with { Sha = new string('b', 40) }, world.Observed, id));
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("4.2.1", true)]
    [InlineData("4.3.1", false)]
    public void Manual_finalization_waits_until_an_annotation_approves_the_version(string? approved, bool isBlocked)
    {
        var world = Upgraded(Manual, "4.2-IV1");
        if (approved is not null)
            world.Approves($"finalize={approved}", Manual);

        var change = Assert.Single(world.Plan().Changes);

        Assert.IsType<ClusterEffect.Finalize>(Assert.Single(change.Effects));
        Assert.Equal(isBlocked ? "FinalizeNotApproved" : null, change.Blocked?.Code);
        if (isBlocked)
            Assert.Contains(
                "gitopskafka.io/approve: finalize=4.3.1 until",
                change.Blocked!.Explanation,
                StringComparison.Ordinal
            );
    }

    /// <summary>
    /// Finalization may wait weeks for approval, and a healthy cluster must not be reported as Stalled for that long.
    /// </summary>
    [Fact]
    public void Pending_approval_does_not_keep_the_rejection_of_a_reverted_change()
    {
        var world = Upgraded(Manual, "4.2-IV1")
            .HasSetting("log.retention.hours", new BrokerSetting(null, null, "1"))
            .Edit(
                key => key == Manual.Manifest.Key,
                json =>
                    json["status"]!["conditions"] = JsonNode.Parse(
                        """[{"type":"Stalled","status":"True","reason":"Forbidden"}]"""
                    )
            );

        var change = Assert.Single(world.Plan().Changes);

        Assert.Null(change.Blocked);
        Assert.Empty(change.Effects);
    }

    [Theory]
    [InlineData("4.3-IV0", "MetadataTooNew")]
    [InlineData("4.2-IV1", null)]
    [InlineData(null, null)]
    public void Plan_allows_a_rollback_until_the_upgrade_is_finalized(string? metadataVersion, string? code)
    {
        var change = Assert.Single(
            new World().HasInGit(Old).Has(New, WithMetadataVersion(metadataVersion)).HasNodesOf(New).Plan().Changes
        );

        Assert.Equal(code, change.Blocked?.Code);
        Assert.Contains(new ClusterEffect.UpgradeVersion("4.3.1", "4.2.1"), change.Effects);
        Assert.Contains(change.Effects, effect => effect.Describe() == "downgrade Kafka 4.3.1 → 4.2.1");
    }

    [Fact]
    public void Only_features_below_the_level_of_the_release_are_raised()
    {
        var features = new FeaturesView(
            Levels(("metadata.version", 21), ("group.version", 1), ("transaction.version", 3)),
            ImmutableSortedDictionary<int, Observed<ImmutableSortedDictionary<string, FeatureLevels>>>.Empty
        );

        Assert.Equal(
            ["eligible.leader.replicas.version=1", "metadata.version=29", "share.version=1", "streams.version=1"],
            FinalizeReadiness
                .FeaturesToRaise(KafkaVersions.Find("4.2.1")!, 29, features)
                .Select(level => $"{level.Key}={level.Value}")
        );
    }

    [Fact]
    public void Features_are_raised_only_while_the_cluster_is_healthy()
    {
        Assert.Null(WaitReason());
        Assert.Equal("broker 2 to be registered", WaitReason(brokers: 2));
        Assert.Equal("broker 0 to support metadata.version 30", WaitReason(maxSupportedLevel: 29));
        Assert.Equal("1 partition to have all replicas in sync, including orders.v1-0", WaitReason(inSync: 2));
        Assert.Contains(
            "orders-controllers-1",
            WaitReason(voterLag: TimeSpan.FromMinutes(1)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Soak_time_starts_when_the_last_node_becomes_ready()
    {
        var now = DateTimeOffset.UnixEpoch.AddHours(1);
        var nodes = new ClusterNodes(
            [
                ReadyBroker(0, now.AddMinutes(-9)),
                ReadyBroker(1, now.AddMinutes(-4)),
                ReadyBroker(2, now.AddMinutes(-20)),
            ],
            []
        );

        Assert.Equal(
            "the soak time to end at 1970-01-01 01:01:00Z: orders-brokers-1 was the last to become ready",
            FinalizeReadiness.WaitReason(nodes, TimeSpan.FromMinutes(5), now)
        );
        Assert.Null(FinalizeReadiness.WaitReason(nodes, TimeSpan.FromMinutes(4), now));
    }

    private static ClusterNode ReadyBroker(int broker, DateTimeOffset since)
    {
        var node = RollingRestartSamples.Broker(broker);
        return node with { Pod = node.Pod with { ReadyTransitionTime = since } };
    }

    private static string? WaitReason(
        int brokers = 3,
        int maxSupportedLevel = 30,
        int inSync = 3,
        TimeSpan voterLag = default
    )
    {
        var supported = ImmutableSortedDictionary<string, FeatureLevels>.Empty.Add(
            "metadata.version",
            new FeatureLevels(1, maxSupportedLevel)
        );
        var cluster = (KafkaCluster)New.Value;
        return FinalizeReadiness.WaitReason(
            cluster,
            ClusterNodes.Of(cluster, Upgraded(New, null).Observed),
            Levels(("metadata.version", 30)),
            new FeaturesView(
                Levels(("metadata.version", 29)),
                Enumerable
                    .Range(0, brokers)
                    .ToImmutableSortedDictionary(
                        id => id,
                        _ =>
                            (Observed<ImmutableSortedDictionary<string, FeatureLevels>>)
                                new Observed<ImmutableSortedDictionary<string, FeatureLevels>>.Known(supported)
                    )
            ),
            new KafkaHealthView(
                [
                    new PartitionHealth(
                        "orders.v1",
                        new PartitionView(0, 0, [0, 1, 2], [.. Enumerable.Range(0, inSync)]),
                        MinInSyncReplicas: 4
                    ),
                ],
                new Observed<QuorumView>.Known(
                    new QuorumView(
                        1000,
                        [
                            new VoterView(1000, 0, TimeSpan.Zero),
                            new VoterView(1001, 9, voterLag),
                            new VoterView(1002, 0, TimeSpan.Zero),
                        ]
                    )
                ),
                ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>>.Empty
            )
        );
    }

    private static ImmutableSortedDictionary<string, int> Levels(params (string Name, int Level)[] levels) =>
        levels.ToImmutableSortedDictionary(level => level.Name, level => level.Level, StringComparer.Ordinal);

    /// <summary>Creates a world in which all nodes run the desired release.</summary>
    private static World Upgraded(DesiredResource cluster, string? metadataVersion) =>
        new World().HasInGit(cluster).Has(cluster, WithMetadataVersion(metadataVersion)).HasNodesOf(cluster);

    private static Action<JsonObject> WithMetadataVersion(string? metadataVersion) =>
        json => json["status"]!["metadataVersion"] = metadataVersion;
}
