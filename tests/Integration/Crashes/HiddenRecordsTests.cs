using Confluent.Kafka;
using GitOpsKafka.Tests.Integration.Rendering;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>Hides topics that have records in a real broker, without a deletion delay.</summary>
[Collection(CrashCollection.Name)]
[Trait("Category", "Soak")]
public sealed class HiddenRecordsTests(CrashServers servers)
{
    private const int RecordCount = 5;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private CrashEnvironment _environment = null!;
    private WorkingCopy _copy = null!;

    [SkippableFact]
    public async Task Hidden_topics_keep_their_records_and_the_plan_and_the_status_say_why()
    {
        var skipReason = servers.SkipReason ?? HiddenTopicTests.SkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var environment = await CrashEnvironment.BuildAsync(servers, "hidden");
        _environment = environment;
        _copy = await environment.Repository.CloneAsync(default);
        var reconciler = await StartReconcilerAsync();
        await environment.CreateWorker().StartAsync(default);
        await PushAsync(
            "servers",
            "orders.yaml",
            Manifests.Cluster("orders").Replace("streaming", "hidden", StringComparison.Ordinal)
        );

        // One topic is hidden at a time, because a submodule would protect the others too.
        foreach (var hidden in HiddenTopic.Blocked)
        {
            await CreateAsync(hidden.Name, hidden.Before);
            await PushAsync(hidden.Name, hidden.After);
            await ExpectBlockAsync(hidden);
            await PushAsync(hidden.Name, "topic.yaml", HiddenTopic.Topic);
            await WaitForAsync(hidden.Name, status => !status.Contains("ManifestIgnored", StringComparison.Ordinal));
        }

        var submodule = HiddenTopic.Blocked[0];
        await PushAsync(submodule.Name, submodule.After);
        await ExpectBlockAsync(submodule);
        await CreateAsync("removed", ["topic.yaml", HiddenTopic.Topic]);
        await reconciler.KillAsync();
        environment.LoseFolder("git-cache");
        await PushAsync("removed");
        await StartReconcilerAsync();
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        await environment.ConvergeAsync(async () => (await kafka.FindAsync("removed"))?.Id, Timeout);

        await ExpectBlockAsync(submodule);
        var config = new ConsumerConfig { BootstrapServers = servers.Kafka.BootstrapServers, GroupId = "reader" };
        using var consumer = new ConsumerBuilder<Null, string>(config).Build();
        Assert.All(HiddenTopic.Blocked, hidden =>
        {
            var offsets = consumer.QueryWatermarkOffsets(new TopicPartition(hidden.Name, 0), Timeout);
            Assert.Equal(RecordCount, offsets.High.Value - offsets.Low.Value);
        });
    }

    private async Task<ProductProcess> StartReconcilerAsync()
    {
        var reconciler = _environment.CreateReconciler(killAt: null, "--Git:ToolPath", HiddenTopicTests.ToolPath);
        await reconciler.StartAsync(default);
        return reconciler;
    }

    private async Task CreateAsync(string topic, string[] files)
    {
        await PushAsync(topic, files);
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        await _environment.ConvergeAsync(async () => await kafka.FindAsync(topic) is null ? topic : null, Timeout);
        var config = new ProducerConfig { BootstrapServers = servers.Kafka.BootstrapServers };
        using var producer = new ProducerBuilder<Null, string>(config).Build();
        for (var index = 0; index < RecordCount; index++)
            await producer.ProduceAsync(topic, new Message<Null, string> { Value = "order" });
    }

    private async Task ExpectBlockAsync(HiddenTopic hidden)
    {
        await WaitForAsync(hidden.Name, status => status.Contains(hidden.Message, StringComparison.Ordinal));
        var plan = await ToolRun.RunAsync(
            "dotnet",
            [Checkout.GetProgramPath("cli"), "plan", ".", "--kubeconfig", servers.Plane.KubeconfigPath],
            default,
            new Dictionary<string, string?>
            {
                ["PATH"] = $"{HiddenTopicTests.ToolPath}:{Environment.GetEnvironmentVariable("PATH")}",
            },
            folder: _copy.Folder
        );
        Assert.True(plan.Output.Contains(hidden.Message, StringComparison.Ordinal), plan.Output + plan.Error);
        Assert.Equal(1, plan.ExitCode);
    }

    private Task WaitForAsync(string topic, Func<string, bool> isExpected) =>
        _environment.ConvergeAsync(
            async () =>
            {
                var live = await _environment.GetAsync($"apis/gitopskafka.io/v1alpha1 kafkatopics/{topic}");
                Assert.True(live is { ValueKind: JsonValueKind.Object }, $"{topic} was deleted");
                var text = live.Value.TryGetProperty("status", out var status) ? status.GetRawText() : "";
                return isExpected(text) ? null : $"another status of {topic} than {text}";
            },
            Timeout
        );

    private async Task PushAsync(string folder, params string[] files)
    {
        await HiddenTopic.WriteAsync(_copy.Folder, folder, files);
        await _copy.CommitAndPushAsync(new Dictionary<string, string?>(), $"Change {folder}", default);
    }
}
