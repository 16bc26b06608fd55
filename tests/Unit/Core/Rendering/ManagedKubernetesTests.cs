using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Checks the generated objects against the rules of AKS Automatic and of OpenShift's router.</summary>
public sealed class ManagedKubernetesTests
{
    /// <summary>The golden files are the renderings of every kind that has Services.</summary>
    [Fact]
    public void No_two_Services_have_the_same_selector_and_a_common_port()
    {
        var root = Path.GetDirectoryName(GoldenFiles.Folder())!;
        var routes =
            from file in Directory.GetFiles(root, "Service.*.json", SearchOption.AllDirectories)
            let spec = JsonNode.Parse(File.ReadAllText(file))!["spec"]!
            let labels = spec["selector"]!.AsObject().Select(label => $"{label.Key}={label.Value}")
            let selector = string.Join(',', labels.Order(StringComparer.Ordinal))
            from port in spec["ports"]!.AsArray()
            select $"{Path.GetDirectoryName(file)} {selector} {port["port"]}";

        Assert.NotEmpty(routes);
        Assert.Distinct(routes, StringComparer.Ordinal);
    }

    [Fact]
    public void Passthrough_Ingress_for_OpenShift_has_no_TLS_entry_and_no_path()
    {
        var cluster = Clusters.Orders();
        var listener = new Listener
        {
            Name = "web",
            Port = 9094,
            Type = ListenerType.Ingress,
            External = new ExternalAccess
            {
                BootstrapHost = "kafka.example.com",
                BrokerHost = "broker-{id}.example.com",
                Annotations = new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    ["route.openshift.io/termination"] = "passthrough",
                },
            },
        };

        var ingresses = Clusters
            .Render(cluster with { Spec = cluster.Spec with { Listeners = [listener] } })
            .Where(rendered => rendered.Key.Type == ResourceType.Ingresses)
            .ToList();

        Assert.Equal(4, ingresses.Count);
        Assert.All(ingresses, ingress =>
        {
            var path = ingress.ToNode()["spec"]!["rules"]![0]!["http"]!["paths"]![0]!;
            Assert.Null(ingress.At("spec", "tls"));
            Assert.Equal((null, "ImplementationSpecific"), ((string?)path["path"], (string?)path["pathType"]));
        });
    }
}
