using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status.Checks;

public sealed class ClusterChecksTests
{
    private const long Gib = 1 << 30;

    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly KafkaHealthView HealthyView = new(
        [Partition("orders.v1", 0, 0, 1, 2), Partition("orders.v1", 1, 0, 1, 2)],
        new Observed<QuorumView>.Known(Quorum(0, 0, 0)),
        Disks([Disk(10)], [Disk(20)], [Disk(79)])
    );

    [Fact]
    public void Healthy_cluster_has_a_true_condition_for_each_check() =>
        Assert.Equal(
            [
                "PartitionsHealthy True AllInSync: all partitions have a leader and all replicas are in sync",
                "QuorumHealthy True VotersFollow: all 3 voters are caught up with the leader orders-controllers-0",
                "DiskHealthy True DiskSpaceLeft: disk usage is below 80 % on all brokers",
            ],
            Check(HealthyView)
        );

    [Fact]
    public void Message_names_the_worst_partitions_first_and_counts_the_rest()
    {
        var view = HealthyView with
        {
            Partitions =
            [
                .. Enumerable.Range(0, 5).Select(id => Partition("orders.v1", id, 0, 1) with { MinInSyncReplicas = 2 }),
                Partition("audit", 7, 0) with
                {
                    MinInSyncReplicas = 2,
                },
                new PartitionHealth("audit", new PartitionView(3, null, [0, 1, 2], [2]), 1),
                Partition("audit", 8, 0, 1, 2),
            ],
        };

        Assert.Equal(
            "PartitionsHealthy False OfflinePartitions: 8 partitions in total; 1 without a leader: audit-3; "
                + "1 under min.insync.replicas: audit-7; 7 under-replicated: "
                + "audit-3, audit-7, orders.v1-0 and 4 more",
            Check(view)[0]
        );
        Assert.Equal(new PartitionCounts(8, 1, 1, 7), PartitionCounts.Of(view.Partitions));
    }

    [Fact]
    public void Under_replicated_partition_is_not_reported_as_unwritable() =>
        Assert.Equal(
            "PartitionsHealthy False UnderReplicated: 1 partition in total; 1 under-replicated: orders.v1-0",
            Check(HealthyView with { Partitions = [Partition("orders.v1", 0, 0, 1) with { MinInSyncReplicas = 2 }] })[0]
        );

    [Fact]
    public void Voter_that_lags_too_far_or_never_caught_up_is_named() =>
        Assert.Equal(
            "QuorumHealthy False VotersLag: 2 of 3 voters are more than 10 s behind orders-controllers-0: "
                + "orders-controllers-1, orders-controllers-2",
            Check(HealthyView with { Quorum = new Observed<QuorumView>.Known(Quorum(0, 10.5, null)) })[1]
        );

    [Fact]
    public void Voter_with_a_small_lag_is_healthy() =>
        Assert.StartsWith(
            "QuorumHealthy True",
            Check(HealthyView with { Quorum = new Observed<QuorumView>.Known(Quorum(0, 10, 1)) })[1],
            StringComparison.Ordinal
        );

    [Fact]
    public void Quorum_without_a_leader_is_unhealthy() =>
        Assert.StartsWith(
            "QuorumHealthy False NoLeader",
            Check(HealthyView with { Quorum = new Observed<QuorumView>.Known(Quorum(0, 0, 0) with { Leader = null }) })[
                1
            ],
            StringComparison.Ordinal
        );

    [Fact]
    public void Unresponsive_quorum_is_unknown_while_its_voters_are_ready() =>
        Assert.Equal(
            "QuorumHealthy Unknown QuorumSilent: broker 1 did not answer; "
                + "if this persists and most controllers have lost their volumes, recover the quorum manually "
                + "(see 'gitopskafka docs guides/node-maintenance.md#controller-recovery')",
            Check(HealthyView with { Quorum = new Observed<QuorumView>.Unknown("broker 1 did not answer") })[1]
        );

