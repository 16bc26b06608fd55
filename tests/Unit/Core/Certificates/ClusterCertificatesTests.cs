using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

public sealed class ClusterCertificatesTests
{
    [Fact]
    public void Cluster_without_TLS_needs_no_certificates()
    {
        var cluster = Cluster("""{"listeners": [{"name": "plain", "port": 9092}]}""");

        Assert.Null(ClusterCertificates.Desired(cluster, Observed(), new CertificateTimes()));
        Assert.Empty(ClusterCertificates.TlsNodes(cluster));
    }

    [Fact]
    public void Internal_TLS_adds_certificates_for_controllers()
    {
        var cluster = Cluster("""{"internalTls": true, "listeners": [{"name": "tls", "port": 9093, "tls": true}]}""");

        Assert.Equal(
            ["orders-controllers", "orders-brokers"],
            DesiredCertificatesOf(cluster).Nodes.Select(nodes => nodes.StatefulSet)
        );
        Assert.Equal(
            [
                "orders-controllers-0  controller:9090",
                "orders-brokers-0 0 replication:9091 tls:9093",
                "orders-brokers-1 1 replication:9091 tls:9093",
            ],
            ClusterCertificates
                .TlsNodes(cluster)
                .Select(node =>
                    $"{node.Pod} {node.BrokerId} "
                    + $"{string.Join(' ', node.Listeners.Select(listener => $"{listener.Name}:{listener.Port}"))}"
                )
        );
        Assert.DoesNotContain("orders-bootstrap.streaming.svc", DesiredCertificatesOf(cluster).Nodes[0].Nodes[0].Names);
    }

    [Fact]
    public void Combined_nodes_reload_certificates_as_brokers()
    {
        var cluster = Cluster("""{"internalTls": true}""");

        var nodes = ClusterCertificates.TlsNodes(cluster with { Spec = cluster.Spec with { Controllers = null } });

        Assert.All(nodes, node =>
            Assert.Equal(["replication", "controller"], node.Listeners.Select(listener => listener.Name))
        );
    }

    [Fact]
    public void Listener_with_its_own_certificate_is_probed_separately()
    {
        const string CustomCertificateListener =
            """{"name": "public", "port": 9094, "type": "nodeport", "tls": true, "external": {"certificateAndKey": {"secretName": "kafka-public"} } }""";
        var (withBothListeners, withCustomListenerOnly) = (
            Cluster($$"""{"listeners": [{"name": "tls", "port": 9093, "tls": true}, {{CustomCertificateListener}}]}"""),
            Cluster($$"""{"listeners": [{{CustomCertificateListener}}]}""")
        );

        Assert.Equal(
            ["orders-brokers-0", "orders-brokers-0/public", "orders-brokers-1", "orders-brokers-1/public"],
            ClusterCertificates.TlsNodes(withBothListeners).Select(node => node.Pod)
        );
        Assert.Equal(
            ["orders-brokers-0/public", "orders-brokers-1/public"],
            ClusterCertificates.TlsNodes(withCustomListenerOnly).Select(node => node.Pod)
        );
        Assert.Equal(
            (false, true),
            (
                DesiredCertificatesOf(withBothListeners).Nodes.Single().HasUnobservableCertificates,
                DesiredCertificatesOf(withCustomListenerOnly).Nodes.Single().HasUnobservableCertificates
            )
        );
        Assert.Contains(CertificateSecrets.ObjectKeys(DesiredCertificatesOf(withCustomListenerOnly)), key =>
            key.Name == "kafka-public"
        );
    }

    [Fact]
    public void Operator_needs_a_certificate_only_with_internal_TLS()
    {
        Assert.Null(
            DesiredCertificatesOf(Cluster("""{"listeners": [{"name": "tls", "port": 9093, "tls": true}]}""")).Operator
        );

        var desired = DesiredCertificatesOf(Cluster("""{"internalTls": true}"""));

        Assert.Equal("gitopskafka-operator", Assert.Single(desired.Operator!.Nodes).Pod);
        Assert.Contains("orders-operator-certs", CertificateSecrets.ObjectKeys(desired).Select(key => key.Name));
    }

