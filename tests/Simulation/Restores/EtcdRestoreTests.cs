using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Simulation.Restores;

/// <summary>Restores etcd to the time before a change, while Git, Kafka and the processes keep their state.</summary>
[Trait("Category", "Soak")]
public sealed class EtcdRestoreTests
{
    private static readonly ImmutableSortedDictionary<string, string> NoConfig = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    private static readonly ClusterManifest Cluster = new("orders", Controllers: 3, Brokers: 4, "4.2.1", NoConfig);
    private static readonly TopicManifest Topic = new("payments", "orders", 6, 3, NoConfig);
    private static readonly PlatformManifests Initial = PlatformManifests
        .Empty.With(Cluster)
        .With(Topic)
        .With(Topic with { Name = "refunds" });

    private static readonly Dictionary<string, PlatformManifests> Changes = new(StringComparer.Ordinal)
    {
        ["add partitions"] = Initial.With(Topic with { Partitions = 9 }),
        ["add a topic"] = Initial.With(Topic with { Name = "invoices" }),
        ["remove a topic"] = Initial with { Topics = Initial.Topics.Remove("refunds") },
        ["scale out"] = Initial.With(Cluster with { Brokers = 5 }),
        ["scale in"] = Initial.With(Cluster with { Brokers = 3 }),
        ["add controllers"] = Initial.With(Cluster with { Controllers = 5 }),
        ["expand volumes"] = Initial.With(Cluster with { VolumeSizeGi = 20 }),
        ["upgrade"] = Initial.With(Cluster with { Version = "4.3.1" }),
    };

    private static readonly TimeSpan RequeueAfter = TimeSpan.FromMinutes(5);

    /// <summary>Every change is complete after this time.</summary>
    private static readonly TimeSpan ChangeTime = TimeSpan.FromMinutes(10);

    public static TheoryData<string> ChangeNames => [.. Changes.Keys];

    [Theory]
    [MemberData(nameof(ChangeNames))]
    public void Reverted_change_is_applied_again_without_a_restart(string change)
    {
        var environment = new SimulationEnvironment(new Random(1));
        var platform = new FaultFreePlatform(environment, new Random(2));
        var clock = environment.Clock;
        environment.Repository.Push(new Push("first", Initial.ToFiles(), 1));

        var recovery = new SimulationLoop(clock, SimulationLimits.Strict).Run(() =>
            platform.RunAsync(async () =>
            {
                await platform.WaitForConvergenceAsync();
                var snapshot = new EtcdSnapshot(environment.Kubernetes);
                environment.Repository.Push(new Push(change, Changes[change].ToFiles(), 2));
                platform.TriggerReconcile();
                await platform.WaitForConvergenceAsync();

                snapshot.Restore();
                environment.Invariants.ResetRestarts();

                var restoredAt = clock.Elapsed;
                await platform.WaitForConvergenceAsync();
                return clock.Elapsed - restoredAt;
            })
        );

        Assert.Empty(environment.Recorder.Violations);
        Assert.InRange(recovery, TimeSpan.Zero, RequeueAfter + ChangeTime);
    }
}