    [Fact]
    public void Unresponsive_quorum_without_a_ready_majority_is_reported_as_lost() =>
        Assert.Equal(
            "QuorumHealthy False MajorityLost: 1 of 3 voters are ready, which is not a majority; "
                + "waiting for orders-controllers-1, orders-controllers-2",
            Check(
                HealthyView with
                {
                    Quorum = new Observed<QuorumView>.Unknown("no answer"),
                },
                World.Cluster(),
                "orders-controllers-1",
                "orders-controllers-2"
            )[1]
        );

    [Theory]
    [InlineData(1, "Progressing", "VotersFollow", 60, "Unknown VoterRestarting")]
    [InlineData(1, "Progressing", "VoterRestarting", 4, "Unknown VoterRestarting")]
    [InlineData(1, "Progressing", "VoterRestarting", 6, "False MajorityLost")]
    [InlineData(1, "Progressing", "MajorityLost", 1, "False MajorityLost")]
    [InlineData(1, "NodesNotReady", "VotersFollow", 60, "False MajorityLost")]
    [InlineData(3, "Progressing", "VotersFollow", 60, "False MajorityLost")]
    public void Planned_restart_of_the_only_voter_is_no_alarm_for_five_minutes(
        int voters,
        string work,
        string lastReason,
        int minutesAgo,
        string expected
    )
    {
        var cluster = (KafkaCluster)World.Cluster().Value;
        var spec = cluster.Spec with { Controllers = cluster.Spec.Controllers! with { Replicas = voters } };
        var desired = World.Cluster() with { Value = cluster with { Spec = spec } };
        var observed = new World()
            .Has(desired)
            .HasNodesOf(desired)
            .Edit(
                key => key.Name is "orders-controllers-0" or "orders-controllers-1",
                json => json["status"]!["conditions"]![0]!["status"] = "False"
            )
            .Observed;
        var last = CheckResult.Unknown("QuorumHealthy", lastReason, "");
        var status = new KafkaClusterStatus
        {
            Conditions =
            [
                .. Conditions.Next([], new Health.Progressing(work, ""), 1, Now),
                .. Conditions.Next([], [last], [], 1, Now.AddMinutes(-minutesAgo)),
            ],
        };
        var live = cluster with { Spec = spec, Status = status };

        var result = ClusterChecks.Evaluate(live, ClusterNodes.Of(live, observed), null, null, new(), Now)[1];

        Assert.Equal(expected, $"{result.Status} {result.Reason}");
    }

    [Fact]
    public void ZooKeeper_quorum_health_is_derived_from_server_readiness() =>
        Assert.Equal(
            [
                "QuorumHealthy True VotersFollow: all 3 servers are part of the quorum",
                "QuorumHealthy False VotersMissing: 2 of 3 servers are part of the quorum; "
                    + "waiting for orders-zookeeper-2",
                "QuorumHealthy False MajorityLost: 1 of 3 voters are ready, which is not a majority; "
                    + "waiting for orders-zookeeper-0, orders-zookeeper-2",
            ],
            [
                Check(HealthyView with { Quorum = null }, World.InZooKeeper())[1],
                Check(HealthyView with { Quorum = null }, World.InZooKeeper(), "orders-zookeeper-2")[1],
                Check(null, World.InZooKeeper(), "orders-zookeeper-0", "orders-zookeeper-2")[1],
            ]
        );

    [Fact]
    public void Nearly_full_disk_is_named_with_its_broker() =>
        Assert.Equal(
            "DiskHealthy False DiskNearlyFull: disk usage is 80 % or more: orders-brokers-1 /data/85 85 %",
            Check(HealthyView with { LogDirs = Disks([Disk(10)], [Disk(30), Disk(85)]) })[2]
        );

    [Fact]
    public void Offline_log_directory_takes_precedence_over_full_disks() =>
        Assert.Equal(
            "DiskHealthy False LogDirOffline: log directories are offline: orders-brokers-0 /data/0",
            Check(
                HealthyView with
                {
                    LogDirs = Disks([new LogDirView("/data/0", -1, -1, IsOffline: true)], [Disk(99)]),
                }
            )[2]
        );

    [Fact]
    public void Disk_health_of_an_unresponsive_broker_is_unknown() =>
        Assert.Equal(
            "DiskHealthy Unknown LogDirsUnknown: brokers did not report their log directories: orders-brokers-3",
            Check(
                HealthyView with
                {
                    LogDirs = HealthyView.LogDirs.Add(
                        3,
                        new Observed<ImmutableArray<LogDirView>>.Unknown("no answer within 5 s")
                    ),
                }
            )[2]
        );

