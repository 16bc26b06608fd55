using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Workers;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class RollingRestartStepTests
{
    private readonly RollingRestartFixture _fixture = new();

    [Fact]
    public void Commit_repairs_a_cluster_whose_nodes_all_crash() =>
        _fixture.Platform.Run(async () =>
        {
            var failure = Assert.IsType<Outcome.Failed>(
                await _fixture.ApplyAsync(RollingRestartFixture.Cluster("broken"))
            );
            Assert.Contains(
                "waiting for orders-brokers-0 (CrashLoopBackOff)",
                failure.Message,
                StringComparison.Ordinal
            );

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good")));

            Assert.Equal(3, (await _fixture.Platform.Orders.DescribeClusterAsync(default)).Brokers.Length);
        });

    [Fact]
    public void Rolling_restart_stops_at_the_first_failed_node_and_a_revert_restarts_only_that_node() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(10);
            var before = await _fixture.GetPodUidsAsync();

            Assert.IsType<Outcome.Failed>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("broken")));

            var broken = Assert.Single((await _fixture.GetPodUidsAsync()).Except(before)).Key;
            Assert.Contains(
                $"restart {broken} because of a newer template (1 of 3); "
                    + $"waiting for {broken} (CrashLoopBackOff) to be ready",
                _fixture.StatusMessages
            );
            Assert.Equal(2, (await _fixture.Platform.Orders.DescribeClusterAsync(default)).Brokers.Length);

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good")));
            Assert.Equal(broken, Assert.Single((await _fixture.GetPodUidsAsync()).Except(before)).Key);
            Assert.Equal(0, _fixture.Platform.OrdersCluster.QuorumLosses);
        });

    [Fact]
    public void Status_reports_what_a_rolling_restart_waits_for_only_when_it_changes() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            _fixture.StatusMessages.Clear();

            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"));

            Assert.Contains(_fixture.StatusMessages, line =>
                line.EndsWith("; waiting for orders-brokers-1 to be ready", StringComparison.Ordinal)
            );
            Assert.Equal(_fixture.StatusMessages.Distinct(), _fixture.StatusMessages);
        });

    [Fact]
    public void Restart_message_names_the_setting_that_requires_it() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));

            await _fixture.ApplyAsync(
                RollingRestartFixture.Cluster(
                    "good",
                    config: """{"min.insync.replicas": 2, "queued.max.requests": 800}"""
                ),
                deltas: [new FieldDelta("spec.config[queued.max.requests]", null, JsonElement.Parse("800"))]
            );

            Assert.Contains(_fixture.StatusMessages, line =>
                line.Contains(
                    " because of spec.config[queued.max.requests] <default> → 800 (1 of 3)",
                    StringComparison.Ordinal
                )
            );
        });

    [Fact]
    public void Restart_message_gives_the_reason_for_each_node() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.Api.PatchAsync(
                new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-2"),
                new JsonObject
                {
                    ["metadata"] = new JsonObject
                    {
                        ["annotations"] = new JsonObject { [NodeAnnotations.RestartReason] = "a look at the heap" },
                    },
                },
                "kubectl-annotate",
                default
            );

            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"));

            Assert.Contains(_fixture.StatusMessages, line =>
                line.StartsWith("restart orders-brokers-1 because of a newer template (", StringComparison.Ordinal)
            );
            Assert.Contains(_fixture.StatusMessages, line =>
                line.StartsWith("restart orders-brokers-2 because of a look at the heap (", StringComparison.Ordinal)
            );
        });

    [Fact]
    public void Pause_blocks_restarts_without_timing_out() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            var before = await _fixture.GetPodUidsAsync();
            await _fixture.PauseAsync("true");

            var change = _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"));
            await _fixture.Platform.WaitAsync(180);
            Assert.False(change.IsCompleted);
            Assert.Equal(before, await _fixture.GetPodUidsAsync());

            await _fixture.PauseAsync("over");
            Assert.IsType<Outcome.Applied>(await change);
            Assert.Empty((await _fixture.GetPodUidsAsync()).Intersect(before));
        });

    [Fact]
    public void Pause_that_is_set_during_the_health_check_stops_the_restart() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(30);
            var before = await _fixture.GetPodUidsAsync();

            var change = _fixture.ApplyAsync(
                RollingRestartFixture.Cluster("better"),
                kafka: new PausingKafka(_fixture)
            );
            await _fixture.Platform.WaitAsync(30);
            Assert.Equal(before, await _fixture.GetPodUidsAsync());

            await _fixture.PauseAsync("false");
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Held_node_is_not_restarted_while_the_others_are() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            var before = await _fixture.GetPodUidsAsync();
            await _fixture.AnnotateAsync(MetadataKeys.Hold, "orders-brokers-1");

            var change = _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"));
            await _fixture.Platform.WaitAsync(300);
            Assert.False(change.IsCompleted);
            Assert.Equal("orders-brokers-1", Assert.Single((await _fixture.GetPodUidsAsync()).Intersect(before)).Key);
            Assert.Contains(_fixture.StatusMessages, line =>
                line.EndsWith(
                    "waiting for annotation gitopskafka.io/hold to be removed: orders-brokers-1 must restart",
                    StringComparison.Ordinal
                )
            );

            await _fixture.AnnotateAsync(MetadataKeys.Hold, "");
            Assert.IsType<Outcome.Applied>(await change);
            Assert.Empty((await _fixture.GetPodUidsAsync()).Intersect(before));
        });

    [Fact]
    public void Rolling_restart_waits_for_its_maintenance_window_without_timing_out() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            var before = await _fixture.GetPodUidsAsync();
            var opensAt = _fixture.Platform.Clock.GetUtcNow().AddMinutes(6);
            var updated = RollingRestartFixture.Cluster("better");
            var cluster = (KafkaCluster)updated.Value;
            var window = new RollingWindow { From = $"{opensAt:HH:mm}", To = $"{opensAt.AddHours(1):HH:mm}" };

            var change = _fixture.ApplyAsync(
                updated with
                {
                    Value = cluster with
                    {
                        Spec = cluster.Spec with { Rolling = cluster.Spec.Rolling with { Windows = [window] } },
                    },
                }
            );
            await _fixture.Platform.WaitAsync(240);
            Assert.False(change.IsCompleted);
            Assert.Equal(before, await _fixture.GetPodUidsAsync());

            Assert.IsType<Outcome.Applied>(await change);
            Assert.Empty((await _fixture.GetPodUidsAsync()).Intersect(before));
        });

    [Fact]
    public void Log_recovery_may_take_longer_than_the_progress_deadline() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            var recoveredAt = _fixture.Platform.Clock.GetUtcNow() + TimeSpan.FromMinutes(5);
            _fixture.Platform.Nodes.DelayLogRecovery(_ => _fixture.Platform.Clock.GetUtcNow() < recoveredAt);

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("better")));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Replica_may_exceed_the_progress_deadline_only_while_it_is_catching_up(bool isCatchingUp) =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.Orders.CreateTopicAsync(
                "orders.v1",
                1,
                3,
                new Dictionary<string, string>(),
                default
            );
            var kafka = new LaggingKafka(
                _fixture.Platform.Kafka,
                _fixture.Platform.Clock,
                _fixture.Platform.Clock.GetUtcNow() + TimeSpan.FromMinutes(5),
                isCatchingUp
            );

            var outcome = await _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"), kafka: kafka);

            Assert.Equal(isCatchingUp, outcome is Outcome.Applied);
            Assert.Contains(_fixture.StatusMessages, line =>
                line.Contains("; waiting for more replicas of orders.v1-0 to be in sync", StringComparison.Ordinal)
                && line.Contains("; 1 replica not in sync", StringComparison.Ordinal)
            );
        });

    [Fact]
    public void Status_reports_the_remaining_catch_up_time_at_most_5_seconds_late() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.Orders.CreateTopicAsync(
                "orders.v1",
                1,
                3,
                new Dictionary<string, string>(),
                default
            );
            var inSyncAt = _fixture.Platform.Clock.GetUtcNow() + TimeSpan.FromMinutes(5);
            var change = _fixture.ApplyAsync(
                RollingRestartFixture.Cluster("better"),
                kafka: new LaggingKafka(_fixture.Platform.Kafka, _fixture.Platform.Clock, inSyncAt, isCatchingUp: true)
            );

            var ages = new List<TimeSpan>();
            for (var second = 0; second < 240; second++)
            {
                await _fixture.Platform.WaitAsync(1);
                if (_fixture.StatusMessages.LastOrDefault()?.Split(", about ") is [_, var timeRemaining])
                    ages.Add(
                        TimeSpan.Parse(timeRemaining, CultureInfo.InvariantCulture)
                            - (inSyncAt - _fixture.Platform.Clock.GetUtcNow())
                    );
            }

            Assert.True(ages.Max() < TimeSpan.FromSeconds(5), $"{ages.Max()}");
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Audit_log_reports_catch_up_progress_at_least_every_5_seconds() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.Orders.CreateTopicAsync(
                "orders.v1",
                1,
                3,
                new Dictionary<string, string>(),
                default
            );
            var inSyncAt = _fixture.Platform.Clock.GetUtcNow() + TimeSpan.FromMinutes(5);
            var bus = new SimulatedBus(_fixture.Platform.Clock, new Random(1));

            Assert.IsType<Outcome.Applied>(
                await _fixture.ApplyAsync(
                    RollingRestartFixture.Cluster("better"),
                    kafka: new LaggingKafka(
                        _fixture.Platform.Kafka,
                        _fixture.Platform.Clock,
                        inSyncAt,
                        isCatchingUp: true
                    ),
                    publisher: bus
                )
            );

            // Check only the events after the first restart. Before that, nothing is copied while the broker is down.
            var reported = bus
                .Records.Where(record =>
                    record.Time < inSyncAt
                    && record.Event is PlatformEvent.ChangeProgressed { Done: 1, Copying: not null }
                )
                .ToList();
            Assert.All(reported.Zip(reported.Skip(1)), pair =>
                Assert.InRange(pair.Second.Time - pair.First.Time, TimeSpan.Zero, TimeSpan.FromSeconds(5))
            );
            Assert.Contains(reported, record =>
                record.Event
                    is PlatformEvent.ChangeProgressed
                    {
                        Total: 3,
                        Copying: { BytesLeft: > 0, BytesPerSecond: > 0, SecondsLeft: > 0, Partitions: "orders.v1-0" }
                    }
            );
        });

    [Fact]
    public void Status_reports_the_replicas_that_must_catch_up_before_the_leader_election()
    {
        var slow = new RollingRestartFixture(catchUpTime: TimeSpan.FromSeconds(20));
        slow.Platform.Run(async () =>
        {
            await slow.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await slow.Platform.WaitAsync(30);
            await slow.Platform.Orders.CreateTopicAsync("orders.v1", 6, 3, new Dictionary<string, string>(), default);

            Assert.IsType<Outcome.Applied>(await slow.ApplyAsync(RollingRestartFixture.Cluster("better")));

            Assert.Contains(slow.StatusMessages, line =>
                line.Contains(
                    "; waiting for replicas to catch up before they lead again; 6 replicas not in sync",
                    StringComparison.Ordinal
                )
            );
        });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Preferred_leaders_are_elected_after_a_rolling_restart(bool isKilled) =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(10);
            await _fixture.Platform.Orders.CreateTopicAsync(
                "orders.v1",
                6,
                3,
                new Dictionary<string, string>(),
                default
            );

            if (isKilled)
                await _fixture.CrashAtRestartAsync(3, RollingRestartFixture.Cluster("better"));
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"));

            var topic = (await _fixture.Platform.Orders.DescribeTopicsAsync(null, default))["orders.v1"];
            Assert.All(topic.Partitions, partition => Assert.Equal(partition.Replicas[0], partition.Leader));
            Assert.Equal(0, _fixture.Platform.Kafka.UnavailableWrites);
        });

    [Fact]
    public void Restart_event_is_recorded_even_if_the_worker_crashes_after_deleting_the_pod() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            var api = new InterceptingKubernetesApi(_fixture.Platform.Api, null, write =>
            {
                if (write.StartsWith($"delete {ResourceType.Pods.Kind}", StringComparison.Ordinal))
                    throw new SimulatedCrashException(write);
            });

            await Assert.ThrowsAsync<SimulatedCrashException>(() =>
                _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"), api)
            );

            var events = await _fixture.Platform.Api.ListAsync(ResourceType.Events, "streaming", null, default);
            Assert.Contains(events.Items, reported =>
                reported.At("message")?.GetString() == "restart orders-brokers-1 because of a newer template (1 of 3)"
            );
        });

    [Fact]
    public void Each_crashing_node_is_counted_once_in_the_progress() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("broken"));
            _fixture.StatusMessages.Clear();

            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));

            Assert.All(Enumerable.Range(0, 3), id =>
                Assert.Contains(
                    $"restart orders-brokers-{id} because of a newer template ({id + 1} of 3)",
                    _fixture.StatusMessages
                )
            );
        });

    [Fact]
    public void Worker_checks_restart_safety_again_after_it_was_stalled() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(10);
            await _fixture.Platform.Orders.CreateTopicAsync(
                "orders.v1",
                1,
                3,
                new Dictionary<string, string>(),
                default
            );
            var isFirst = true;

            Assert.IsType<Outcome.Applied>(
                await _fixture.ApplyAsync(
                    RollingRestartFixture.Cluster("better"),
                    publisher: new SlowEventPublisher(async () =>
                    {
                        if (!isFirst)
                            return;
                        isFirst = false;
                        _fixture.Platform.Nodes.Restart(
                            new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-2")
                        );
                        await _fixture.Platform.WaitAsync(6);
                    })
                )
            );

            Assert.Equal(0, _fixture.Platform.Kafka.UnavailableWrites);
            Assert.Equal(0, _fixture.Platform.OrdersCluster.QuorumLosses);
        });

    /// <summary>Pauses the cluster during the first query of its health.</summary>
    private sealed class PausingKafka(RollingRestartFixture fixture) : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        private bool _hasPaused;

        public IKafkaAdmin For(ResourceKey cluster) => this;

        public override async Task<KafkaHealthView> DescribeHealthAsync(
            bool hasQuorum,
            CancellationToken cancellationToken
        )
        {
            if (!_hasPaused)
                await fixture.PauseAsync("true");
            _hasPaused = true;
            return await base.DescribeHealthAsync(hasQuorum, cancellationToken);
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(fixture.Platform.Orders);
    }
}
