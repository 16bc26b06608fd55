using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Hooks;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Webhook;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.Unit.Install;

public sealed partial class InstallManifestTests
{
    internal static readonly string Folder = Path.Combine(Checkout.Root, "manifests", "install");

    private static readonly Dictionary<string, Type> Sections = new(StringComparer.Ordinal)
    {
        ["Git"] = typeof(GitSourceOptions),
        ["Bus"] = typeof(BusOptions),
        ["EventCluster"] = typeof(EventClusterOptions),
        ["Hooks"] = typeof(HookOptions),
        ["LeaderElection"] = typeof(LeaderElectionOptions),
        ["Webhook"] = typeof(WebhookOptions),
    };

    public static TheoryData<string> Workloads => [.. Templates().Select(template => template.Name)];

    /// <summary>
    /// The namespace enforces this standard. Source:
    /// https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted.
    /// </summary>
    [Theory]
    [MemberData(nameof(Workloads))]
    public void Pods_meet_the_restricted_Pod_Security_Standard(string name)
    {
        var pod = Templates().Single(template => template.Name == name).Pod;
        var container = Assert.Single(pod.Containers);

        Assert.True(
            pod.SecurityContext is { RunAsNonRoot: true, RunAsUser: > 0, SeccompProfile.Type: "RuntimeDefault" }
        );
        Assert.True(
            container.SecurityContext
                is {
                    AllowPrivilegeEscalation: false,
                    ReadOnlyRootFilesystem: true,
                    Capabilities.Drop: ["ALL"],
                    Capabilities.Add: null
                }
        );
        Assert.All(pod.Volumes, volume =>
            Assert.True(volume.EmptyDir is not null || volume.Secret is not null, volume.Name)
        );
        Assert.True(container is { LivenessProbe: not null, ReadinessProbe: not null, StartupProbe: not null });
        Assert.True(
            container.Resources.Limits.ContainsKey("memory") && container.Resources.Requests.ContainsKey("cpu")
        );
    }

    /// <summary>In an IPv6-only Kubernetes cluster, no client can reach an IPv4 address.</summary>
    [Theory]
    [MemberData(nameof(Workloads))]
    public void No_process_listens_only_on_IPv4(string name) =>
        Assert.DoesNotContain(
            Assert.Single(Templates().Single(template => template.Name == name).Pod.Containers).Args,
            argument => argument.Contains("0.0.0.0", StringComparison.Ordinal)
        );

    /// <summary>Kubernetes does not update an unready pod of this StatefulSet, so the URL could not be fixed.</summary>
    [Fact]
    public void Readiness_of_the_reconciler_does_not_depend_on_its_repository()
    {
        var pod = Templates().Single(template => template.Name == "gitopskafka-reconciler").Pod;

        Assert.Equal("/readyz?exclude=source", pod.Containers[0].ReadinessProbe.HttpGet.Path);
    }

    /// <summary>Without this label, NetworkPolicies block the worker from all brokers.</summary>
    [Fact]
    public void Namespace_has_the_operator_label()
    {
        var manifest = Assert.IsType<V1Namespace>(
            Assert.Single(KubernetesYaml.LoadAllFromString(File.ReadAllText(Path.Combine(Folder, "namespace.yaml"))))
        );

        Assert.Equal("true", manifest.Metadata.Labels[MetadataKeys.Operator]);
    }

    [Fact]
    public void Webhook_configuration_covers_every_kind_and_scale_subresource()
    {
        var configuration = Assert.IsType<V1ValidatingWebhookConfiguration>(
            Assert.Single(
                KubernetesYaml.LoadAllFromString(
                    File.ReadAllText(Path.Combine(Folder, "webhook", "validatingwebhookconfiguration.yaml"))
                )
            )
        );
        var scales = ResourceKinds
            .All.Where(kind => kind.Scale is not null)
            .Select(kind => $"{kind.Type.Plural}/scale");

        Assert.Equal(
            ResourceKinds.All.Select(kind => kind.Type.Plural).Concat(scales).Append("kafkaoperations").Order(),
            configuration.Webhooks[0].Rules.SelectMany(rule => rule.Resources).Order()
        );
        // Only an entry that selects the guarded objects may block deletions during an outage.
        Assert.Equal(
            [
                "namespaces Fail True",
                "namespaces Ignore False",
                "persistentvolumeclaims Ignore False",
                "secrets Ignore False",
                "customresourcedefinitions Fail True",
            ],
            from entry in configuration.Webhooks.Skip(1)
            let isSelective = (entry.NamespaceSelector ?? entry.ObjectSelector)?.MatchLabels is not null
            from resource in entry.Rules.Single().Resources
            select $"{resource} {entry.FailurePolicy} {isSelective}"
        );
    }

    [Fact]
    public void View_role_aggregates_every_kind()
    {
        var role = Assert.IsType<V1ClusterRole>(
            Assert.Single(KubernetesYaml.LoadAllFromString(File.ReadAllText(Path.Combine(Folder, "readers.yaml"))))
        );

        Assert.Equal("true", role.Metadata.Labels["rbac.authorization.k8s.io/aggregate-to-view"]);
        Assert.Equal(
            ResourceKinds.All.Select(kind => kind.Type.Plural).Append("kafkaoperations").Order(),
            role.Rules.SelectMany(rule => rule.Resources).Order()
        );
        Assert.All(role.Rules, rule => Assert.Equal("get list watch", string.Join(' ', rule.Verbs)));
    }

    [Fact]
    public void Every_configuration_key_in_the_manifests_is_an_option()
    {
        var keys = Directory
            .GetFiles(Folder, "*", SearchOption.AllDirectories)
            .SelectMany(file =>
                ConfigurationKeys()
                    .Matches(File.ReadAllText(file))
                    .Select(match => (Section: match.Groups["section"].Value, Name: match.Groups["name"].Value))
            )
            .Distinct()
            .ToList();

        Assert.InRange(keys.Count, 10, 100);
        Assert.All(keys, setting => Assert.NotNull(Sections[setting.Section].GetProperty(setting.Name)));
    }

    private static IEnumerable<(string Name, V1PodSpec Pod)> Templates() =>
        from file in Directory.GetFiles(Folder, "*.yaml", SearchOption.AllDirectories)
        where Path.GetFileName(file) != "kustomization.yaml"
        from workload in KubernetesYaml.LoadAllFromString(File.ReadAllText(file))
        let template = workload switch
        {
            V1StatefulSet set => (set.Metadata.Name, set.Spec.Template.Spec),
            V1Deployment deployment => (deployment.Metadata.Name, deployment.Spec.Template.Spec),
            _ => default,
        }
        where template.Name is not null
        select template;

    [GeneratedRegex(@"\b(?<section>[A-Z][A-Za-z]+)__(?<name>[A-Z][A-Za-z]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex ConfigurationKeys();
}
