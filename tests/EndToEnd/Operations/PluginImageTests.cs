using System.Text.RegularExpressions;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class PluginImageTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Image = "gitopskafka.local/plugins:1";
    private const int Partitions = 6;
    private const int Records = 1000 * Partitions;

    private const string Plugins = $$"""
          pluginImages:
            - {name: tiered, image: "{{Image}}", path: /plugins/tiered}
            - {name: authorizer, image: "{{Image}}", path: /plugins/authorizer}
          tieredStorage: {className: gitopskafka.tests.FolderStorage, plugin: tiered, config: {folder: /remote} }
          authorization: {type: custom, className: gitopskafka.tests.AnnouncingAuthorizer}
        """;

    private const string Config =
        "config: {remote.log.manager.task.interval.ms: 500, log.initial.task.delay.ms: 500, "
        + "log.retention.check.interval.ms: 500, rlmm.config.remote.log.metadata.topic.num.partitions: 1, default.";

    private const string BrokerFields = $$"""
            logging: {format: json}
            template: {probes: {liveness: {timeoutSeconds: 9} }, {{SharedVolume.Mount}} }
            jvm:
        """;

    [SkippableFact]
    public Task Tiered_records_survive_a_scale_out_and_an_upgrade_and_are_backed_up() =>
        LocalDiskScenario.RunAsync(
            platform,
            output,
            "",
            async scenario =>
            {
                using var folder = new TempFolder("plugins");
                await LoadPluginsAsync(folder.CreateFolder("image"));
                await SharedVolume.CreateAsync(
                    platform.Cluster.Kubectl,
                    ExpressCluster.Namespace,
                    folder.CreateFolder("remote")
                );
                await scenario.PushAsync(manifests =>
                    LocalDiskScenario
                        .ReplaceForBrokers(manifests, "    jvm:", BrokerFields)
                        .Replace("  authorization: {type: simple}", Plugins)
                        .Replace("config: {default.", Config)
                        .Replace("heap: 256Mi", "heap: 256Mi, options: ['-Dannouncement=$(id)']")
                );
                await scenario.WaitUntilReadyAsync("the plugins");
                await AssertLogsAsync(scenario);

                var settings = new Dictionary<string, string>(TieredStorage.TopicSettings);
                await scenario.Admin.CreateTopicsAsync([
                    new TopicSpecification
                    {
                        Name = "letters",
                        NumPartitions = Partitions,
                        ReplicationFactor = 3,
                        Configs = settings,
                    },
                ]);
                await BulkRecords.WriteAsync(scenario.Express.Client, "letters", Partitions, Records);
                await scenario.MeasureAsync("the segments to leave the brokers", () => IsOffloadedAsync(scenario));

                await AssertPlanCountsLocalBytesAsync(scenario);
                await scenario.PushAsync(LocalDiskScenario.ScaleOut);
                await scenario.WaitUntilReadyAsync("the scale-out");
                scenario.Version = "4.3.1";
                await scenario.PushAsync(manifests => manifests);
                await scenario.Express.WaitForMetadataVersionAsync("4.3-IV0");
                await scenario.WaitUntilReadyAsync("the upgrade");

                var client = scenario.Express.Client;
                var read = await new Kcat(client, "letters").ReadAsync(Records);
                Assert.Equal(
                    Enumerable.Range(0, Records),
                    read.Select(record => int.Parse(record.Split(' ')[1])).Order()
                );
                Assert.Equal(Records, await BackUpAsync(client, folder));
            },
            version: "4.2.1"
        );

    private static async Task AssertLogsAsync(LocalDiskScenario scenario)
    {
        const string Announcement = "authorizer loaded with $(id)";
        var lines = (await scenario.KubectlAsync("logs", "express-brokers-0")).Split('\n');
        var entries = lines.Where(line => line.StartsWith('{')).Select(line => JsonElement.Parse(line)).ToList();

        Assert.Contains(Announcement, lines);
        Assert.Contains(Announcement, await scenario.KubectlAsync("logs", "express-controllers-0"));
        Assert.Contains(entries, entry => entry.Text("message")!.Contains("values: \n"));
        Assert.InRange(lines.Length - entries.Count, 0, 10);
    }

    private static async Task<bool> IsOffloadedAsync(LocalDiskScenario scenario)
    {
        const string Count = "ls /var/lib/kafka/data-0/logs/letters-*/*.log | wc -l";
        var counts = await Task.WhenAll(
            new[] { "express-brokers-0", "express-brokers-1", ExpressManifests.PoolBroker }.Select(pod =>
                scenario.Express.Pods.ExecAsync(pod, null, "sh", "-c", Count)
            )
        );
        return counts.All(count => int.Parse(count) <= 2 * Partitions);
    }

    private static async Task<int> BackUpAsync(ClientConfig client, TempFolder folder)
    {
        var properties = folder.File("client.properties");
        await File.WriteAllTextAsync(folder.File("ca.crt"), client.SslCaPem);
        await File.WriteAllTextAsync(folder.File("user.crt"), client.SslCertificatePem);
        await File.WriteAllTextAsync(folder.File("user.key"), client.SslKeyPem);
        await File.WriteAllLinesAsync(
            properties,
            [
                "security.protocol=SSL",
                $"ssl.ca.location={folder.File("ca.crt")}",
                $"ssl.certificate.location={folder.File("user.crt")}",
                $"ssl.key.location={folder.File("user.key")}",
            ]
        );
        string[] arguments =
        [
            "backup",
            "create",
            "--bootstrap-servers",
            client.BootstrapServers,
            "--kafka-config",
            properties,
            "--to",
            folder.CreateFolder("backup"),
            "--include-topic",
            "letters",
            "--verify",
            "-o",
            "json",
        ];
        var run = await ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), .. arguments], default);
        return JsonElement.Parse(run.EnsureSuccess().Output).GetProperty("records").GetInt32();
    }

    /// <summary>The new broker takes three of the six replicas in its rack. Each has 10 MB with its remote segments.</summary>
    private async Task AssertPlanCountsLocalBytesAsync(LocalDiskScenario scenario)
    {
        var plan = await platform.PlanAsync(
            "express.yaml",
            LocalDiskScenario.ScaleOut(scenario.Express.Manifest(scenario.Version, 3, 3))
        );
        var size = Regex.Match($"{plan}", @"move \d+ replicas[^""]*?\(([\d.]+) (B|KiB|MiB)\)");
        output.WriteLine(size.Value);
        Assert.True(
            size.Success && (size.Groups[2].Value != "MiB" || double.Parse(size.Groups[1].Value) < 15),
            $"{plan}"
        );
    }

    private async Task LoadPluginsAsync(string folder)
    {
        var kafka = TestDependencies.Current.Kafka("4.2.1");
        foreach (
            var (name, source) in new[]
            {
                ("tiered", "FolderStorage.java"),
                ("authorizer", "AnnouncingAuthorizer.java"),
            }
        )
        {
            var jar = Path.Combine(Directory.CreateDirectory(Path.Combine(folder, name)).FullName, "plugin.jar");
            await JavaPlugin.CompileAsync(kafka, source, jar, default);
        }

        await platform.Cluster.LoadPluginImageAsync(Image, folder, default);
    }
}