    [Fact]
    public void Unreachable_Kafka_is_unknown_rather_than_unhealthy() =>
        Assert.All(Check(null), result =>
            Assert.Contains(" Unknown KafkaUnreachable: ", result, StringComparison.Ordinal)
        );

    [Fact]
    public void Checks_are_unknown_while_no_broker_is_ready() =>
        Assert.All(Check(null, World.Cluster(), "orders-brokers-0", "orders-brokers-1", "orders-brokers-2"), result =>
            Assert.Contains(" Unknown NoBrokerReady: ", result, StringComparison.Ordinal)
        );

    [Fact]
    public void Quorum_that_never_formed_is_not_reported_as_lost() =>
        Assert.Equal(
            "QuorumHealthy Unknown NoBrokerReady: no broker is ready",
            Check(
                null,
                World.InZooKeeper(),
                "orders-zookeeper-0",
                "orders-zookeeper-2",
                "orders-brokers-0",
                "orders-brokers-1",
                "orders-brokers-2"
            )[1]
        );

    [Theory]
    [InlineData(
        40,
        false,
        "True CertificatesValid: the next certificate to expire is orders-brokers-0 at 2026-04-10T12:00:00Z"
    )]
    [InlineData(
        4,
        true,
        "False CertificateExpires: certificate orders-brokers-0 expires at 2026-03-05T12:00:00Z and was not renewed"
    )]
    [InlineData(0, true, "False CertificateExpired: certificate orders-brokers-0 expired at 2026-03-01T12:00:00Z")]
    public void Certificates_are_healthy_while_they_are_renewed_in_time(
        int days,
        bool isRenewalOverdue,
        string expected
    ) =>
        Assert.Equal(
            $"CertificatesHealthy {expected}",
            Check(
                HealthyView,
                TlsCluster(),
                new CertificateHealth(
                    [
                        new CertificateExpiry("orders-brokers-0", Now.AddDays(days), isRenewalOverdue),
                        new CertificateExpiry("cluster-ca", Now.AddDays(900), false),
                    ],
                    []
                )
            )[3]
        );

    [Theory]
    [InlineData(900, "CertificateProblem: Secret example-ca is not there  [CERT-010]")]
    [InlineData(
        -1,
        "CertificateExpired: certificate clients-ca expired at 2026-02-28T12:00:00Z; "
            + "Secret example-ca is not there  [CERT-010]"
    )]
    public void Certificates_that_need_manual_action_are_unhealthy(int days, string expected) =>
        Assert.Equal(
            $"CertificatesHealthy False {expected}",
            Check(
                HealthyView,
                TlsCluster(),
                new CertificateHealth(
                    [new CertificateExpiry("clients-ca", Now.AddDays(days), days < 0)],
                    [new CertificateProblem("CERT-010", "Secret example-ca is not there")]
                )
            )[3]
        );

    [Fact]
    public void Certificate_health_is_unknown_before_the_first_read() =>
        Assert.Equal(
            "CertificatesHealthy Unknown CertificatesUnread: the certificates have not been read yet",
            Check(HealthyView, TlsCluster(), (CertificateHealth?)null)[3]
        );

    [Fact]
    public void Condition_keeps_its_transition_time_until_its_status_changes()
    {
        var first = Conditions
            .Next([], [CheckResult.Unhealthy("DiskHealthy", "DiskNearlyFull", "81 %")], ClusterChecks.Types, 1, Now)
            .ToList();
        var second = Conditions
            .Next(
                first,
                [CheckResult.Unhealthy("DiskHealthy", "LogDirOffline", "0")],
                ClusterChecks.Types,
                2,
                Now.AddMinutes(1)
            )
            .ToList();
        var third = Conditions
            .Next(
                second,
                [CheckResult.Healthy("DiskHealthy", "DiskSpaceLeft", "")],
                ClusterChecks.Types,
                2,
                Now.AddMinutes(2)
            )
            .ToList();

        Assert.Equal(
            [Now, Now, Now.AddMinutes(2)],
            [
                first[0].LastTransitionTime!.Value,
                second[0].LastTransitionTime!.Value,
                third[0].LastTransitionTime!.Value,
            ]
        );
        Assert.Equal(("LogDirOffline", 2L), (second[0].Reason, second[0].ObservedGeneration));
        Assert.Equal(
            third,
            Conditions.Next(
                [
                    new Condition
                    {
                        Type = "Ready",
                        Status = "True",
                        Reason = "",
                        Message = "",
                    },
                    .. third,
                ],
                (ImmutableArray<CheckResult>?)null,
                ClusterChecks.Types,
                3,
                Now.AddMinutes(3)
            )
        );
    }

