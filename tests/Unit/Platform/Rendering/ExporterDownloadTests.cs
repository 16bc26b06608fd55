using System.Security.Cryptography;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Unit.Platform.Planning;

namespace GitOpsKafka.Tests.Unit.Platform.Rendering;

/// <summary>
/// Pods whose image lacks the JMX exporter download it. A stub replaces <c>wget</c>, so no test uses the network.
/// </summary>
public sealed class ExporterDownloadTests
{
    private const string Mirror = "https://maven.example.com/exporter.jar";

    private const string CachedJar = "/var/lib/kafka/data-0/facts/jmx-exporter.jar";

    private const string SuccessfulDownload = "printf exporter > \"$3\"";

    private static readonly string Checksum = Convert.ToHexStringLower(SHA256.HashData("exporter"u8));

    [Fact]
    public async Task Node_downloads_the_exporter_once_and_loads_it()
    {
        using var node = NodeWith(SuccessfulDownload);

        Assert.Equal(0, await node.RunAsync());
        Assert.Equal(0, await node.RunAsync());

        Assert.Contains($" -javaagent:{CachedJar}=9404:", node.ServerOptions, StringComparison.Ordinal);
        Assert.Equal([$"wget -q -O {CachedJar} {Mirror}"], Downloads(node));
    }

    [Fact]
    public async Task Damaged_copy_on_the_volume_is_replaced()
    {
        using var node = NodeWith(SuccessfulDownload);
        node.Write(CachedJar, "expo");

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal("exporter", node.Read(CachedJar));
        Assert.Contains("-javaagent:", node.ServerOptions, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("printf tampered > \"$3\"")]
    [InlineData("printf expo > \"$3\"; exit 1")]
    [InlineData("exit 127")]
    public async Task Node_starts_without_metrics_after_a_failed_download_or_a_wrong_checksum(string wget)
    {
        using var node = NodeWith(wget);

        Assert.Equal(0, await node.RunAsync());

        Assert.DoesNotContain("-javaagent:", node.ServerOptions, StringComparison.Ordinal);
        Assert.False(node.Exists(CachedJar));
    }

    [Fact]
    public async Task Jar_in_the_image_needs_no_download()
    {
        using var node = NodeWith(SuccessfulDownload);
        node.Write("/opt/kafka/libs/jmx_prometheus_javaagent-1.1.0.jar");

        Assert.Equal(0, await node.RunAsync());

        Assert.Contains("-javaagent:/opt/kafka/libs/", node.ServerOptions, StringComparison.Ordinal);
        Assert.Empty(Downloads(node));
    }

    [Fact]
    public async Task Default_source_is_verified_against_the_default_checksum()
    {
        using var node = NodeWith(SuccessfulDownload);
        node.Variables.Clear();

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal([$"wget -q -O {CachedJar} {ExporterDownload.DefaultUrl}"], Downloads(node));
        Assert.DoesNotContain("-javaagent:", node.ServerOptions, StringComparison.Ordinal);
    }

    [Fact]
    public void Removing_a_custom_jar_path_resumes_the_download()
    {
        var change = Live(Cluster(metrics: ""","jmxExporterJar":"/opt/jmx/agent.jar" """)).PlanOf(Cluster());

        Assert.Equal([true, true], Applied(change, ResourceType.ConfigMaps).Select(HasDownload));
    }

    [Fact]
    public void Custom_jar_path_turns_the_default_download_off()
    {
        var change = new World().PlanOf(Cluster(metrics: ""","jmxExporterJar":"/opt/jmx/agent.jar" """));

        Assert.Equal([false, false], Applied(change, ResourceType.ConfigMaps).Select(HasDownload));
    }

    [Fact]
    public void Connect_workers_get_the_download()
    {
        var connect = World.Desired(
            """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaConnect","metadata":{"name":"shop","namespace":"streaming"},
             "spec":{"bootstrapServers":"kafka.example.com:9092","metrics":{"jmxExporter":true} } }
            """
        );

        Assert.True(HasDownload(Assert.Single(Applied(new World().PlanOf(connect), ResourceType.ConfigMaps))));
    }

    /// <summary>
    /// Returns a broker of a new cluster that uses a mirror, with the script and variables that the planner gives it.
    /// </summary>
    private static StubContainer NodeWith(string wget)
    {
        var change = new World().PlanOf(
            Cluster(metrics: $$""","jmxExporterDownload":{"url":"{{Mirror}}","sha256":"{{Checksum}}"}""")
        );
        var files = Applied(change, ResourceType.ConfigMaps)
            .Last()
            .At("data")!
            .Value.Deserialize<Dictionary<string, string>>()!;
        var container = Applied(change, ResourceType.StatefulSets)
            .Last()
            .At("spec", "template", "spec", "containers")!
            .Value[0];
        var node = new StubContainer("orders-brokers-0", files);
        foreach (var variable in container.GetProperty("env").EnumerateArray())
        {
            var name = variable.GetProperty("name").GetString()!;
            if (name.StartsWith("METRICS_JAR_", StringComparison.Ordinal))
                node.Variables[name] = variable.GetProperty("value").GetString()!;
        }

        node.WriteProgram("wget", wget);
        return node;
    }

    private static DesiredResource Cluster(string metrics = "") =>
        World.Desired(
            $$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster","metadata":{"name":"orders","namespace":"streaming"},
             "spec":{"version":"4.2.1","controllers":{"replicas":3},"brokers":{"replicas":3},"metrics":{"jmxExporter":true {{metrics}} } } }
            """
        );

    private static World Live(DesiredResource cluster) => new World().Has(cluster).HasNodesOf(cluster);

    private static IEnumerable<KubeObject> Applied(Change change, ResourceType type) =>
        change
            .Effects.OfType<Effect.ApplyObject>()
            .Select(effect => effect.Desired)
            .Where(applied => applied.Key.Type == type);

    private static string Script(KubeObject configMap) => configMap.At("data", "start.sh")!.Value.GetString()!;

    private static bool HasDownload(KubeObject configMap) =>
        Script(configMap).Contains("wget", StringComparison.Ordinal);

    private static IEnumerable<string> Downloads(StubContainer node) =>
        node.Calls.Where(call => call.StartsWith("wget", StringComparison.Ordinal));
}
