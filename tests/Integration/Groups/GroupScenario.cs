using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Tests.Integration.Crashes;

namespace GitOpsKafka.Tests.Integration.Groups;

/// <summary>An installation with one cluster, one group and one topic. Not thread-safe.</summary>
internal sealed class GroupScenario(CrashEnvironment environment, SourceKafka kafka, KafkaBroker broker, string address)
{
    /// <summary>The offsets that the group has committed at the start.</summary>
    public static readonly long[] Committed = [10, 1, 1];

    /// <summary>The first offsets at or after <see cref="Time"/>. The last partition has only older records.</summary>
    public static readonly long[] OffsetsAtTime = [4, 6, 3];

    public static readonly long[] EndOffsets = [10, 10, 3];

    private readonly DateTimeOffset _time = DateTimeOffset.FromUnixTimeSeconds(
        TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() - 3600
    );

    public CrashEnvironment Environment => environment;

    public SourceKafka Kafka => kafka;

    public GroupTools Tools { get; } = new(broker.Distribution, broker.BootstrapServers);

    /// <summary>The name of the group and its topic. It differs from the group of the workers.</summary>
    public string Name => $"{environment.Name}-app";

    public string Time => $"{_time.UtcDateTime:s}Z";

    private bool IsExternal => broker != environment.Servers.Kafka;

    private string ClusterKind => IsExternal ? "ExternalKafkaCluster" : "KafkaCluster";

