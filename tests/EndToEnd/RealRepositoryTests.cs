using System.Diagnostics;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests the main workflow with realistic input: the repository in <c>Storefront/</c>, a real Gitea server and real
/// pods.
/// </summary>
[Collection(RealPlatformCollection.Name)]
public sealed class RealRepositoryTests(RealPlatform platform, ITestOutputHelper output)
{
    /// <summary>The name of the repository, the namespace, the GitSource and the KafkaCluster.</summary>
    private const string Name = "storefront";

    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly string[] Resources =
    [
        $"kafkacluster/{Name}",
        "kafkatopic/shop.carts",
        "kafkatopic/shop.orders",
        "kafkauser/checkout",
    ];

    private NamespacePods Pods => new(platform.Kubernetes, platform.Cluster.Kubectl, Name);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Push_to_Gitea_provisions_a_cluster_that_a_client_can_use()
    {
        var reason = platform.SkipReason
            ?? TestDependencies.Current.GiteaSkipReason
            ?? TestDependencies.Current.RenderToolsSkipReason;
        Skip.If(reason is not null, reason);
        var started = Stopwatch.GetTimestamp();
        // GitOpsKafka skips the Namespace and the SealedSecret of the repository. Another tool applies those.
        await platform.Namespaces.CreateAsync(Name);
        await using var gitea = await GiteaServer.StartAsync(TestDependencies.Current, None);
        var workingCopy = await gitea.CreateRepositoryAsync(Name, None);
        try
        {
            (await platform.Cluster.Kubectl.ApplyAsync(Source(gitea.CloneUrl(Name)), None)).EnsureSuccess();
            await WaitForHeadAsync(await workingCopy.GitAsync(None, "rev-parse", "HEAD"));
            var hook = new Uri(platform.Reconciler.Url, "hooks/generic");
            await gitea.AddWebhookAsync(Name, hook, platform.HookSecret, None);
            Report("Gitea started and its empty repository read");

            var commit = await workingCopy.CommitAndPushAsync(RepositoryFiles(), "Add the storefront platform", None);
            await WaitForHeadAsync(commit);
            Report("commit rendered after Gitea's webhook");
            foreach (var resource in Resources)
                await platform.WaitForConditionAsync(resource, "True", TimeSpan.FromMinutes(6), Name);
            Report("cluster, topics and user Ready");

            await AssertRenderedValuesAsync();
            await ProduceAndConsumeAsync();
            Report("100 records produced and consumed with the generated Secret");

            await AssertAuditLogAsync(commit);
            Report("audit log verified");
        }
        finally
        {
            // Two CPUs cannot keep these brokers running during the other tests.
            await DeleteAsync("gitsources");
            await DeleteAsync("kafkausers,kafkatopics");
            await DeleteAsync("kafkaclusters");
        }

        void Report(string step) =>
            output.WriteLine($"{Stopwatch.GetElapsedTime(started).TotalSeconds, 6:0.0} s  {step}");
    }

    /// <summary>The source polls once a day, so only the webhook can announce the second commit.</summary>
    private static string Source(string url) =>
        $"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata:
              name: {Name}
              namespace: {Name}
            spec:
              url: {url}
              interval: 24h
              defaultNamespace: {Name}
              helm:
                releaseName: shop
                valuesFiles: [charts/topics/values-prod.yaml]
                values:
                  cluster: {Name}

            """;

    private static Dictionary<string, string?> RepositoryFiles()
    {
        var folder = Path.Combine(Checkout.Root, "tests", "EndToEnd", "Storefront");
        return Directory
            .EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .ToDictionary(file => Path.GetRelativePath(folder, file), string? (file) => File.ReadAllText(file));
    }

    private async Task WaitForHeadAsync(string commit)
    {
        var source = await Eventually.GetAsync(
            async () =>
                (await platform.FindAsync($"gitsource/{Name}", Name))?.GetRawText() is { } text
                && text.Contains($"\"head\":\"{commit}\"", StringComparison.Ordinal)
                    ? text
                    : null,
            $"the GitSource to read commit {commit}"
        );
        Assert.DoesNotMatch("GIT-2[0-3]", source);
    }

    /// <summary>Checks one value from each of the overlay's patch, the chart's defaults and the values file.</summary>
    private async Task AssertRenderedValuesAsync()
    {
        var pods = await Pods.ListReadyAsync();
        Assert.Equal([$"{Name}-brokers-0", $"{Name}-brokers-1", $"{Name}-controllers-0"], pods);
        var topic = (await platform.FindAsync("kafkatopic/shop.orders", Name))!.Value.GetProperty("spec");
        Assert.Equal("604800000", topic.GetProperty("config").GetProperty("retention.ms").ToString());
        Assert.Equal(2, topic.GetProperty("replicationFactor").GetInt32());
    }

    /// <summary>Runs Kafka's console clients with the unchanged properties file from the user's Secret.</summary>
    private async Task ProduceAndConsumeAsync()
    {
        const string Pod = $"{Name}-brokers-0";
        const string Properties = "/tmp/checkout.properties";
        var secret = await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync("checkout", Name);
        var text = Encoding.UTF8.GetString(secret.Data["apps.properties"]);
        await Pods.WriteFileAsync(Pod, Properties, text);
        var bootstrap = text.Split('\n')
            .Single(line => line.StartsWith("bootstrap.servers=", StringComparison.Ordinal));
        string[] connection =
        [
            "--bootstrap-server",
            bootstrap.Split('=')[1].Replace("\\", "", StringComparison.Ordinal),
            "--command-config",
            Properties,
            "--topic",
            "shop.orders",
        ];
        var sent = Enumerable.Range(0, 100).Select(number => $"order {number:000}").ToList();

        await Pods.RunKafkaToolAsync(Pod, string.Join('\n', sent) + "\n", "kafka-console-producer.sh", connection);
        var received = await Pods.RunKafkaToolAsync(
            Pod,
            null,
            "kafka-console-consumer.sh",
            [.. connection, "--group", "checkout", "--from-beginning", "--max-messages", "100", "--timeout-ms", "90000"]
        );

        Assert.Equal(sent, received.Split('\n', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal));
    }

    private async Task AssertAuditLogAsync(string commit)
    {
        var changes = await platform.AuditAsync(
            "list",
            "--resource",
            $"KafkaTopic/{Name}/shop.orders",
            "--output",
            "json"
        );
        Assert.Contains(commit, changes, StringComparison.Ordinal);
        // AuditAsync fails unless every chain is consistent.
        var report = JsonElement.Parse(await platform.AuditAsync("verify", "--output", "json"));
        Assert.NotEmpty(report.GetProperty("chains").EnumerateArray());
    }

    private async Task DeleteAsync(string kinds) =>
        (
            await platform.Cluster.Kubectl.RunAsync(
                None,
                "delete",
                kinds,
                "--all",
                "--namespace",
                Name,
                "--timeout=180s"
            )
        ).EnsureSuccess();
}