    [Fact]
    public void Ingress_listener_adds_the_configured_hosts()
    {
        var names = NamesOf(
            1,
            """{"name": "web", "port": 9094, "type": "ingress", "tls": true, "external": {"bootstrapHost": "kafka.example.com", "brokerHost": "broker-{id}.example.com"}}"""
        );

        Assert.Contains("kafka.example.com", names);
        Assert.Contains("broker-1.example.com", names);
        Assert.DoesNotContain("broker-0.example.com", names);
    }

    [Fact]
    public void Load_balancer_listener_adds_the_assigned_addresses()
    {
        var names = NamesOf(
            1,
            """{"name": "lb", "port": 9094, "type": "loadbalancer", "tls": true}""",
            Service("orders-lb-bootstrap", "203.0.113.1"),
            Service("orders-lb-0", "203.0.113.2"),
            Service("orders-lb-1", "203.0.113.3")
        );

        Assert.Contains("203.0.113.1", names);
        Assert.Contains("203.0.113.3", names);
        Assert.DoesNotContain("203.0.113.2", names);
    }

    [Fact]
    public void Node_port_listener_adds_the_addresses_of_all_Kubernetes_nodes_that_run_brokers()
    {
        var names = NamesOf(
            1,
            """{"name": "external", "port": 9094, "type": "nodeport", "tls": true}""",
            Pod("orders-brokers-0", "10.0.0.1"),
            Pod("orders-brokers-1", "10.0.0.2"),
            Pod("orders-controllers-0", "10.0.0.3", "controller")
        );

        Assert.Contains("10.0.0.1", names);
        Assert.Contains("10.0.0.2", names);
        Assert.DoesNotContain("10.0.0.3", names);
    }

    [Fact]
    public void Node_port_listener_adds_the_external_addresses()
    {
        var pod = Pod("orders-brokers-0", "10.0.0.1").ToNode();
        pod["metadata"]!["uid"] = "pod-0";
        var live = World.Cluster().Manifest.ToNode();
        live["status"] = JsonNode.Parse(
            """{"hostAddresses": [{"podUid": "pod-0", "addresses": {"ExternalIP": "203.0.113.1"} }] }"""
        );

        var names = NamesOf(
            1,
            """{"name": "external", "port": 9094, "type": "nodeport", "tls": true}""",
            KubeObject.Of(ResourceType.Pods, pod),
            KubeObject.Of(ResourceKinds.Clusters, live)
        );

        Assert.Contains("10.0.0.1", names);
        Assert.Contains("203.0.113.1", names);
    }

    [Theory]
    [InlineData("203.0.113.1:31000", "203.0.113.1")]
    [InlineData("[2001:db8::1]:31000", "2001:db8::1")]
    public void Broker_keeps_its_advertised_address_without_a_status(string advertised, string name)
    {
        var pod = Pod("orders-brokers-0", "10.0.0.1").ToNode();
        pod["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/advertised"] = $"EXTERNAL://{advertised}" };

        var names = NamesOf(
            0,
            """{"name": "external", "port": 9094, "type": "nodeport", "tls": true}""",
            KubeObject.Of(ResourceType.Pods, pod)
        );

