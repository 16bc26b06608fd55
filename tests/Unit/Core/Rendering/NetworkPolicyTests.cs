using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Tests.Support.Rendering;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class NetworkPolicyTests
{
    [Fact]
    public void Only_nodes_of_the_cluster_and_the_worker_can_reach_the_controllers()
    {
        var rule = Assert.Single(Policy("orders-controllers").Ingress);

        Assert.Equal(["9090"], Ports(rule));
        Assert.Equal("gitopskafka.io/cluster=orders", FormatLabels(rule.FromProperty[0].PodSelector));
        Assert.Null(rule.FromProperty[0].NamespaceSelector);
        Assert.Equivalent(Policy("orders-brokers").Ingress[0].FromProperty, rule.FromProperty, strict: true);
    }

    [Fact]
    public void Internal_port_admits_nodes_and_the_worker_and_client_ports_admit_everyone()
    {
        var rules = Policy("orders-brokers").Ingress;

        Assert.Equal(
            [
                ["9091"],
                ["9092", "9094"],
            ],
            rules.Select(Ports)
        );
        Assert.Equal(
            ["gitopskafka.io/cluster=orders", "app.kubernetes.io/name=gitopskafka"],
            rules[0].FromProperty.Select(peer => FormatLabels(peer.PodSelector))
        );
        Assert.Equal("gitopskafka.io/operator=true", FormatLabels(rules[0].FromProperty[1].NamespaceSelector));
        Assert.Null(rules[1].FromProperty);
    }

    [Fact]
    public void Listener_with_peers_admits_only_those_peers()
    {
        var rules = Policy("orders-brokers", WithListeners([Listener.Plain, Restricted])).Ingress;

        Assert.Equal(
            [
                ["9091"],
                ["9092"],
                ["9093"],
            ],
            rules.Select(Ports)
        );
        Assert.Null(rules[1].FromProperty);
        Assert.Equal(
            ["app=billing", null],
            rules[2].FromProperty.Select(peer => peer.PodSelector is null ? null : FormatLabels(peer.PodSelector))
        );
        Assert.Equal("10.0.0.0/8", rules[2].FromProperty[1].IpBlock.Cidr);
    }

    /// <summary>
    /// Otherwise the worker could not check whether a node presents a renewed certificate, and it would never request a
    /// reload.
    /// </summary>
    [Fact]
    public void Worker_can_reach_every_TLS_port()
    {
        var orders = WithListeners([Restricted with { Tls = true }]);
        var secured = orders with { Spec = orders.Spec with { InternalTls = true } };

        Assert.All(Policy("orders-brokers", secured).Ingress, rule => Assert.Contains(rule.FromProperty, IsWorker));
        Assert.All(Policy("orders-controllers", secured).Ingress, rule => Assert.Contains(rule.FromProperty, IsWorker));

        static bool IsWorker(V1NetworkPolicyPeer peer) =>
            peer.PodSelector is { } pods && FormatLabels(pods) == "app.kubernetes.io/name=gitopskafka";
    }

    [Fact]
    public void Worker_can_reach_a_SCRAM_port_without_TLS()
    {
        var scram = Restricted with { Authentication = new() { Type = ListenerAuthenticationType.ScramSha512 } };

        var peers = Policy("orders-brokers", WithListeners([scram])).Ingress[1].FromProperty;

        Assert.Equal("app.kubernetes.io/name=gitopskafka", FormatLabels(peers[^1].PodSelector));
    }

    /// <summary>A rule without ports would open all ports.</summary>
    [Fact]
    public void Every_rule_has_ports_even_if_all_listeners_have_peers() =>
        Assert.Equal(
            [
                ["9091"],
                ["9093"],
            ],
            Policy("orders-brokers", WithListeners([Restricted])).Ingress.Select(Ports)
        );

    [Fact]
    public void Sidecar_does_not_open_the_port_of_a_listener_with_peers()
    {
        var sidecar = FreeFormObject.Parse(
            """{"name":"proxy","image":"example.com/proxy:1.0","ports":[{"containerPort":9093},{"containerPort":9500}]}"""
        );

        Assert.Equal(
            [
                ["9091"],
                ["9093"],
                ["9500"],
            ],
            Policy("orders-brokers", WithListeners([Restricted], sidecar)).Ingress.Select(Ports)
        );
    }

    /// <summary>Peers are compared as a whole, and the API server does not store empty fields.</summary>
    [Fact]
    public void Empty_peer_fields_are_omitted_but_empty_selectors_are_kept()
    {
        var peer = new NetworkPolicyPeer
        {
            NamespaceSelector = new LabelSelector(),
            PodSelector = new LabelSelector
            {
                MatchExpressions = [new LabelRequirement { Key = "app", Operator = "Exists" }],
            },
        };

        var from = Json(
                "orders-brokers",
                WithListeners([Restricted with { NetworkPolicyPeers = [peer, Restricted.NetworkPolicyPeers[1]] }])
            )
            .GetProperty("ingress")[1]
            .GetProperty("from");

        Assert.Equal(
            """[{"namespaceSelector":{},"podSelector":{"matchExpressions":[{"key":"app","operator":"Exists"}]}},{"ipBlock":{"cidr":"10.0.0.0/8"}}]""",
            from.GetRawText()
        );
    }

    [Fact]
    public void Egress_is_not_restricted() => Assert.Equal(["Ingress"], Policy("orders-brokers").PolicyTypes);

    private static Listener Restricted { get; } =
        new()
        {
            Name = "billing",
            Port = 9093,
            NetworkPolicyPeers =
            [
                new NetworkPolicyPeer
                {
                    PodSelector = new LabelSelector
                    {
                        MatchLabels = new Dictionary<string, string> { ["app"] = "billing" },
                    },
                },
                new NetworkPolicyPeer { IpBlock = new IpBlock { Cidr = "10.0.0.0/8" } },
            ],
        };

    private static KafkaCluster WithListeners(Listener[] listeners, params FreeFormObject[] sidecars)
    {
        var orders = Clusters.Orders();
        return orders with
        {
            Spec = orders.Spec with
            {
                Listeners = listeners,
                Brokers = orders.Spec.Brokers with { Template = new PodTemplate { Sidecars = sidecars } },
            },
        };
    }

    private static V1NetworkPolicySpec Policy(string name, KafkaCluster? cluster = null) =>
        KubernetesJson.Deserialize<V1NetworkPolicySpec>(Json(name, cluster ?? Clusters.External()).GetRawText());

    private static JsonElement Json(string name, KafkaCluster cluster) =>
        Clusters
            .Render(cluster)
            .Single(rendered => rendered.Key.Type == ResourceType.NetworkPolicies && rendered.Key.Name == name)
            .Json.GetProperty("spec");

    private static IEnumerable<string> Ports(V1NetworkPolicyIngressRule rule) =>
        rule.Ports.Select(port => port.Port.Value);

    private static string FormatLabels(V1LabelSelector selector) =>
        string.Join(',', selector.MatchLabels.Select(label => $"{label.Key}={label.Value}"));
}
