using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Compatibility;

/// <summary>A cluster with ACLs that an earlier release created shares the names of its internal principals.</summary>
public sealed class PrincipalIsolationTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    private const string OAuthListener = """
        {name: sso, port: 9095, tls: true, authentication: {type: oauth,
         oauth: {issuer: "https://login.example.com/", jwksUrl: "https://login.example.com/keys", audiences: [kafka]}}}
        """;

    [Fact]
    public void OAuth_listener_waits_until_two_restarts_have_isolated_the_principals() =>
        SimulatedPlatform.Run(seed: 2, async platform =>
        {
            var cluster = new OperatedCluster(platform);
            var file = Path.Combine(Checkout.Root, "tests/Unit/Compatibility/Releases/71dfeb77/operations/drain.json");
            await OperationRecording.Read(file).RestoreAsync(cluster);
            platform.Start();
            await cluster.AssertConvergesAsync();
            Assert.Equal("Shared", cluster.Live.At("status", "internalPrincipals")?.GetString());
            Assert.Contains("/gitopskafka-node/", Properties(cluster));
            var refused = await cluster.PlanAsync(Spec("", OAuthListener));
            Assert.Contains(refused.Rejections, text => text.Contains("set spec.isolateInternalPrincipals to true"));

            var started = new List<string?>();
            cluster.Kubernetes.Store.Subscribe(change =>
            {
                if (change.Type == WatchEventType.Added && change.Object.Key.Type == ResourceType.Pods)
                    started.Add(change.Object.Annotation(NodeAnnotations.Isolation));
            });
            await cluster.ApplyAsync(Spec("isolateInternalPrincipals: true,", ""));

            Assert.Equal(
                [
                    .. Enumerable.Repeat(nameof(IsolationPhase.Isolating), 4),
                    .. Enumerable.Repeat(nameof(IsolationPhase.Isolated), 4),
                ],
                started
            );
            await cluster.ApplyAsync(Spec("", OAuthListener));
            Assert.Null(cluster.Live.At("status", "internalPrincipals"));
            Assert.Contains("\nsuper.users=User: gitopskafka-node;User: gitopskafka-operator\n", Properties(cluster));
            Assert.Empty(platform.Violations);
            return true;
        });

    private static string Properties(OperatedCluster cluster) =>
        cluster.Find(ResourceType.ConfigMaps, "orders-brokers-config")!.At("data", "server.properties").ToString()!;

    private static string Spec(string fields, string listener) =>
        $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}, {fields} "
        + "internalTls: true, authorization: {type: simple}, rebalance: {throttleBytesPerSecond: 1Mi}, "
        + $"listeners: [{{name: clients, port: 9093, tls: true, authentication: {{type: scram-sha-512}}}}, {listener}]";
}