        Assert.Contains(name, names);
    }

    [Fact]
    public void External_listener_without_TLS_adds_no_names() =>
        Assert.DoesNotContain(
            "10.0.0.1",
            NamesOf(
                0,
                """{"name": "tls", "port": 9093, "tls": true}, {"name": "external", "port": 9094, "type": "nodeport"}""",
                Pod("orders-brokers-0", "10.0.0.1")
            )
        );

    [Fact]
    public void Annotations_select_user_provided_CAs_and_request_rotations()
    {
        var cluster = Cluster(
            """{"listeners": [{"name": "tls", "port": 9093, "tls": true}]}""",
            """{"gitopskafka.io/cluster-ca-secret": "example-ca", "gitopskafka.io/rotate-ca": "clients:7"}"""
        );

        Assert.Equal(
            [KeyValuePair.Create(CaKind.Cluster, "example-ca")],
            DesiredCertificatesOf(cluster).UserProvidedCaSecrets
        );
        Assert.Equal(
            [KeyValuePair.Create(CaKind.Clients, "clients:7")],
            DesiredCertificatesOf(cluster).RotationEntries
        );
        Assert.Contains(CertificateSecrets.ObjectKeys(DesiredCertificatesOf(cluster)), key => key.Name == "example-ca");
    }

    [Fact]
    public void Node_start_time_is_the_start_time_of_its_Kafka_container()
    {
        var waiting = Pod("orders-brokers-1", "10.0.0.2");
        var running = waiting.ToNode();
        running["metadata"]!["name"] = "orders-brokers-0";
        running["status"]!["containerStatuses"] = System.Text.Json.Nodes.JsonNode.Parse(
            """
            [{"name": "proxy", "state": {"running": {"startedAt": "2026-03-01T13:00:00Z"}}}, {"name": "kafka", "state": {"running": {"startedAt": "2026-03-01T12:00:05Z"}}}]
            """
        );
        var failing = waiting.ToNode();
        failing["metadata"]!["name"] = "orders-controllers-0";
        failing["status"]!["containerStatuses"] = System.Text.Json.Nodes.JsonNode.Parse(
            """[{"name": "kafka", "state": {"waiting": {"reason": "CrashLoopBackOff"}}}]"""
        );

        var startTimes = ClusterCertificates.StartTimes(
            Cluster("""{"internalTls": true}"""),
            Observed(waiting, KubeObject.Of(ResourceType.Pods, running), KubeObject.Of(ResourceType.Pods, failing))
        );

        Assert.Equal(
            [KeyValuePair.Create("orders-brokers-0", new DateTimeOffset(2026, 3, 1, 12, 0, 5, TimeSpan.Zero))],
            startTimes
        );
    }

    [Fact]
    public void Controllers_with_TLS_need_a_restart_to_load_certificates()
    {
        Assert.Equal(
            [true, false],
            DesiredCertificatesOf(Cluster("""{"internalTls": true}"""))
                .Nodes.Select(nodes => nodes.RequiresRestartToReload)
        );
        Assert.Equal(
            [false],
            DesiredCertificatesOf(Cluster("""{"listeners": [{"name": "tls", "port": 9093, "tls": true}]}"""))
                .Nodes.Select(nodes => nodes.RequiresRestartToReload)
        );
    }

    private static ImmutableArray<string> NamesOf(int ordinal, string listeners, params KubeObject[] objects) =>
        ClusterCertificates
            .Desired(Cluster($$"""{"listeners": [{{listeners}}]}"""), Observed(objects), new CertificateTimes())!
            .Nodes.Single()
            .Nodes[ordinal]
            .Names;

    private static DesiredCertificates DesiredCertificatesOf(KafkaCluster cluster) =>
        ClusterCertificates.Desired(cluster, Observed(), new CertificateTimes())!;

    private static KafkaCluster Cluster(string spec, string annotations = "{}") =>
        ResourceJson.Read<KafkaCluster>(
            JsonElement.Parse(
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming", "annotations": {{annotations}} },
                 "spec": {"version": "4.2.1", "brokers": {"replicas": 2}, "controllers": {"replicas": 1}, {{spec.TrimStart(
                    '{'
                )}} }
                """
            )
        );

    internal static ObservedState Observed(params KubeObject[] objects) =>
        ObservedState.Unknown with
        {
            Objects = new[] { ResourceType.Services, ResourceType.Pods, ResourceKinds.Clusters }.ToImmutableDictionary(
                type => type,
                type => objects.Where(live => live.Key.Type == type).ToImmutableDictionary(live => live.Key)
            ),
        };

    private static KubeObject Service(string name, string address) =>
        KubeObject.Of(
            ResourceType.Services,
            JsonElement.Parse(
                $$"""{"metadata": {"name": "{{name}}", "namespace": "streaming"}, "status": {"loadBalancer": {"ingress": [{"ip": "{{address}}"}]} } }"""
            )
        );

    private static KubeObject Pod(string name, string host, string role = "broker") =>
        KubeObject.Of(
            ResourceType.Pods,
            JsonElement.Parse(
                $$"""{"metadata": {"name": "{{name}}", "namespace": "streaming", "labels": {"gitopskafka.io/cluster": "orders", "gitopskafka.io/role": "{{role}}"} }, "status": {"hostIP": "{{host}}"} }"""
            )
        );
}
