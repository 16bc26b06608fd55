using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Admin;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Benchmarks.Imports;

/// <summary>
/// Compares <c>gitopskafka import</c>, from the start of its process to its exit, with the describe calls alone. The
/// cluster has ten times <see cref="BenchmarkOptions.Count"/> topics, and five ACLs for each topic.
/// </summary>
internal sealed class ImportBenchmark : Benchmark
{
    private const int WarmUpRuns = 2;
    private const int TopicsPerRequest = 250;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    public override string Name => "import";

    public override string Purpose => "Imports 10,000 topics and 50,000 ACLs, compared with the bare describe calls";

    public override string? GetSkipReason(BenchmarkOptions options) => TestDependencies.Current.KafkaSkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        var workload = new ImportWorkload(options.Count * 10);
        await using var broker = await workload.StartBrokerAsync(cancellationToken);
        using var folder = new TempFolder("import");
        Console.WriteLine($"Created {workload.Topics} topics and {workload.Acls} ACLs on {broker.BootstrapServers}");

        var run = 0;
        (string Label, Func<Task> Action, List<TimeSpan> Times)[] stages =
        [
            ("describe calls, Confluent's client", () => DescribeWithConfluentAsync(broker, workload), []),
            ("describe calls, our client", () => DescribeAsync(broker, workload, cancellationToken), []),
            ("import", () => ImportAsync(broker, folder.File($"{++run}"), workload, cancellationToken), []),
        ];
        for (var round = 0; round < WarmUpRuns + options.Runs; round++)
        {
            foreach (var (_, action, times) in stages)
                times.Add((await Samples.MeasureAsync(1, action)).Times[0]);
        }

        var rows = stages
            .Select(stage => (stage.Label, Samples: Samples.FromTimes(stage.Times.Skip(WarmUpRuns))))
            .Select(stage => report.Add(stage.Label, stage.Samples.MedianMs, "ms", DescribeRange(stage.Samples)))
            .ToList();
        report.AddRatio("ratio to Confluent's client", rows[2], rows[0]);
        report.AddRatio("ratio to our client", rows[2], rows[1]);
    }

    private static string DescribeRange(Samples samples) =>
        $"median; {samples.Times[0].TotalMilliseconds:0} to {samples.Times[^1].TotalMilliseconds:0}";

    private static async Task ImportAsync(
        KafkaBroker broker,
        string directory,
        ImportWorkload workload,
        CancellationToken cancellationToken
    )
    {
        var run = await ToolRun.RunAsync(
            "dotnet",
            [Checkout.GetProgramPath("cli"), "import", directory, "--bootstrap-servers", broker.BootstrapServers],
            cancellationToken
        );
        var expected = $"{workload.Topics} KafkaTopics, {workload.Users} KafkaUsers";
        if (!run.EnsureSuccess().Output.Contains(expected, StringComparison.Ordinal))
            throw new InvalidOperationException($"The import did not report {expected}: {run.Output}");
    }

    /// <summary>Sends the requests of an import with the same client, and discards the results.</summary>
    private static async Task DescribeAsync(
        KafkaBroker broker,
        ImportWorkload workload,
        CancellationToken cancellationToken
    )
    {
        using var admin = new KafkaAdmin(broker.BootstrapServers, Timeout);
        var users = admin.ListUsersAsync(name: null, cancellationToken);
        var topics = await admin.ListTopicsAsync(cancellationToken);
        workload.Check(topics.Topics.Count, (await users).Users.Values.Sum(user => user.Acls.Count));
    }

    /// <summary>Sends the same batches with the same concurrency. The client has no call for quotas.</summary>
    private static async Task DescribeWithConfluentAsync(KafkaBroker broker, ImportWorkload workload)
    {
        var config = new AdminClientConfig { BootstrapServers = broker.BootstrapServers };
        using var admin = new AdminClientBuilder(config).Build();
        var everyAcl = new AclBindingFilter
        {
            PatternFilter = new() { Type = ResourceType.Any, ResourcePatternType = ResourcePatternType.Any },
            EntryFilter = new() { Operation = AclOperation.Any, PermissionType = AclPermissionType.Any },
        };
        var topics = admin.GetMetadata(Timeout).Topics;
        var acls = admin.DescribeAclsAsync(everyAcl, new DescribeAclsOptions { RequestTimeout = Timeout });
        var described = 0;
        foreach (var batch in topics.Chunk(TopicsPerRequest))
        {
            var configs = await admin.DescribeConfigsAsync(
                batch.Select(topic => new ConfigResource { Type = ResourceType.Topic, Name = topic.Topic }),
                new DescribeConfigsOptions { RequestTimeout = Timeout }
            );
            described += configs.Count;
        }

        workload.Check(described, (await acls).AclBindings.Count);
    }
}
