using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class RouteTests
{
    private const string Hosts = "bootstrapHost: kafka.test, brokerHost: 'b{id}.test'";

    [Fact]
    public void Rejected_route_is_reported_and_no_broker_restarts_until_it_is_accepted() =>
        OperatedCluster.Run(Spec(null), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);

            await cluster.PushAsync(Spec($"type: tlsroute, external: {{{Hosts}, parentRefs: [{{name: closed}}]}}"));
            await cluster.WaitAsync(3);

            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
            Assert.Null(Edge(cluster).BootstrapServers);
            Assert.Equal(
                "TLSRoute orders-edge-bootstrap was rejected by Gateway streaming/closed: NotAllowedByListeners",
                Edge(cluster).Message
            );

            await cluster.ApplyAsync(
                Spec(
                    "type: tlsroute, external: "
                        + $"{{{Hosts}, parentRefs: [{{name: open}}], brokers: [{{id: 1, host: old.test, advertisedPort: 8443}}]}}",
                    brokers: 4
                )
            );

            Assert.Equal(new ListenerStatus { Name = "edge", BootstrapServers = "kafka.test:443" }, Edge(cluster));
            Assert.Equal(
                ["EDGE://b0.test:443", "EDGE://old.test:8443", "EDGE://b2.test:443", "EDGE://b3.test:443"],
                Advertised(cluster)
            );
            Assert.Equal(5, cluster.All(ResourceType.TlsRoutes).Length);
        });

    [Fact]
    public void Change_of_the_type_replaces_the_routes_and_the_addresses() =>
        OperatedCluster.Run(Spec("type: route"), async cluster =>
        {
            Assert.Equal("EDGE://orders-edge-0-streaming.apps.test:443", Advertised(cluster)[0]);

            await cluster.ApplyAsync(
                Spec("type: cluster-ip")
                    + ", exceptions: [{rule: KC-037, owner: platform, reason: no clients, until: '2036-01-01'}]"
            );

            Assert.Equal("EDGE://orders-edge-0.streaming.svc:9094", Advertised(cluster)[0]);
            Assert.Empty(cluster.All(ResourceType.Routes));
        });

    [Fact]
    public void Section_that_a_commit_removes_from_a_parent_is_removed_from_the_routes() =>
        OperatedCluster.Run(Spec(TlsRoute("name: open, sectionName: kafka")), async cluster =>
        {
            Assert.Equal("kafka", ParentOf(cluster).Text("sectionName"));

            await cluster.ApplyAsync(Spec(TlsRoute("name: open")));

            Assert.Null(ParentOf(cluster).At("sectionName"));
        });

    [Fact]
    public void Annotation_of_an_earlier_release_is_removed_without_drift_or_a_restart() =>
        OperatedCluster.Run(Spec(TlsRoute("name: open")), async cluster =>
        {
            const string Parents = "gitopskafka.io/parents";
            var pods = cluster.UidsOf(ResourceType.Pods);
            var json = cluster.Find(ResourceType.TlsRoutes, "orders-edge-1")!.ToNode();
            json["metadata"]!.AsObject().Remove("managedFields");
            json["metadata"]!["annotations"] = new JsonObject { [Parents] = "/open/" };

            await cluster.Kubernetes.ApplyAsync(
                KubeObject.Of(ResourceType.TlsRoutes, json),
                new("gitopskafka"),
                default
            );
            await cluster.WaitUntilAsync(() =>
                cluster.Find(ResourceType.TlsRoutes, "orders-edge-1")!.Annotation(Parents) is null
            );

            Assert.Empty(cluster.Platform.Events.OfType<PlatformEvent.DriftDetected>());
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
        });

    [Fact]
    public void Deleted_route_is_restored_by_a_new_reconciler() =>
        OperatedCluster.Run(Spec("type: route"), async cluster =>
        {
            cluster.Platform.Kill("reconciler");
            await cluster.WaitAsync(2);
            var route = cluster.Find(ResourceType.Routes, "orders-edge-1")!;

            await cluster.Kubernetes.DeleteAsync(route.Key, route.Uid, default);
            await cluster.WaitUntilAsync(() => cluster.Find(ResourceType.Routes, "orders-edge-1") is not null);

            Assert.Single(cluster.Platform.Events.OfType<PlatformEvent.DriftDetected>());
        });

    private static string Spec(string? edge, int brokers = 3) =>
        $"controllers: {{replicas: 3}}, brokers: {{replicas: {brokers}}}, listeners: [{{name: plain, port: 9092}}"
        + (edge is null ? "]" : $", {{name: edge, port: 9094, tls: true, {edge}}}]");

    private static string TlsRoute(string parent) =>
        $"type: tlsroute, external: {{{Hosts}, parentRefs: [{{{parent}}}]}}";

    private static JsonElement ParentOf(OperatedCluster cluster) =>
        cluster.Find(ResourceType.TlsRoutes, "orders-edge-1")!.At("spec", "parentRefs").Items().Single();

    private static ListenerStatus Edge(OperatedCluster cluster) =>
        ResourceJson.Read<KafkaCluster>(cluster.Live.Json).Status!.Listeners[1];

    private static string[] Advertised(OperatedCluster cluster) =>
        [
            .. cluster
                .All(ResourceType.Pods)
                .Select(pod => (pod.Key.Name, Address: pod.Annotation(NodeRuntimeAnnotations.Advertised)))
                .OrderBy(pod => pod.Name, StringComparer.Ordinal)
                .Select(pod => pod.Address)
                .OfType<string>(),
        ];
}
