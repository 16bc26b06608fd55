using System.Diagnostics;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests a cluster whose nodes authenticate each other and GitOpsKafka only with certificates. In the default run,
/// the event cluster of <see cref="HelmInstallTests"/> covers internal TLS on real pods.
/// </summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class InternalTlsTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Namespace = "shops";

    private const string Broker = "ledger-brokers-0";

    [SkippableFact]
    public async Task Cluster_with_internal_TLS_gets_its_topics_and_configuration_from_Git()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        var started = Stopwatch.GetTimestamp();
        await platform.PushAsync("ledger.yaml", LedgerManifests.Cluster("60000"));
        await platform.WaitForConditionAsync("kafkacluster/ledger", "True", TimeSpan.FromMinutes(4), Namespace);
        var ready = Stopwatch.GetElapsedTime(started);
        await platform.PushAsync("postings.yaml", LedgerManifests.Topic);
        await platform.WaitForConditionAsync("kafkatopic/postings.v1", "True", @namespace: Namespace);
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"KafkaCluster ready {ready.TotalSeconds:0.0} s after the push, its topic after "
                    + $"{Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s"
            )
        );

        Assert.Contains(
            "PartitionCount: 3",
            await RunKafkaToolAsync("kafka-topics.sh", "--describe", "--topic", "postings.v1"),
            StringComparison.Ordinal
        );

        await AssertUnauthorizedAsync("stranger");

        var pods = new NamespacePods(platform.Kubernetes, platform.Cluster.Kubectl, Namespace);
        await AssertDynamicSettingIsAppliedAsync(pods);
        await AssertAnnotationRestartsBrokerAsync(pods);
        await AssertDeletedClusterIsRecreatedAsync();
        await platform.RemoveAsync("ledger.yaml", "postings.yaml");
    }

    /// <summary>Asserts that a client with a valid certificate but no ACLs cannot produce.</summary>
    private async Task AssertUnauthorizedAsync(string principal)
    {
        var client = await new ClientCertificates(platform.Kubernetes, Namespace, "ledger").GetMtlsConfigAsync(
            "ledger-bootstrap.shops.svc:9093",
            principal
        );
        client.Set("message.timeout.ms", "15000");

        var rejection = await Assert.ThrowsAsync<ChildProcessException>(() =>
            new Kcat(client, "postings.v1", platform.Cluster).WriteAsync(["forged"])
        );

        Assert.Contains("authorization failed", rejection.Message, StringComparison.Ordinal);
    }

    /// <summary>
    /// Deletes the cluster with kubectl. It must be recreated, because Git still contains it, and must reuse its
    /// retained volumes.
    /// </summary>
    private async Task AssertDeletedClusterIsRecreatedAsync()
    {
        var (topic, before) = (await DescribeTopicAsync(), await GetClusterUidAsync());
        var started = Stopwatch.GetTimestamp();
        (
            await platform.Cluster.Kubectl.RunAsync(
                CancellationToken.None,
                "delete",
                "kafkacluster",
                "ledger",
                "--namespace",
                Namespace
            )
        ).EnsureSuccess();

        await Eventually.TrueAsync(
            async () => await GetClusterUidAsync() is { } uid && uid != before,
            "the cluster to be recreated",
            TimeSpan.FromMinutes(4)
        );
        await platform.WaitForConditionAsync("kafkacluster/ledger", "True", TimeSpan.FromMinutes(4), Namespace);
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"The cluster was deleted with kubectl, recreated and ready on its old volumes after "
                    + $"{Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s"
            )
        );
        Assert.Equal(topic, await DescribeTopicAsync());
    }

    private async Task<string?> GetClusterUidAsync() =>
        (await platform.FindAsync("kafkacluster/ledger", Namespace))
            ?.GetProperty("metadata")
            .GetProperty("uid")
            .GetString();

    /// <summary>Returns the summary line of the topic, which includes the id that Kafka assigned.</summary>
    private async Task<string> DescribeTopicAsync() =>
        (await RunKafkaToolAsync("kafka-topics.sh", "--describe", "--topic", "postings.v1"))
            .Split('\n')
            .First(line => line.Contains("TopicId", StringComparison.Ordinal));

    /// <summary>
    /// Sets the annotation that the worker sets on a pod whose startup certificate is in the last third of its
    /// lifetime. Waiting for a real renewal would take too long.
    /// </summary>
    private async Task AssertAnnotationRestartsBrokerAsync(NamespacePods pods)
    {
        var before = await pods.GetUidsAsync();
        (
            await platform.Cluster.Kubectl.RunAsync(
                CancellationToken.None,
                "annotate",
                "pod",
                Broker,
                "--namespace",
                Namespace,
                "gitopskafka.io/restart-for=the certificate it was started with"
            )
        ).EnsureSuccess();

        await Eventually.TrueAsync(
            async () =>
                (await pods.GetUidsAsync()).GetValueOrDefault(Broker, before[Broker]) != before[Broker]
                && (await pods.ListReadyAsync()).Contains(Broker),
            "the broker pod to be recreated",
            TimeSpan.FromMinutes(4)
        );
        await platform.WaitForConditionAsync("kafkacluster/ledger", "True", @namespace: Namespace);
        Assert.Equal(before["ledger-controllers-0"], (await pods.GetUidsAsync())["ledger-controllers-0"]);
        Assert.Contains(
            "PartitionCount: 3",
            await RunKafkaToolAsync("kafka-topics.sh", "--describe", "--topic", "postings.v1"),
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// Changes a dynamic setting without a restart. This shows that the reconciler can read the broker's configuration
    /// and the worker can change it.
    /// </summary>
    private async Task AssertDynamicSettingIsAppliedAsync(NamespacePods pods)
    {
        var before = await pods.GetUidsAsync();
        var commit = await PreviewedCommit.PlanAsync(
            platform,
            "KafkaCluster/shops/ledger",
            "ledger.yaml",
            LedgerManifests.Cluster("70000")
        );
        await commit.PushAsync();

        await Eventually.TrueAsync(
            async () =>
                (
                    await RunKafkaToolAsync(
                        "kafka-configs.sh",
                        "--describe",
                        "--all",
                        "--entity-type",
                        "brokers",
                        "--entity-name",
                        "0"
                    )
                ).Contains("log.segment.delete.delay.ms=70000", StringComparison.Ordinal),
            "the broker to report the new setting",
            TimeSpan.FromMinutes(4)
        );
        await platform.WaitForConditionAsync("kafkacluster/ledger", "True", @namespace: Namespace);
        var after = await pods.GetUidsAsync();
        Assert.Equal(before[Broker], after[Broker]);
        await commit.AssertPreviewWasAccurateAsync(output);
    }

    /// <summary>Runs a Kafka tool in the broker's pod with the broker's certificate.</summary>
    private Task<string> RunKafkaToolAsync(string tool, params string[] arguments) =>
        new NamespacePods(platform.Kubernetes, platform.Cluster.Kubectl, Namespace).RunKafkaToolAsync(
            Broker,
            $"""
            security.protocol=SSL
            ssl.truststore.type=PEM
            ssl.truststore.location=/etc/kafka-certs/cluster-ca.crt
            ssl.keystore.type=PEM
            ssl.keystore.location=/etc/kafka-certs/{Broker}.pem

            """,
            tool,
            ["--bootstrap-server", "ledger-bootstrap.shops.svc:9091", "--command-config", "/dev/stdin", .. arguments]
        );
}
