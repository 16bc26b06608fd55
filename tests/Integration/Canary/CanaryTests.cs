using System.Buffers.Binary;
using System.Diagnostics;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Tests.Integration.Certificates;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Canary;

/// <summary>Tests the canary on real brokers that freeze, stop and lose records.</summary>
public sealed class CanaryTests(ITestOutputHelper output)
{
    private static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(3);

    /// <summary>For probes that must succeed on a busy machine.</summary>
    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(20);

    /// <summary>With Kafka's default, a frozen broker stays in the ISR for longer than a probe.</summary>
    private static readonly Dictionary<string, string> DefaultSession = new()
    {
        ["broker.session.timeout.ms"] = "9000",
    };

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Frozen_broker_is_blamed_and_a_controlled_shutdown_fails_no_probe(string version)
    {
        // A healthy broker is blamed if it stalls for half of the timeout. The frozen one must stay in the ISR.
        var timeout = TimeSpan.FromSeconds(8);
        var settings = new Dictionary<string, string> { ["broker.session.timeout.ms"] = "30000" };
        await using var brokers = await KafkaBrokers.StartAsync(3, default, Kafka(version), settings);
        using var admins = CreateAdmins(brokers.BootstrapServers);
        await using var patient = Start(brokers.BootstrapServers, 3, LongTimeout);
        patient.MaintainTopic(admins);
        await patient.WaitForSuccessesAsync(1, 2, 3);

        await using (var strict = Start(brokers.BootstrapServers, 3, timeout))
        {
            await strict.WaitForSuccessesAsync(1, 2, 3);
            brokers.Nodes[2].Freeze();
            var frozenAt = Now;
            await strict.WaitUntilAsync(
                () => strict.Failures.Count(failure => failure.SentAt > frozenAt) >= 6,
                "failures"
            );
            var failures = strict
                .Failures.Where(failure => failure.SentAt > frozenAt)
                .OrderBy(failure => failure.SentAt)
                .Take(6)
                .ToList();
            brokers.Nodes[2].Thaw();

            output.WriteLine($"{failures.Count} failures, each reported within {strict.LongestProbe}");
            Assert.All(failures, failure => Assert.Equal(3, failure.Broker));
            // No probe waited for an earlier probe before it started.
            Assert.InRange(failures.Max(failure => failure.SentAt) - frozenAt, TimeSpan.Zero, timeout);
            Assert.Equal(0, strict.LostRecords);
        }

        await patient.WaitForSuccessesAsync(1, 2, 3);
        var stoppedAt = Now;
        await brokers.Nodes[0].StopAsync(default);
        await patient.WaitForSuccessesAsync(2, 3);

        var slowest = patient.Results.Where(result => result.SentAt > stoppedAt).Max(result => result.EndToEndLatency);
        output.WriteLine($"The slowest probe during the shutdown took {slowest}");
        await AssertEveryProbeSucceededAsync(patient, stoppedAt);
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Records_that_a_crash_removes_from_the_disk_are_counted_as_lost(string version)
    {
        await using var broker = await KafkaBroker.StartNewAsync(default, Kafka(version));
        using var admins = CreateAdmins(broker.BootstrapServers);
        await using var canary = Start(broker.BootstrapServers, 1, ShortTimeout, TimeSpan.FromMilliseconds(100));
        canary.MaintainTopic(admins);
        await canary.WaitUntilAsync(() => canary.Successes(1, default).Count >= 12, "12 probes");

        await broker.KillAsync();
        var acknowledged = canary.Successes(1, default).Count;
        var removed = TruncateLog(broker, keptBatches: 4);
        await broker.StartAsync(default);
        // The audit follows the result of its probe.
        await canary.WaitUntilAsync(() => canary.LostRecords > 0, "the loss");
        await canary.WaitForSuccessesAsync(1);

        // The broker may have written a few records that it did not acknowledge.
        Assert.InRange(canary.LostRecords, acknowledged - 4, removed);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Killed_broker_is_blamed_and_leads_again_and_a_drain_fails_no_probe()
    {
        await using var brokers = await KafkaBrokers.StartAsync(3, default, Kafka("4.3.1"), DefaultSession);
        using var admins = CreateAdmins(brokers.BootstrapServers);
        await using (var strict = Start(brokers.BootstrapServers, 3, ShortTimeout))
        {
            strict.MaintainTopic(admins);
            await strict.WaitForSuccessesAsync(1, 2, 3);
            await brokers.Nodes[1].KillAsync();
            var killedAt = Now;
            await strict.WaitForSuccessesAsync(1, 3);
            var failures = strict.Failures.FindAll(failure => failure.SentAt > killedAt);
            Assert.Equal([2], failures.Select(failure => failure.Broker).Distinct());

            await brokers.Nodes[1].StartAsync(default);
            await strict.WaitForSuccessesAsync(1, 2, 3);
            Assert.Equal(0, strict.LostRecords);
        }

        await using var canary = Start(brokers.BootstrapServers, 3, LongTimeout);
        canary.Target = canary.Target with { Brokers = 1, IsScaling = true };
        canary.MaintainTopic(admins);
        await canary.WaitForSuccessesAsync(1, 2, 3);
        var drainedAt = Now;
        var admin = admins.For(RunningCanary.Orders);
        var placement = PlacementReader.Read(await admin.DescribePlacementAsync(default));
        var moves = Balancer.Plan(placement, new BalanceRequest([2, 3], []), BalanceTolerance.Default).Moves;
        var targets = moves.Select(move => new PartitionPlacement(
            new PartitionId(move.Topic, move.Partition),
            move.To
        ));
        Assert.Empty(await admin.ReassignAsync([.. targets], default));
        await Eventually.TrueAsync(
            async () =>
                (await admin.DescribePlacementAsync(default)).Partitions.All(partition => partition.Replicas is [1]),
            "the drain"
        );
        await canary.WaitForSuccessesAsync(1);

        canary.Target = canary.Target with { Brokers = 3, IsScaling = false };
        await canary.WaitForSuccessesAsync(1, 2, 3);
        await AssertEveryProbeSucceededAsync(canary, drainedAt);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Frozen_broker_delays_no_probe_of_a_partition_that_it_does_not_replicate()
    {
        await using var brokers = await KafkaBrokers.StartAsync(3, default, Kafka("4.3.1"), DefaultSession);
        using var admins = CreateAdmins(brokers.BootstrapServers);
        await admins.For(RunningCanary.Orders).CreateTopicAsync(CanaryTopic.Name, 3, 1, CanaryTopic.Config(1), default);
        await using var canary = Start(brokers.BootstrapServers, 3, ShortTimeout);
        await canary.WaitForSuccessesAsync(1, 2, 3);

        brokers.Nodes[0].Freeze();
        var frozenAt = Now;
        await canary.WaitUntilAsync(() => canary.Failures.Count >= 20, "20 failures");

        Assert.All(canary.Failures, failure => Assert.Equal(1, failure.Broker));
        foreach (var successes in new[] { canary.Successes(2, frozenAt), canary.Successes(3, frozenAt) })
        {
            output.WriteLine($"{successes.Count} probes, at most {successes.Max(result => result.EndToEndLatency)}");
            Assert.InRange(successes.Count, 20, int.MaxValue);
        }
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Controlled_shutdown_with_ZooKeeper_fails_no_probe()
    {
        Kafka(ZooKeeperBrokers.Version);
        await using var brokers = await ZooKeeperBrokers.StartAsync(2);
        using var admins = CreateAdmins(brokers.BootstrapServers);
        await using var canary = Start(brokers.BootstrapServers, 2, LongTimeout);
        canary.MaintainTopic(admins);
        await canary.WaitForSuccessesAsync(1, 2);

        var stoppedAt = Now;
        Assert.True(await brokers.StopBrokerAsync(1));
        await canary.WaitForSuccessesAsync(2);

        await AssertEveryProbeSucceededAsync(canary, stoppedAt);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Probes_pass_mutual_TLS_and_the_authorizer_with_each_new_certificate()
    {
        await using var environment = await SecuredBrokerEnvironment.StartAsync(Kafka("4.3.1"));
        using var admins = environment.CreateAdmins(TimeProvider.System);
        var endpoint = new KafkaEndpoint(
            environment.Replication.Address,
            await environment.GetOperatorCredentialsAsync()
        );
        await using var canary = new RunningCanary(endpoint, Target(1), ShortTimeout);
        canary.MaintainTopic(admins);
        await canary.WaitForSuccessesAsync(environment.BrokerId);

        // The internal listener does not trust the clients CA, so the failures show that the certificate was replaced.
        canary.Endpoint = endpoint with { Credentials = await environment.IssueClientCredentialsAsync("billing") };
        await canary.WaitUntilAsync(() => canary.Failures.Count > 0, "a failure");
        await environment.RenewOperatorCertificateAsync();
        canary.Endpoint = endpoint with { Credentials = await environment.GetOperatorCredentialsAsync() };

        await canary.WaitForSuccessesAsync(environment.BrokerId);
        Assert.Equal(0, canary.LostRecords);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Fifty_canaries_on_one_topic_see_no_loss_when_it_is_recreated()
    {
        await using var broker = await KafkaBroker.StartNewAsync(default, Kafka("4.3.1"));
        using var admins = CreateAdmins(broker.BootstrapServers);
        var canaries = new List<RunningCanary> { Start(broker.BootstrapServers, 1, LongTimeout) };
        try
        {
            canaries[0].MaintainTopic(admins);
            await canaries[0].WaitForSuccessesAsync(1);
            WriteResourceUse();
            while (canaries.Count < 50)
                canaries.Add(Start(broker.BootstrapServers, 1, LongTimeout, TimeSpan.FromMilliseconds(333)));
            await canaries[^1].WaitUntilAsync(() => canaries[^1].Results.Count >= 30, "30 probes");
            WriteResourceUse();

            Assert.True(await admins.For(RunningCanary.Orders).DeleteTopicAsync(CanaryTopic.Name, default));
            await Task.WhenAll(canaries.Select(canary => canary.WaitForSuccessesAsync(1)));

            Assert.All(canaries, canary => Assert.Equal((0, 0), (canary.Failures.Count, canary.LostRecords)));
        }
        finally
        {
            foreach (var canary in canaries)
                await canary.DisposeAsync();
        }
    }

    private static async Task AssertEveryProbeSucceededAsync(RunningCanary canary, DateTimeOffset since)
    {
        await canary.WaitForProbesInProgressAsync();
        Assert.Empty(canary.Failures.FindAll(failure => failure.SentAt > since));
        Assert.Equal(0, canary.LostRecords);
    }

    /// <summary>Cuts off the log of partition 0, as a power failure does with writes that were not flushed.</summary>
    /// <returns>The number of removed batches.</returns>
    private static int TruncateLog(KafkaBroker broker, int keptBatches)
    {
        var segment = Path.Combine(broker.DataFolder, $"{CanaryTopic.Name}-0", $"{0:D20}.log");
        var bytes = File.ReadAllBytes(segment);
        var starts = new List<int>();
        // A batch starts with its offset and its remaining length.
        for (
            var start = 0;
            start < bytes.Length;
            start += 12 + BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(start + 8))
        )
            starts.Add(start);
        File.WriteAllBytes(segment, bytes[..starts[keptBatches]]);
        return starts.Count - keptBatches;
    }

    private void WriteResourceUse()
    {
        using var process = Process.GetCurrentProcess();
        output.WriteLine(
            $"{process.Threads.Count} threads, {GC.GetTotalMemory(forceFullCollection: true) >> 10} KiB of heap, "
                + $"{process.TotalProcessorTime.TotalSeconds} s of CPU"
        );
    }

    private static RunningCanary Start(string bootstrap, int brokers, TimeSpan timeout, TimeSpan? interval = null) =>
        new(new KafkaEndpoint(bootstrap), Target(brokers), timeout, interval);

    private static CanaryTarget Target(int brokers) =>
        new(brokers, MinInSyncReplicas: 2) { HasReadyBroker = true, AreNodesReady = true };

    private static KafkaAdmins CreateAdmins(string bootstrap) =>
        new(
            new SimulatedKubernetes(TimeProvider.System, new Random(1)),
            Options.Create(new KafkaAdminOptions { Bootstrap = { [RunningCanary.Orders.ToString()] = bootstrap } }),
            TimeProvider.System
        );

    /// <summary>Returns the distribution, or skips the test if it is not installed.</summary>
    private static KafkaDistribution Kafka(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        return TestDependencies.Current.Kafka(version);
    }
}