    /// <summary>Runs a test with a reconciler and without a worker. It prints the logs after a failure.</summary>
    /// <param name="external">The broker of an external cluster; null for a cluster that GitOpsKafka runs.</param>
    /// <param name="proxy">The address through which GitOpsKafka reaches that broker; null for its own.</param>
    public static async Task RunAsync(
        CrashServers servers,
        ITestOutputHelper output,
        string name,
        Func<GroupScenario, Task> test,
        KafkaBroker? external = null,
        string? proxy = null
    )
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var broker = external ?? servers.Kafka;
        await using var environment = await CrashEnvironment.BuildAsync(servers, name);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        var scenario = new GroupScenario(environment, kafka, broker, proxy ?? broker.BootstrapServers);
        try
        {
            await scenario.PushAsync(spec: null);
            environment.CreateReconciler(killAt: null, "--Reconciler:ResyncInterval", "00:00:03").Start();
            await scenario.FillTopicAsync();
            await test(scenario);
        }
        catch (Exception)
        {
            output.WriteLine(environment.ReadLogs());
            throw;
        }
    }

    /// <summary>Returns the field <c>offsetReset</c> for the topic of the scenario.</summary>
    public string Reset(string id, string position, bool isShareGroup = false) =>
        ResetOf(id, $"[{{name: {Name}, {position}}}]", isShareGroup);

    public static string ResetOf(string id, string topics, bool isShareGroup = false) =>
        $"offsetReset: {{id: {id}, until: '2099-12-31', topics: {topics}{(isShareGroup ? ", shareGroup: true" : "")}}}";

    /// <param name="spec">The fields of the KafkaGroup in YAML's flow style; null to remove its manifest.</param>
    public Task PushAsync(string? spec)
    {
        var cluster = IsExternal
            ? $"connection: {{bootstrapServers: '{address}'}}, mode: Manage"
            : "version: 4.3.1, controllers: {replicas: 3, storage: {ephemeral: true}}, "
                + "brokers: {replicas: 1, storage: {ephemeral: true}}, "
                + OpenCluster.Fields;
        var manifests = Manifest(ClusterKind, "orders", cluster) + (spec is null ? "" : GroupManifest(spec));
        return environment.PushAsync(new Dictionary<string, string?> { ["kafka.yaml"] = manifests }, "Edit the group");
    }

    /// <summary>Returns the output of <c>plan --with-kafka</c> for a manifest of the group.</summary>
    public async Task<string> PlanAsync(string spec)
    {
        var plane = environment.Servers.Plane;

        // The clusters of other tests have no brokers behind their Services either.
        var clusters = await plane.Kubectl.GetAsync(
            default,
            "get",
            "kafkaclusters",
            "--all-namespaces",
            "--output=jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {end}"
        );
        string[] command =
        [
            Checkout.GetProgramPath("cli"),
            "plan",
            "-",
            "--with-kafka",
            $"--kubeconfig={plane.KubeconfigPath}",
            .. clusters
                .Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Select(cluster => $"--kafka-bootstrap={cluster}={environment.Servers.Kafka.BootstrapServers}"),
        ];
        var run = await ToolRun.RunAsync("dotnet", command, default, input: GroupManifest(spec));
        return run.Output + run.Error;
    }

    public Task WaitForClusterAsync() =>
        Eventually.TrueAsync(
            async () => await FindAsync($"{ResourceKinds.Get(ClusterKind).Type.Plural}/orders") is not null,
            "the cluster to be created"
        );

    /// <summary>Waits until the condition Ready has a reason for the last commit, and returns the status.</summary>
    public async Task<KafkaGroupStatus> WaitForAsync(string reason)
    {
        KafkaGroupStatus? status = null;
        await environment.ConvergeAsync(
            async () =>
            {
                var live = await FindAsync($"kafkagroups/{Name}");
                status = live?.Deserialize<KafkaGroup>(ResourceJson.Options)!.Status;
                return status?.Commit == environment.Head && ReadyOf(status)?.Reason == reason
                    ? null
                    : $"the reason {reason}, but the status is {JsonSerializer.Serialize(status)}";
            },
            TimeSpan.FromSeconds(90)
        );
        return status!;
    }

    public static Condition? ReadyOf(KafkaGroupStatus status) =>
        status.Conditions?.FirstOrDefault(condition => condition.Type == "Ready");

    public async Task RemoveAsync()
    {
        await PushAsync(spec: null);
        await Eventually.TrueAsync(async () => await FindAsync($"kafkagroups/{Name}") is null, "the deletion");
    }

    /// <summary>Commits the offsets in <see cref="Committed"/>, which makes the group a consumer group.</summary>
    public async Task CommitAsync()
    {
        foreach (var (partition, offset) in Committed.Index())
            await kafka.CommitAsync(Name, Name, partition, offset);
    }

    /// <summary>Reads the committed offsets with librdkafka.</summary>
    public async Task<long[]> ReadOffsetsAsync()
    {
        List<TopicPartition> partitions = [.. EndOffsets.Select((_, partition) => new TopicPartition(Name, partition))];
        var groups = await kafka.Admin.ListConsumerGroupOffsetsAsync([new(Name, partitions)]);
        return [.. groups[0].Partitions.OrderBy(entry => entry.Partition.Value).Select(entry => entry.Offset.Value)];
    }

    /// <summary>Returns a member that has read to the end, and the first offset of each partition.</summary>
    public (IConsumer<byte[]?, byte[]?> Member, long[] FirstOffsets) Consume()
    {
        var member = kafka.CreateConsumer(
            new ConsumerConfig
            {
                GroupId = Name,
                EnableAutoCommit = false,
                EnablePartitionEof = true,
                AutoOffsetReset = AutoOffsetReset.Error,
                FetchWaitMaxMs = 10,
            }
        );
        member.Subscribe(Name);
        var first = new SortedDictionary<int, long>();
        var finished = new HashSet<int>();
        while (finished.Count < EndOffsets.Length)
        {
            var result = member.Consume(SourceKafka.Timeout) ?? throw new TimeoutException();
            first.TryAdd(result.Partition, result.Offset);
            if (result.IsPartitionEOF)
                finished.Add(result.Partition);
        }

        return (member, [.. first.Values]);
    }

    private async Task FillTopicAsync()
    {
        await kafka.CreateTopicAsync(Name, EndOffsets.Length);
        using var producer = kafka.CreateProducer();
        await Task.WhenAll(
            from partition in Enumerable.Range(0, EndOffsets.Length)
            from offset in Enumerable.Range(0, (int)EndOffsets[partition])
            select producer.ProduceAsync(
                new TopicPartition(Name, partition),
                new Message<byte[]?, byte[]?>
                {
                    Value = System.Text.Encoding.UTF8.GetBytes($"{partition}-{offset}"),
                    Timestamp = new Timestamp(_time.AddMinutes(offset - OffsetsAtTime[partition])),
                }
            )
        );
    }

    private Task<JsonElement?> FindAsync(string path) => environment.GetAsync($"apis/gitopskafka.io/v1alpha1 {path}");

    private string GroupManifest(string spec) =>
        Manifest("KafkaGroup", Name, $"clusterRef: {{kind: {ClusterKind}, name: orders}}, {spec}");

    private string Manifest(string kind, string name, string spec) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{kind}}
            metadata: {name: {{name}}, namespace: {{environment.Name}} }
            spec: { {{spec}} }

            """;
}
