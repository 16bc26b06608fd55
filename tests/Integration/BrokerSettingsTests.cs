using System.Diagnostics;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Worker.Clusters.Configuration;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the planning and writing of dynamic configuration against real brokers that never restart.</summary>
public sealed class BrokerSettingsTests
{
    private static readonly Dictionary<string, string> StaticSettings = new()
    {
        ["num.io.threads"] = "4",
        ["message.max.bytes"] = "2000000",
        ["log.retention.ms"] = "500000",
        // Override the harness's own values, which no KafkaCluster has, with Kafka's defaults.
        ["num.network.threads"] = "3",
        ["log.cleaner.dedupe.buffer.size"] = "134217728",
    };

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Running_brokers_get_the_configuration_from_Git(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var brokers = await KafkaBrokers.StartAsync(
            2,
            default,
            TestDependencies.Current.Kafka(version),
            StaticSettings
        );
        using var admin = new KafkaAdmin(brokers.BootstrapServers, TimeSpan.FromSeconds(15));
        var driver = new SettingsDriver(admin);

        // The static configuration already has the desired values, so there is nothing to do.
        Assert.Null(
            await driver.PlanAsync(
                Cluster(version, "num.io.threads: 4, message.max.bytes: 2000000, log.retention.ms: 500000")
            )
        );

        // Eight times as many threads take three steps, or more if one broker is faster than the other. Dynamic values
        // override the static ones.
        var cluster = Cluster(version, "num.io.threads: 32, message.max.bytes: 3000000, log.retention.ms: 500000");
        Assert.InRange(await driver.ApplyAsync(cluster), 3, 9);
        await WaitForSettingAsync(admin, "num.io.threads", new BrokerSetting(null, "32", "4"));
        await WaitForSettingAsync(admin, "message.max.bytes", new BrokerSetting(null, "3000000", "2000000"));

        // Make manual changes, both cluster-wide and for one broker.
        await admin.AlterBrokerConfigAsync(
            null,
            new Dictionary<string, string?>
            {
                ["message.max.bytes"] = "5000000",
                ["unclean.leader.election.enable"] = "true",
            },
            default
        );
        await admin.AlterBrokerConfigAsync(
            2,
            new Dictionary<string, string?> { ["log.cleaner.backoff.ms"] = "1" },
            default
        );
        await Eventually.TrueAsync(
            async () => (await driver.PlanAsync(cluster))?.Changes.Length == 3,
            "three overrides to be seen"
        );
        await driver.ApplyAsync(cluster);
        await WaitForSettingAsync(admin, "message.max.bytes", new BrokerSetting(null, "3000000", "2000000"));
        await WaitForSettingAsync(admin, "unclean.leader.election.enable", new BrokerSetting(null, "false", null));
        await WaitForSettingAsync(admin, "log.cleaner.backoff.ms", BrokerSetting.None);

        // Remove the settings from Git. The default overrides the static value, and a setting without a default needs a
        // restart.
        var withoutSettings = Cluster(version, "");
        await driver.ApplyAsync(withoutSettings);
        await WaitForSettingAsync(admin, "message.max.bytes", new BrokerSetting(null, "1048588", "2000000"));
        await WaitForSettingAsync(admin, "num.io.threads", new BrokerSetting(null, "8", "4"));
        Assert.Equal(
            [1, 2],
            (await driver.GetRequiredRestartsAsync(withoutSettings))
                .Where(broker => broker.Contains("log.retention.ms"))
                .Select(broker => broker.Key)
                .Order()
        );

        var rejection = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.AlterBrokerConfigAsync(null, new Dictionary<string, string?> { ["node.id"] = "9" }, default)
        );
        Assert.True(rejection.IsRejection);
        Assert.Contains("node.id", rejection.Message, StringComparison.Ordinal);
    }

    private static Task WaitForSettingAsync(KafkaAdmin admin, string name, BrokerSetting setting) =>
        Eventually.TrueAsync(
            async () =>
                (await admin.DescribeBrokerConfigsAsync(default)).Brokers is { Count: 2 } all
                && all.Values.All(settings => settings.GetValueOrDefault(name, BrokerSetting.None) == setting),
            $"{name} to be {setting}"
        );

    private static KafkaCluster Cluster(string version, string config)
    {
        var settings = config
            .Split(", ", StringSplitOptions.RemoveEmptyEntries)
            .Select(setting => setting.Split(": "))
            .ToDictionary(pair => pair[0], pair => new ConfigValue(pair[1]));
        return new KafkaCluster
        {
            Kind = KafkaCluster.KindName,
            Metadata = new ResourceMetadata { Name = "orders", Namespace = "streaming" },
            Spec = new KafkaClusterSpec
            {
                Version = version,
                Brokers = new NodeRole { Replicas = 2 },
                Config = settings,
            },
        };
    }

    /// <summary>
    /// Plans and writes the configuration as the worker does. The brokers were not created for a KafkaCluster, so this
    /// class substitutes the expected cluster id.
    /// </summary>
    private sealed class SettingsDriver(KafkaAdmin admin) : IKafkaAdminProvider
    {
        private static readonly TimeSpan ApplyTimeout = TimeSpan.FromMinutes(1);

        public IKafkaAdmin For(ResourceKey cluster) => admin;

        public async Task<ClusterEffect.Reconfigure?> PlanAsync(KafkaCluster cluster) =>
            SettingPlanning.Plan(cluster, "uid", await ObserveAsync(cluster));

        public async Task<ILookup<int, string>> GetRequiredRestartsAsync(KafkaCluster cluster) =>
            SettingPlanning.FindSettingsNeedingRestart(cluster, "uid", await ObserveAsync(cluster));

        /// <summary>Writes the configuration until the plan is empty.</summary>
        /// <returns>The number of distinct writes.</returns>
        public async Task<int> ApplyAsync(KafkaCluster cluster)
        {
            var (writes, lastDescription, started) = (0, "", Stopwatch.GetTimestamp());
            while (await PlanAsync(cluster) is { } effect)
            {
                Assert.True(Stopwatch.GetElapsedTime(started) < ApplyTimeout, effect.Describe());
                // Brokers apply a setting with a delay. Until then, the worker repeats the same write.
                if (effect.Describe() == lastDescription)
                    await Task.Delay(TimeSpan.FromMilliseconds(500));
                else
                    writes++;
                lastDescription = effect.Describe();
                await new SettingWriter(this).WriteAsync(cluster.Key, effect, default);
            }

            return writes;
        }

        private async Task<ObservedState> ObserveAsync(KafkaCluster cluster)
        {
            var view = await Eventually.GetAsync(DescribeAsync, "both brokers to respond");
            return ObservedState.Unknown.WithView(
                cluster.Key,
                view with
                {
                    ClusterId = ClusterRenderer.ClusterId(cluster, "uid")!,
                }
            );
        }

        /// <summary>Returns null while a starting broker is not yet registered or not yet responding.</summary>
        private async Task<ClusterSettingsView?> DescribeAsync()
        {
            try
            {
                return await admin.DescribeBrokerConfigsAsync(default) is { Brokers.Count: 2 } view ? view : null;
            }
            catch (ServerApiException exception) when (!exception.IsRejection)
            {
                return null;
            }
        }
    }
}
