namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Runs the CLI on a machine that can reach only the API server.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class LaptopTests(ITestOutputHelper output)
{
    [SkippableFact]
    public Task Readme_example_becomes_Ready_without_a_route_or_DNS() =>
        Laptop.RunAsync(output, async (cluster, laptop) =>
        {
            await PrepareAsync(cluster);
            await cluster.PushAsync("orders.yaml", CodeBlock.Read("README.md").First(IsExample).Text);

            await laptop.StartRunAsync();
            await laptop.WaitForReadyAsync("kafkatopic/orders.v1");
            await laptop.WaitForReadyAsync("kafkacluster/orders");
            await laptop.WaitForReadyAsync("kafkauser/checkout");

            var routes = await laptop.ExecuteAsync("cat", "/proc/self/net/route");
            Assert.Single(routes.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
            var direct = await laptop.RunCliAsync(RebalancePlan("--port-forward", "never"));
            Assert.Equal(2, direct.ExitCode);
            Assert.Contains("orders-bootstrap.streaming.svc:9091", direct.Error, StringComparison.Ordinal);

            var plan = await laptop.RunCliAsync("plan", cluster.WorkingCopy.Folder, "--with-kafka");
            Assert.Equal(0, plan.ExitCode);
            Assert.DoesNotContain("warning", plan.Error, StringComparison.Ordinal);

            var changes = await laptop.RunCliAsync("audit", "list");
            Assert.Contains("orders.v1", changes.EnsureSuccess().Output, StringComparison.Ordinal);

            var applied = await laptop.RunCliAsync("rebalance", "apply", "orders", "-n", "streaming", "--yes");
            Assert.Equal(0, applied.ExitCode);

            await AssertDocumentedPermissionsAsync(cluster, laptop);
        });

    [SkippableFact]
    public Task Secured_cluster_is_restarted_and_audited_through_forwarded_ports() =>
        Laptop.RunAsync(output, async (cluster, laptop) =>
        {
            await PrepareAsync(cluster);
            await cluster.PushAsync("shop.yaml", Shop(heap: "256Mi", partitions: 1));
            await laptop.StartRunAsync();
            await laptop.WaitForReadyAsync("kafkatopic/sales");
            await laptop.WaitForReadyAsync("kafkauser/auditor");
            var before = await BrokerUidsAsync(cluster);

            // The event topic is now on the brokers that restart, so its producer and consumer must reconnect too.
            await laptop.StartRunAsync(
                "--bootstrap-servers=shop-bootstrap.streaming.svc:9092",
                $"--spool-directory={Path.Combine(cluster.Home, "spool")}"
            );
            await cluster.PushAsync("shop.yaml", Shop(heap: "272Mi", partitions: 3));
            await laptop.WaitUntilAsync(
                async () => (await BrokerUidsAsync(cluster)).Except(before).Count() == 2,
                "both brokers to restart"
            );
            await laptop.WaitForReadyAsync("kafkacluster/shop");
            await laptop.WaitForReadyAsync("kafkatopic/sales");

            var verified = await laptop.RunCliAsync(
                "audit",
                "verify",
                "--bootstrap-servers=shop-bootstrap.streaming.svc:9093",
                $"--kafka-config={await WriteScramConfigAsync(cluster)}"
            );
            Assert.Equal(3, verified.ExitCode);
            Assert.Matches(@"[1-9]\d* records from 1 producer: consistent, but NOT anchored", verified.Error);
            var topic = await cluster.FindAsync("kafkatopic/sales", "streaming");
            Assert.Equal(3, (int?)topic!["status"]!["partitions"]);
        });

    private static bool IsExample(CodeBlock block) => block.Heading == "A repository";

    private static string[] RebalancePlan(params string[] options) =>
        ["rebalance", "plan", "orders", "-n", "streaming", .. options];

    private static async Task PrepareAsync(EmptyCluster cluster)
    {
        await cluster.KubectlAsync("apply", "--server-side", "-f", Path.Combine(Checkout.Root, "manifests", "crds"));
        await cluster.Nodes.Kubectl.WaitForCrdsAsync(CancellationToken.None);
        await cluster.KubectlAsync("create", "namespace", "streaming");
    }

    /// <summary>Checks that the error names the missing permissions, and that granting them is enough.</summary>
    private static async Task AssertDocumentedPermissionsAsync(EmptyCluster cluster, Laptop laptop)
    {
        var command = RebalancePlan("--kubeconfig", await laptop.CreateKubeconfigAsync("ada"));
        await GrantAsync("clusters", "get", "kafkaclusters.gitopskafka.io");
        await GrantAsync("services", "get", "services");
        await GrantAsync("pods", "list", "pods");
        await GrantAsync("certificate", "get", "secrets");

        var denied = await laptop.RunCliAsync(command);
        await GrantAsync("forward", "get,create", "pods/portforward");
        var allowed = await laptop.RunCliAsync(command);

        Assert.Equal(2, denied.ExitCode);
        Assert.Contains("permissions to get and create pods/portforward", denied.Error, StringComparison.Ordinal);
        Assert.Equal(0, allowed.ExitCode);
        Assert.DoesNotContain("warning", allowed.Error, StringComparison.Ordinal);

        async Task GrantAsync(string role, string verbs, string resource)
        {
            string[] create = ["-n", "streaming", "create"];
            await cluster.KubectlAsync([.. create, "role", role, $"--verb={verbs}", $"--resource={resource}"]);
            await cluster.KubectlAsync([
                .. create,
                "rolebinding",
                role,
                $"--role={role}",
                "--serviceaccount=streaming:ada",
            ]);
        }
    }

    private static async Task<string[]> BrokerUidsAsync(EmptyCluster cluster)
    {
        var uids = await cluster.KubectlAsync(
            "-n",
            "streaming",
            "get",
            "pod/shop-brokers-0",
            "pod/shop-brokers-1",
            "--ignore-not-found",
            "--output=custom-columns=UID:.metadata.uid",
            "--no-headers"
        );
        return uids.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static async Task<string> WriteScramConfigAsync(EmptyCluster cluster)
    {
        var ca = Path.Combine(cluster.Home, "ca.crt");
        await File.WriteAllTextAsync(ca, await ReadSecretAsync("ca.crt"));
        var config = Path.Combine(cluster.Home, "client.properties");
        await File.WriteAllTextAsync(
            config,
            $"""
            security.protocol=SASL_SSL
            ssl.ca.location={ca}
            sasl.mechanism=SCRAM-SHA-512
            sasl.username={await ReadSecretAsync("username")}
            sasl.password={await ReadSecretAsync("password")}
            """
        );
        return config;

        Task<string> ReadSecretAsync(string key) =>
            cluster.KubectlAsync(
                "-n",
                "streaming",
                "get",
                "secret/auditor",
                $$$"""--output=go-template={{index .data "{{{key}}}" | base64decode}}"""
            );
    }

    private static string Shop(string heap, int partitions) =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: shop, namespace: streaming}
            spec:
              version: {{{EmptyCluster.KafkaVersion}}}
              authorization: {type: none}
              internalTls: true
              controllers:
                replicas: 1
                storage: {volumes: [{id: 0, size: 1Gi}]}
                jvm: {heap: 256Mi}
              brokers:
                replicas: 2
                storage: {volumes: [{id: 0, size: 1Gi}]}
                jvm: {heap: {{{heap}}} }
              listeners:
                - {name: plain, port: 9092, tls: false, authentication: {type: none} }
                - {name: login, port: 9093, tls: true, authentication: {type: scram-sha-512}}
              config:
                offsets.topic.replication.factor: 2
                offsets.topic.num.partitions: 1
                group.initial.rebalance.delay.ms: 0
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: sales, namespace: streaming}
            spec: {clusterRef: {name: shop}, partitions: {{{partitions}}}, replicationFactor: 2}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: auditor, namespace: streaming}
            spec:
              clusterRef: {name: shop}
              authentication: {type: scram-sha-512}

            """;
}