    [Fact]
    public void Only_a_new_status_or_a_new_failure_reason_is_a_transition()
    {
        ImmutableArray<CheckResult> results =
        [
            CheckResult.Unhealthy("DiskHealthy", "DiskNearlyFull", "81 %"),
            CheckResult.Unknown("QuorumHealthy", "QuorumSilent", ""),
            CheckResult.Healthy("PartitionsHealthy", "AllInSync", ""),
        ];
        IReadOnlyList<Condition> before = [.. Conditions.Next([], results, ClusterChecks.Types, 1, Now)];

        Assert.Equal(["DiskHealthy"], CheckTransitions.Between([], results).Select(transition => transition.Type));
        Assert.Empty(
            CheckTransitions.Between(before, [CheckResult.Unhealthy("DiskHealthy", "DiskNearlyFull", "82 %")])
        );
        Assert.Equal(
            ["LogDirOffline"],
            CheckTransitions
                .Between(before, [CheckResult.Unhealthy("DiskHealthy", "LogDirOffline", "0")])
                .Select(transition => transition.Reason)
        );
        Assert.Equal(
            ["QuorumHealthy"],
            CheckTransitions
                .Between(before, [results[0], CheckResult.Healthy("QuorumHealthy", "VotersFollow", "")])
                .Select(transition => transition.Type)
        );
    }

    private static DesiredResource TlsCluster() =>
        World.Cluster(spec: """ "listeners":[{"name":"tls","port":9093,"tls":true}] """);

    private static string[] Check(KafkaHealthView? view) => Check(view, World.Cluster());

    private static string[] Check(KafkaHealthView? view, DesiredResource desired, params string[] unready) =>
        Check(view, desired, null, unready);

    private static string[] Check(
        KafkaHealthView? view,
        DesiredResource desired,
        CertificateHealth? certificates,
        params string[] unready
    )
    {
        var observed = new World()
            .Has(desired)
            .HasNodesOf(desired)
            .Edit(key => unready.Contains(key.Name), json => json["status"]!["conditions"]![0]!["status"] = "False")
            .Observed;
        var cluster = (KafkaCluster)desired.Value;
        return
        [
            .. ClusterChecks
                .Evaluate(cluster, ClusterNodes.Of(cluster, observed), view, certificates, new HealthThresholds(), Now)
                .Select(result => $"{result.Type} {result.Status} {result.Reason}: {result.Message}"),
        ];
    }

    private static PartitionHealth Partition(string topic, int id, params int[] inSync) =>
        new(topic, new PartitionView(id, inSync[0], [0, 1, 2], [.. inSync]), null);

    private static QuorumView Quorum(params double?[] lagSeconds) =>
        new(
            1000,
            [
                .. lagSeconds.Select(
                    (seconds, index) =>
                        new VoterView(
                            1000 + index,
                            seconds > 0 ? 5 : 0,
                            seconds is { } value ? TimeSpan.FromSeconds(value) : null
                        )
                ),
            ]
        );

    private static LogDirView Disk(int percent) =>
        new($"/data/{percent}", 100 * Gib, (100 - percent) * Gib, IsOffline: false);

    private static ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>> Disks(
        params ImmutableArray<LogDirView>[] brokers
    ) =>
        brokers
            .Index()
            .ToImmutableSortedDictionary(
                broker => broker.Index,
                broker =>
                    (Observed<ImmutableArray<LogDirView>>)new Observed<ImmutableArray<LogDirView>>.Known(broker.Item)
            );
}
