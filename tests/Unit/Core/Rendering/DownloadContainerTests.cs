using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Unit.Core.Planning;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Tests the init container that downloads the JMX exporter for brokers.</summary>
public sealed class DownloadContainerTests
{
    [Fact]
    public void Exporter_is_optional_and_stays_on_the_first_volume()
    {
        var (pod, files) = Render(brokers: """ "storage":{"volumes":[{"id":0,"size":"1Gi"},{"id":1,"size":"1Gi"}]} """);

        var list = files.Text(DownloadContainer.File)!;
        var download = Assert.Single(JsonSerializer.Deserialize<Download[]>(list, ResourceJson.Options)!);
        Assert.Equal(
            (ExporterDownload.DefaultUrl, ExporterDownload.DefaultSha256, true),
            (download.Url, download.Sha256, download.IsOptional)
        );
        Assert.Equal("/var/lib/kafka/data-0/facts/jmx-exporter.jar", download.Cache);
        Assert.Equal(["config", "tmp", "data-0"], pod.InitContainers.Single().VolumeMounts.Select(mount => mount.Name));
        Assert.Equal(
            $"{download.Path} {Metrics.DefaultJar}",
            pod.Containers[0].Env.Single(variable => variable.Name == "METRICS_JAR").Value
        );
    }

    [Theory]
    [InlineData(""","jmxExporterJar":"/opt/jmx/agent.jar" """, false)]
    [InlineData(""","jmxExporterJar":"/opt/jmx/agent.jar","jmxExporterDownload":{} """, true)]
    public void Custom_jar_path_turns_the_default_download_off(string metrics, bool isDownloaded)
    {
        var (pod, files) = Render(metrics: metrics);

        Assert.Equal(isDownloaded, pod.InitContainers is not null);
        Assert.Equal(isDownloaded, files.Text(DownloadContainer.File) is not null);
    }

    [Fact]
    public void Container_gets_the_variables_of_the_template_and_only_the_mount_of_the_CA()
    {
        var (pod, _) = Render(
            brokers: """
            "template":{
              "extraEnv":[{"name":"HTTPS_PROXY","valueFrom":{"secretKeyRef":{"name":"proxy","key":"url"}}},
                          {"name":"SSL_CERT_FILE","value":"/etc/company/ca.crt"}],
              "extraVolumes":[{"name":"ca","configMap":{"name":"ca"}},{"name":"app","emptyDir":{}}],
              "extraVolumeMounts":[{"name":"ca","mountPath":"/etc/company"},{"name":"app","mountPath":"/app"}]}
            """
        );

        var container = pod.InitContainers.Single();
        Assert.Equal(
            [DownloadContainer.ImageVariable, "HTTPS_PROXY", "SSL_CERT_FILE"],
            container.Env.Select(variable => variable.Name)
        );
        Assert.Equal(["config", "tmp", "data", "ca"], container.VolumeMounts.Select(mount => mount.Name));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"requests":{"cpu":"100m"}}""")]
    [InlineData("""{"limits":{"cpu":"4","memory":"8Gi"},"requests":{"cpu":"4","memory":"8Gi"}}""")]
    public void Container_has_the_resources_of_Kafka(string resources)
    {
        var (pod, _) = Render(brokers: $""" "resources":{resources} """);

        Assert.Equal(resources, KubernetesJson.Serialize(pod.InitContainers.Single().Resources));
    }

    private static (V1PodSpec Pod, JsonElement Files) Render(string brokers = "\"jvm\":{}", string metrics = "")
    {
        var cluster = World.ClusterOf(
            $$"""
            "version":"4.2.1","controllers":{"replicas":3},"brokers":{"replicas":3,{{brokers}} },
            "metrics":{"jmxExporter":true {{metrics}} }
            """
        );
        var objects = new World()
            .PlanOf(cluster)
            .Effects.OfType<Effect.ApplyObject>()
            .Select(write => write.Desired)
            .ToList();
        var pod = objects.Last(child => child.Key.Type == ResourceType.StatefulSets).At("spec", "template", "spec");
        var files = objects.Last(child => child.Key.Type == ResourceType.ConfigMaps).At("data");
        return (KubernetesJson.Deserialize<V1PodSpec>($"{pod}"), files!.Value);
    }
}
