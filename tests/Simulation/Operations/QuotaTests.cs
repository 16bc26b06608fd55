using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Tests.Simulation.Generated.Regressions;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class QuotaTests
{
    private const string Brokers = "brokers: {replicas: 3}";

    private static readonly QuotaEntity DefaultUser = new() { User = QuotaName.Default };
    private static readonly QuotaEntity Foreign = new() { ClientId = new QuotaName("manual") };
    private static readonly QuotaLimits Manual = new() { RequestPercentage = 5 };

    [Fact]
    public void Declared_quotas_are_restored_and_removed_and_others_are_left_alone() =>
        OperatedCluster.Run(
            $"{Brokers}, quotas: [{{user: <default>, producerByteRate: 1Mi}}, "
                + $"{{ip: 10.0.0.7, connectionCreationRate: 3}}]",
            async cluster =>
            {
                var pods = cluster.UidsOf(ResourceType.Pods);
                await cluster.Admin.SetQuotaAsync(DefaultUser, Manual, default);
                await cluster.Admin.SetQuotaAsync(Foreign, Manual, default);
                await cluster.WaitAsync(2);

                var quotas = await cluster.Admin.DescribeQuotasAsync(default);
                Assert.Equal(3, quotas.Count);
                Assert.Equal(new QuotaLimits { ProducerByteRate = 1 << 20 }, quotas[DefaultUser]);
                Assert.NotEmpty(cluster.Platform.Events.OfType<PlatformEvent.DriftDetected>());

                cluster.Platform.Kill("worker");
                await cluster.PushAsync(Brokers);
                await cluster.WaitUntilAsync(() => ManagedQuotas.Of(cluster.Live).IsEmpty);

                Assert.Equal(Foreign, Assert.Single(await cluster.Admin.DescribeQuotasAsync(default)).Key);
                Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
            }
        );

    [Theory]
    [SoakData(false)]
    [InlineData(true)]
    public void Suspension_keeps_a_manual_quota_and_reports_it(bool isSource) =>
        OperatedCluster.Run($"{Brokers}, quotas: [{{user: <default>, producerByteRate: 1Mi}}]", async cluster =>
        {
            await cluster.SuspendAsync(isSource, isSuspended: true);
            await cluster.Admin.SetQuotaAsync(DefaultUser, Manual, default);
            await cluster.WaitAsync(3);

            Assert.Equal(Manual, (await cluster.Admin.DescribeQuotasAsync(default))[DefaultUser]);
            Assert.Equal("Paused", cluster.Live.FindTrueCondition("Blocked")?.Reason);

            await cluster.SuspendAsync(isSource, isSuspended: false);
            await cluster.WaitAsync(3);

            Assert.NotEqual(Manual, (await cluster.Admin.DescribeQuotasAsync(default))[DefaultUser]);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Quota_that_Git_removes_after_a_loss_of_the_status_is_removed_if_it_has_the_declared_limits(
        bool isChanged
    ) => OperatedCluster.Run($"{Brokers}, quotas: [{{user: <default>, producerByteRate: 1Mi}}]", async cluster =>
        {
            // The suspension keeps the worker from adopting the quota again before the commit arrives.
            await cluster.SuspendAsync(isSource: true, isSuspended: true);
            await cluster.WaitAsync(1);
            await RemoveStatusAsync(cluster);
            if (isChanged)
                await cluster.Admin.SetQuotaAsync(DefaultUser, Manual, default);
            await cluster.PushAsync(Brokers);
            await cluster.WaitAsync(3);
            Assert.Empty(ManagedQuotas.Of(cluster.Live));

            await cluster.SuspendAsync(isSource: true, isSuspended: false);
            await cluster.WaitUntilAsync(() => !QuotaPlanning.AreDeclaredIn(cluster.Live));
            await cluster.WaitAsync(3);

            Assert.Equal(isChanged, cluster.Kafka.Quotas.All.ContainsKey(DefaultUser));
            var removal = new SetClientQuota(DefaultUser, QuotaLimits.None, Actual: null);
            var effects = cluster
                .Platform.Events.OfType<PlatformEvent.ChangeRequested>()
                .SelectMany(one => one.Effects);
            Assert.False(isChanged && effects.Any(effect => effect.Describes(removal)));
        });

    [Fact]
    public void Each_adoption_after_a_loss_of_the_status_is_another_change() =>
        OperatedCluster.Run($"{Brokers}, quotas: [{{user: <default>, producerByteRate: 1Mi}}]", async cluster =>
        {
            for (var loss = 0; loss < 2; loss++)
            {
                await cluster.WaitAsync(2);
                var earlier = ReadChangeIds();

                await RemoveStatusAsync(cluster);
                await cluster.WaitUntilAsync(() => !ManagedQuotas.Of(cluster.Live).IsEmpty);

                var later = ReadChangeIds()[earlier.Count..];
                Assert.NotEmpty(later);
                Assert.Empty(later.Intersect(earlier, StringComparer.Ordinal));
            }

            List<string> ReadChangeIds() =>
                [.. cluster.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Select(one => one.ChangeId)];
        });

    [Fact]
    public void Rejected_quota_stops_no_restart_and_is_retried() => OperatedCluster.Run(Brokers, async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);
            cluster.Kafka.Quotas.AreWritesDenied = true;

            await cluster.PushAsync(
                "brokers: {replicas: 3, logging: {format: json}}, quotas: [{user: <default>, producerByteRate: 1Mi}]"
            );
            await cluster.WaitUntilAsync(() =>
                cluster.UidsOf(ResourceType.Pods).Except(pods, StringComparer.Ordinal).Skip(2).Any()
            );
            Assert.Empty(cluster.Kafka.Quotas.All);

            cluster.Kafka.Quotas.AreWritesDenied = false;
            await cluster.AssertConvergesAsync();

            Assert.Equal(DefaultUser, Assert.Single(cluster.Kafka.Quotas.All).Key);
        });

    [Fact]
    public void Quotas_of_an_external_cluster_are_planned_and_audited()
    {
        const string Quotas = """[{"clientId": "etl", "requestPercentage": 25}]""";

        var steps = new WrittenHistory("external-manage")
            .Edit("ExternalKafkaCluster", cluster => cluster["spec"]!["quotas"] = JsonNode.Parse(Quotas))
            .Edit("ExternalKafkaCluster", cluster => cluster["spec"]!.AsObject().Remove("quotas"))
            .Run();

        Assert.All([steps[1], steps[2]], step =>
            Assert.Contains(step.Writes, write =>
                write.Target.EndsWith("/quota/client-id=etl", StringComparison.Ordinal)
            )
        );
    }

    private static async Task RemoveStatusAsync(OperatedCluster cluster)
    {
        foreach (var manager in (string[])[MetadataKeys.StatusManager, MetadataKeys.AcceptanceManager])
        {
            var empty = cluster.Live.ToApplyPatch("status", new JsonObject());
            await cluster.Kubernetes.ApplyStatusAsync(empty, new ApplyOptions(manager), default);
        }
    }
}
