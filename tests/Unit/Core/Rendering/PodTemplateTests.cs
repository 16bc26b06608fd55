using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rendering;
using k8s.Models;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class PodTemplateTests
{
    [Fact]
    public void Template_fields_are_added_to_the_generated_pod()
    {
        var plain = Template(null);
        var pod = Template(
            new PodTemplate
            {
                Labels = new Dictionary<string, string> { ["team"] = "payments" },
                NodeSelector = new Dictionary<string, string> { ["disk"] = "nvme" },
                Tolerations =
                [
                    new Toleration
                    {
                        Key = "kafka",
                        Operator = "Exists",
                        Effect = "NoSchedule",
                    },
                ],
                PriorityClassName = "high",
                ExtraEnv = [new EnvironmentVariable { Name = "TZ", Value = "UTC" }],
                Sidecars = [FreeFormObject.Parse("""{"name":"exporter","image":"example.com/exporter:1.0"}""")],
                ExtraVolumes = [FreeFormObject.Parse("""{"name":"plugins","emptyDir":{} }""")],
                ExtraVolumeMounts = [FreeFormObject.Parse("""{"name":"plugins","mountPath":"/opt/plugins"}""")],
            }
        );

        Assert.Equal([.. plain.Metadata.Labels, KeyValuePair.Create("team", "payments")], pod.Metadata.Labels);
        Assert.Equal(
            ("nvme", "high", "kafka"),
            (pod.Spec.NodeSelector["disk"], pod.Spec.PriorityClassName, Assert.Single(pod.Spec.Tolerations).Key)
        );
        Assert.Equal(["kafka", "exporter"], pod.Spec.Containers.Select(container => container.Name));
        Assert.Equal(
            [.. plain.Spec.Containers[0].Env.Select(variable => variable.Name), "TZ"],
            pod.Spec.Containers[0].Env.Select(variable => variable.Name)
        );
        Assert.Equal(
            [.. plain.Spec.Volumes.Select(volume => volume.Name), "plugins"],
            pod.Spec.Volumes.Select(volume => volume.Name)
        );
        Assert.Equal("/opt/plugins", pod.Spec.Containers[0].VolumeMounts[^1].MountPath);
    }

    [Fact]
    public void Custom_affinity_is_merged_with_the_default_anti_affinity()
    {
        var affinity = Template(
            new PodTemplate
            {
                Affinity = FreeFormObject.Parse(
                    """
                    {"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"arch","operator":"In","values":["arm64"]}]}]}},
                     "podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,"podAffinityTerm":{"topologyKey":"rack","labelSelector":{}}}]}}
                    """
                ),
            }
        ).Spec.Affinity;

        Assert.Equal(
            ["kubernetes.io/hostname", "rack"],
            affinity.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution.Select(term =>
                term.PodAffinityTerm.TopologyKey
            )
        );
        Assert.Equal(
            "arch",
            affinity
                .NodeAffinity
                .RequiredDuringSchedulingIgnoredDuringExecution
                .NodeSelectorTerms[0]
                .MatchExpressions[0]
                .Key
        );
    }

    /// <summary>The rules reject this template, but a live resource may be older than the rules.</summary>
    [Fact]
    public void Template_cannot_override_generated_fields()
    {
        var hostile = new PodTemplate
        {
            Labels = new Dictionary<string, string>
            {
                [MetadataKeys.Cluster] = "other",
                ["app.kubernetes.io/name"] = "other",
            },
            Annotations = new Dictionary<string, string>
            {
                ["gitopskafka.io/rack"] = "other",
                ["gitopskafka.io/config-hash"] = "other",
            },
            ExtraEnv =
            [
                new EnvironmentVariable { Name = "CLUSTER_ID", Value = "other" },
                new EnvironmentVariable { Name = "KAFKA_OPTS", Value = "other" },
            ],
            Sidecars =
            [
                FreeFormObject.Parse("""{"name":"kafka","image":"other"}"""),
                FreeFormObject.Parse("""{"image":"other"}"""),
            ],
            ExtraVolumes =
            [
                FreeFormObject.Parse("""{"name":"config"}"""),
                FreeFormObject.Parse("""{"name":"data-0"}"""),
            ],
            ExtraVolumeMounts =
            [
                FreeFormObject.Parse("""{"name":"config","mountPath":"/etc"}"""),
                FreeFormObject.Parse("""{"name":"config","mountPath":"/tmp/x"}"""),
            ],
            Affinity = FreeFormObject.Parse("""{"podAntiAffinity":"none"}"""),
        };

        Assert.Equal(Json(null), Json(hostile));
    }

    /// <summary>The list of reserved names must stay in sync with the renderer.</summary>
    [Fact]
    public void Every_generated_name_in_a_pod_is_reserved()
    {
        var pod = Clusters
            .StatefulSet(
                Clusters.External() with
                {
                    Spec = Clusters.External().Spec with { InternalTls = true },
                },
                "orders-brokers"
            )
            .Spec.Template;
        var container = Assert.Single(pod.Spec.Containers);

        Assert.Equal(ReservedPodNames.Container, container.Name);
        Assert.All(pod.Metadata.Labels.Keys, name => Assert.True(ReservedPodNames.IsLabel(name), name));
        Assert.All(pod.Metadata.Annotations.Keys, name => Assert.True(ReservedPodNames.IsAnnotation(name), name));
        Assert.All(container.Env, variable => Assert.True(ReservedPodNames.IsVariable(variable.Name), variable.Name));
        Assert.All(pod.Spec.Volumes, volume => Assert.True(ReservedPodNames.IsVolume(volume.Name), volume.Name));
        Assert.All(container.VolumeMounts, mount =>
            Assert.True(
                ReservedPodNames.IsPath(mount.MountPath) && ReservedPodNames.IsVolume(mount.Name),
                mount.MountPath
            )
        );
    }

    [Fact]
    public void NetworkPolicy_opens_the_ports_of_sidecars()
    {
        var cluster = WithTemplate(
            new PodTemplate
            {
                Sidecars =
                [
                    FreeFormObject.Parse(
                        """{"name":"exporter","image":"example.com/exporter:1.0","ports":[{"containerPort":9404}]}"""
                    ),
                ],
            }
        );

        var policy = Clusters
            .Render(cluster)
            .Single(rendered =>
                rendered.Key.Type == ResourceType.NetworkPolicies && rendered.Key.Name == "orders-brokers"
            );

        Assert.Contains("9404", policy.Json.GetRawText(), StringComparison.Ordinal);
    }

    private static V1PodTemplateSpec Template(PodTemplate? template) =>
        Clusters.StatefulSet(WithTemplate(template), "orders-brokers").Spec.Template;

    private static string Json(PodTemplate? template) =>
        Clusters
            .Render(WithTemplate(template))
            .Single(rendered => rendered.Key.Type == ResourceType.StatefulSets && rendered.Key.Name == "orders-brokers")
            .Json.GetRawText();

    private static KafkaCluster WithTemplate(PodTemplate? template)
    {
        var orders = Clusters.Orders();
        return orders with { Spec = orders.Spec with { Brokers = orders.Spec.Brokers with { Template = template } } };
    }
}
