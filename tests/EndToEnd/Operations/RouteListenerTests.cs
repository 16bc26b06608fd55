namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class RouteListenerTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Listeners = """
          listeners:
            - {name: router, port: 9095, type: route, tls: true, authentication: {type: mtls} }
            - {name: mesh, port: 9096, type: cluster-ip, tls: true, authentication: {type: mtls} }
            - name: gateway
              port: 9097
              type: tlsroute
              tls: true
              authentication: {type: mtls}
              external:
                bootstrapHost: express.gateway.test
                brokerHost: "b{id}.gateway.test"
                brokers: [{id: 1, host: legacy.gateway.test}]
                parentRefs: [{name: closed}]

        """;

    [SkippableFact]
    public Task Clients_use_routes_after_a_late_installation_a_rejected_parent_and_a_scale_out() =>
        LocalDiskScenario.RunAsync(platform, output, "", async scenario =>
        {
            var pods = await scenario.Express.Pods.GetUidsAsync();
            var push = scenario.PushAsync(manifests => manifests.Replace("  listeners:\n", Listeners));
            await scenario.WaitForStatusAsync("Kubernetes to serve routes.route.openshift.io");
            await using var routes = await RouteController.InstallAsync(platform, ExpressCluster.Namespace);
            await push;

            await scenario.WaitForStatusAsync(
                "express-gateway-0 was rejected by Gateway express/closed: NotAllowedByListeners"
            );
            Assert.Empty(await scenario.Express.Pods.ListRecreatedAsync(pods));

            await scenario.PushAsync(manifests =>
                LocalDiskScenario.ScaleOut(manifests.Replace("name: closed", "name: edge"))
            );
            await scenario.WaitUntilReadyAsync("the restarts and the scale-out");

            var status = (await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace))!.Value;
            foreach (var listener in status.At("status", "listeners").Items().Take(3))
            {
                var name = listener.Text("name")!;
                var client = scenario.Express.Client;
                client.BootstrapServers = listener.Text("bootstrapServers");

                // Each broker leads one partition, and each partition gets records.
                await scenario.CreateTopicAsync(name, partitions: 4, replicas: 3);
                client.Set("sticky.partitioning.linger.ms", "0");
                var kcat = new Kcat(client, name, platform.Cluster);
                await kcat.WaitForTopicAsync();
                await kcat.AssertRoundTripAsync(200);
                output.WriteLine($"{client.BootstrapServers}: 200 records were written and read");
            }
        });
}
