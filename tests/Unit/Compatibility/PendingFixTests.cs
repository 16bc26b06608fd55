using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>The recorded clusters with an intermediate CA and with tiered storage need a restart.</summary>
public sealed class PendingFixTests
{
    [Fact]
    [Trait("Category", "Soak")]
    public async Task Status_has_the_command_until_each_affected_node_has_restarted_once()
    {
        var release = new Release("71dfeb77");
        await using var platform = new ReleasePlatform(age: TimeSpan.FromMinutes(10));
        platform.Restore(release.ReadObjects());
        await platform.RestoreSchemasAsync();
        platform.Git.Commit("Add the platform", release.ReadManifests());
        var pods = PodsOf(platform);
        var keystore = ReadSecret(platform, "shared-brokers-certs", "shared-brokers-0.pem");
        await platform.StartAsync(release.HasInstallation);

        await WaitForCommandsAsync(platform, "shared-controllers-0 shared-brokers-0", "tiered-brokers-0");
        Assert.Equal(pods, PodsOf(platform));
        await RestartAsync(platform, "shared-controllers-0");
        await RestartAsync(platform, "tiered-brokers-0");
        await RestartAsync(platform, "shared-brokers-0");
        await WaitForCommandsAsync(platform);

        Assert.Equal(3, pods.Except(PodsOf(platform)).Count());
        Assert.Equal(keystore, ReadSecret(platform, "shared-brokers-certs", "shared-brokers-0.pem"));
        foreach (var secret in (string[])["shared-brokers-certs", "shared-controllers-certs"])
        {
            var trusted = Certificate.ReadAll(ReadSecret(platform, secret, "cluster-ca.crt"));
            Assert.Equal("CN=company-cluster-issuer", Assert.Single(trusted).Subject);
        }

        Assert.Contains(
            "\nrlmm.config.remote.log.metadata.initialization.retry.max.timeout.ms=7200000\n",
            Find(platform, ResourceType.ConfigMaps, "tiered-brokers-config").At("data")?.Text("server.properties"),
            StringComparison.Ordinal
        );
        await platform.Publisher.FlushAsync(platform.Deadline);
        var log = await AuditCli.RunAsync("list", "--bootstrap-servers", platform.Bus.BootstrapServers);
        Assert.DoesNotMatch(@"drift\.detected +KafkaCluster/streaming/(shared|tiered)", log);
    }

    [Fact]
    public void Condition_stays_until_the_worker_has_read_the_certificates()
    {
        var (cluster, observed) = ReadRecorded("shared", live => live);
        var condition = new Condition
        {
            Type = "ConfigurationHealthy",
            Status = "False",
            Reason = "RestartRequired",
            Message = "the command",
        };
        cluster = cluster with { Status = cluster.Status! with { Conditions = [condition] } };
        var nodes = ClusterNodes.Of(cluster, observed);

        Assert.Equal("the command", ConfigurationCheck.Evaluate(cluster, nodes, null, observed)?.Message);
        Assert.Null(ConfigurationCheck.Evaluate(cluster, nodes, new([], []), observed));
    }

    [Fact]
    public void Revert_of_a_rejected_setting_keeps_the_list_of_pods()
    {
        const string Setting = "log.cleaner.threads";
        var (cluster, observed) = ReadRecorded("tiered", live =>
        {
            var json = live.ToNode();
            RunningPods.ListIn(json, ["old-pod"]);
            return KubeObject.Of(live.Key.Type, json);
        });
        var settings = ImmutableSortedDictionary<string, BrokerSetting>.Empty.Add(Setting, new(null, "2", null));
        var brokers = new[] { settings }.ToImmutableSortedDictionary(_ => 0, broker => broker);
        observed = observed.WithView(cluster.Key, new ClusterSettingsView("", brokers));

        var reverted = Assert.Single(SettingFiles.Reverted(cluster, "uid", [Setting], observed));

        Assert.Equal("old-pod", reverted.Annotation(RunningPods.Annotation));
    }

    private static (KafkaCluster Cluster, ObservedState Observed) ReadRecorded(
        string name,
        Func<KubeObject, KubeObject> edit
    )
    {
        var objects = new Release("71dfeb77").ReadObjects().Select(edit).ToLookup(live => live.Key.Type);
        var observed = ObservedState.Unknown with
        {
            Objects = Release.Types.ToImmutableDictionary(
                type => type,
                type => objects[type].ToImmutableDictionary(live => live.Key)
            ),
        };
        var cluster = objects[ResourceKinds.Clusters].Single(live => live.Key.Name == name);
        return (ResourceJson.Read<KafkaCluster>(cluster.Json), observed);
    }

    /// <param name="pods">The pods in the command of each cluster that must have the condition.</param>
    private static Task WaitForCommandsAsync(ReleasePlatform platform, params string[] pods) =>
        platform.WaitAsync(() =>
        {
            var conditions = platform
                .Objects.Where(live => live.Key.Type == ResourceKinds.Clusters)
                .SelectMany(Conditions.Of)
                .ToList();
            var commands = conditions
                .Where(found => found is { Type: "ConfigurationHealthy", Status: "False", Reason: "RestartRequired" })
                .Select(found => found.Message.Split("run: ")[1])
                .ToList();
            var expected = pods.Select(names =>
                $"kubectl annotate pods --namespace streaming --overwrite {names} gitopskafka.io/restart-for=fix"
            );
            return Task.FromResult(commands.SequenceEqual(expected) ? "" : string.Join('\n', conditions));
        });

    private static async Task RestartAsync(ReleasePlatform platform, string pod)
    {
        var metadata = new JsonObject { ["annotations"] = new JsonObject { ["gitopskafka.io/restart-for"] = "fix" } };
        var patch = Find(platform, ResourceType.Pods, pod).ToApplyPatch("metadata", metadata);
        await platform.Kubernetes.ApplyAsync(patch, new ApplyOptions("kubectl-annotate"), platform.Deadline);
    }

    private static string[] PodsOf(ReleasePlatform platform) =>
        [.. platform.Objects.Where(live => live.Key.Type == ResourceType.Pods).Select(pod => pod.Uid)];

    private static string ReadSecret(ReleasePlatform platform, string name, string file) =>
        Encoding.UTF8.GetString(
            Find(platform, ResourceType.Secrets, name).At("data", file)!.Value.GetBytesFromBase64()
        );

    private static KubeObject Find(ReleasePlatform platform, ResourceType type, string name) =>
        platform.Kubernetes.Store.Find(new ObjectKey(type, "streaming", name))!.Object;
}
