using System.Diagnostics;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Tests.Integration.Connect;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Keeps a real server down until the worker has failed its changes, and checks that the changes are applied soon after
/// the server starts.
/// </summary>
[Collection(CrashCollection.Name)]
public sealed class DependencyOutageTests(CrashServers servers, ITestOutputHelper output)
{
    private const string ClusterSpec =
        "version: 4.2.1, allowDataLoss: true, brokers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}}, "
        + OpenCluster.Fields;

    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan FailureLimit = TimeSpan.FromMinutes(4);
    private static readonly string[] ShortTimeout = ["--Worker:DependencyTimeout", "00:00:02"];

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Topics_and_users_are_ready_within_30_seconds_of_the_return_of_Kafka_after_a_restart() =>
        RunKafkaOutageAsync("kafka-outage", restartsProcesses: true, ShortTimeout);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Topics_and_users_are_ready_within_30_seconds_of_the_return_of_Kafka_with_default_timeouts() =>
        RunKafkaOutageAsync("long-kafka-outage", restartsProcesses: false, []);

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Connectors_are_ready_within_30_seconds_of_the_return_of_Connect(bool restartsProcesses)
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        await using var connect = new ConnectPod();
        await using var environment = await CrashEnvironment.BuildAsync(
            servers,
            restartsProcesses ? "connect-restart" : "connect-outage"
        );
        environment.ExtraArguments = [$"--Kafka:Bootstrap:KafkaConnect/{environment.Name}/shop", connect.Url];
        environment.WorkerArguments = ShortTimeout;
        string[] names = ["first", "second"];
        var paths = names.Select(name => $"kafkaconnectors/{name}").ToArray();
        var kafka = servers.Kafka.Distribution;
        var parent = Manifest(
            environment,
            "KafkaConnect",
            "shop",
            $$"""
            bootstrapServers: "{{servers.Kafka.BootstrapServers}}", version: {{kafka.Version}}, jvm: {heap: 256Mi},
              template: {extraEnv: [{name: CLASSPATH, value: "/opt/kafka/libs/connect-file-{{kafka.Version}}.jar"}]}
            """
        );
        var processes = StartProcesses(environment);
        // A connector whose short timeout ends before its parent exists would not count as a failed change.
        await environment.PushAsync(new Dictionary<string, string?> { ["connect.yaml"] = parent }, "Add Connect");
        await environment.ConvergeAsync(
            async () => await environment.GetAsync("apis/apps/v1 statefulsets/shop-connect") is null ? "Connect" : null,
            FailureLimit
        );
        var files = names.ToDictionary(name => $"{name}.yaml", name => (string?)Connector(environment, name));
        await environment.PushAsync(files, "Add connectors while Connect is down");

        await WaitForFailuresAsync(environment, processes, restartsProcesses, paths);
        var config = await environment.GetAsync("api/v1 configmaps/shop-connect-config");
        var workers = await environment.GetAsync("apis/apps/v1 statefulsets/shop-connect");
        await connect.StartAsync(
            kafka,
            KubeObject.Of(ResourceType.ConfigMaps, config!.Value),
            KubeObject.Of(ResourceType.StatefulSets, workers!.Value)
        );

        await AssertRecoversAsync(environment, () => FindWithoutConditionAsync(environment, "Ready", paths));
    }

    private async Task RunKafkaOutageAsync(string name, bool restartsProcesses, string[] settings)
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        await using var kafka = await KafkaBroker.StartNewAsync(default);
        await using var environment = await CrashEnvironment.BuildAsync(servers, name);
        environment.ExtraArguments = [$"--Kafka:Bootstrap:KafkaCluster/{name}/shop", kafka.BootstrapServers];
        environment.WorkerArguments = [.. settings];
        var processes = StartProcesses(environment);
        var files = new Dictionary<string, string?>
        {
            ["shop.yaml"] = Manifest(environment, "KafkaCluster", "shop", ClusterSpec),
            ["payments.yaml"] = Topic(environment, "payments", partitions: 1),
            ["invoices.yaml"] = Topic(environment, "invoices", partitions: 1),
        };
        await environment.PushAsync(files, "Add the cluster");
        await environment.ConvergeAsync(
            () => FindWithoutConditionAsync(environment, "Ready", "kafkatopics/payments", "kafkatopics/invoices"),
            FailureLimit
        );

        await kafka.KillAsync();
        files["payments.yaml"] = Topic(environment, "payments", partitions: 3);
        files["invoices.yaml"] = null;
        files["returns.yaml"] = Topic(environment, "returns", partitions: 1);
        files["anna.yaml"] = Manifest(
            environment,
            "KafkaUser",
            "anna",
            "clusterRef: {name: shop}, quotas: {producerByteRate: 1Mi}"
        );
        await environment.PushAsync(files, "Change topics and users while Kafka is down");
        string[] paths = ["kafkatopics/payments", "kafkatopics/returns", "kafkausers/anna"];
        await WaitForFailuresAsync(environment, processes, restartsProcesses, [.. paths, "kafkatopics/invoices"]);
        await kafka.StartAsync(default);

        await AssertRecoversAsync(environment, async () =>
            await FindWithoutConditionAsync(environment, "Ready", paths)
            ?? (await GetAsync(environment, "kafkatopics/invoices") is null ? null : "the deletion of invoices")
        );
        using var admin = new KafkaAdmin(kafka.BootstrapServers, RecoveryLimit);
        var topics = await admin.DescribeTopicsAsync(null, default);
        Assert.Equal(
            ["payments: 3", "returns: 1"],
            topics.Select(topic => $"{topic.Key}: {topic.Value.Partitions.Length}")
        );
        Assert.Equal(1 << 20, (await admin.DescribeUsersAsync("anna", default))["anna"].Quotas.ProducerByteRate);
    }

    /// <summary>
    /// Waits until each change has failed, then pushes an unrelated commit and optionally restarts the processes.
    /// </summary>
    private static async Task WaitForFailuresAsync(
        CrashEnvironment environment,
        ProductProcess[] processes,
        bool restartsProcesses,
        string[] paths
    )
    {
        foreach (var path in paths)
            await environment.ConvergeAsync(
                () => FindWithoutConditionAsync(environment, FailedAttempt.ConditionType, path),
                FailureLimit
            );
        var readme = new Dictionary<string, string?> { ["README.md"] = "The Kafka platform\n" };
        await environment.PushAsync(readme, "Edit the README");
        if (!restartsProcesses)
            return;
        foreach (var process in processes)
            await process.KillAsync();
        await Task.WhenAll(
            environment.CreateWorker().StartAsync(default),
            environment.CreateReconciler().StartAsync(default)
        );
    }

    private async Task AssertRecoversAsync(CrashEnvironment environment, Func<Task<string?>> findMissing)
    {
        var returned = Stopwatch.GetTimestamp();
        try
        {
            await environment.ConvergeAsync(findMissing, RecoveryLimit);
            output.WriteLine($"recovered {Stopwatch.GetElapsedTime(returned).TotalSeconds:F1} s after the return");
        }
        catch (Exception)
        {
            output.WriteLine(environment.ReadLogs());
            throw;
        }
    }

    private static ProductProcess[] StartProcesses(CrashEnvironment environment)
    {
        ProductProcess[] processes = [environment.CreateWorker(), environment.CreateReconciler()];
        foreach (var process in processes)
            process.Start();
        return processes;
    }

    /// <summary>
    /// Describes the first resource whose condition is not true for its generation; null if there is none.
    /// </summary>
    private static async Task<string?> FindWithoutConditionAsync(
        CrashEnvironment environment,
        string condition,
        params string[] paths
    )
    {
        foreach (var path in paths)
        {
            if (await GetAsync(environment, path) is not { } json)
                return path;
            var live = KubeObject.Of(ResourceKinds.Get(json.GetProperty("kind").GetString()!).Type, json);
            if (
                !live.IsConditionTrue(condition)
                || live.At("status", "observedGeneration")?.GetInt64() != live.Generation
            )
                return $"condition {condition} of {path} ({live.At("status")})";
        }

        return null;
    }

    private static Task<JsonElement?> GetAsync(CrashEnvironment environment, string path) =>
        environment.GetAsync($"apis/{ResourceKinds.ApiVersion} {path}");

    private static string Topic(CrashEnvironment environment, string name, int partitions) =>
        Manifest(
            environment,
            "KafkaTopic",
            name,
            $"clusterRef: {{name: shop}}, partitions: {partitions}, replicationFactor: 1"
        );

    private static string Connector(CrashEnvironment environment, string name) =>
        Manifest(
            environment,
            "KafkaConnector",
            name,
            $$"""
            connectRef: {name: shop}, connectorName: {{environment.Name}}-{{name}},
              class: FileStreamSource, config: {file: /dev/null, topic: letters}
            """
        );

    private static string Manifest(CrashEnvironment environment, string kind, string name, string spec) =>
        $$"""
            apiVersion: {{ResourceKinds.ApiVersion}}
            kind: {{kind}}
            metadata: {name: {{name}}, namespace: {{environment.Name}}}
            spec: { {{spec}} }
            """;
}
