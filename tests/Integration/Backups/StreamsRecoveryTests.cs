using Confluent.Kafka;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Backs up a Kafka Streams application with exactly-once processing under load, and restarts it on new clusters from
/// several recovery points. It may process an input again, but must not skip one.
/// </summary>
[Trait("Category", "Soak")]
public sealed class StreamsRecoveryTests(ITestOutputHelper output)
{
    private const int Partitions = 4;
    private const int Customers = 37;
    private const int Checkpoints = 12;
    private const int Restores = 3;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private static readonly Dictionary<string, string> BrokerSettings = new()
    {
        ["broker.session.timeout.ms"] = "60000",
    };

    /// <summary>The orders, with the time by which Kafka had acknowledged each.</summary>
    private readonly List<(string Order, DateTimeOffset Time)> _produced = [];

    [SkippableFact]
    public async Task Every_input_has_an_output_after_a_restore()
    {
        var skipReason = OrderCounter.SkipReason ?? TestDependencies.Current.SeaweedSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var store = await SeaweedServer.StartAsync(TestDependencies.Current, default);
        var location = SeaweedLocations.Of(store, "counter");

        var points = await BackUpUnderLoadAsync(location);
        var consumed = new List<long>();
        foreach (var point in points.Chunk(Checkpoints / Restores).Select(chunk => chunk[^1]))
            consumed.Add(await RestoreAndRestartAsync(location, point));

        // Offsets that stayed at the beginning would lose nothing either.
        Assert.True(consumed[^1] > consumed[0], "The backed-up offsets did not advance under load.");
    }

    private async Task<List<CheckpointSummary>> BackUpUnderLoadAsync(StorageLocation location)
    {
        await using var broker = await KafkaBroker.StartNewAsync(default, settings: BrokerSettings);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        await kafka.CreateTopicAsync(OrderCounter.Input, Partitions);
        await kafka.CreateTopicAsync(OrderCounter.Output, Partitions);
        await kafka.CommitAsync(OrderCounter.Group, OrderCounter.Input, 0, 0);
        await using var application = new OrderCounter(broker.BootstrapServers);
        await WaitForBothInstancesAsync(kafka, application);

        await using var backup = new BackupProcess();
        var settings = new BackupSettings { Owner = "streaming/counter", Interval = TimeSpan.FromSeconds(2) };
        await backup.StartAsync(BackupProcess.CreateJob(broker.BootstrapServers, location) with { Backup = settings });
        var finished = backup.WaitForAsync(report => report.Backup?.Recent.Count >= Checkpoints, timeout: Timeout);
        using var producer = kafka.CreateProducer();
        for (var turn = 0; !finished.IsCompleted; turn++)
        {
            var orders = Enumerable
                .Range(_produced.Count, 20)
                .Select(number => $"c{number % Customers}/{number}")
                .ToList();
            await SourceKafka.ProduceAsync(producer, OrderCounter.Input, turn % Partitions, orders);
            _produced.AddRange(orders.Select(order => (order, TimeProvider.System.GetUtcNow())));
            await Task.Delay(20);
        }

        application.AssertRunning();
        return [.. (await finished).Backup!.Recent.Take(Checkpoints)];
    }

    /// <returns>The number of inputs that the restored group had consumed.</returns>
    private async Task<long> RestoreAndRestartAsync(StorageLocation location, CheckpointSummary point)
    {
        await using var broker = await KafkaBroker.StartNewAsync(default, settings: BrokerSettings);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        await using var restore = new BackupProcess();
        var settings = new RestoreSettings
        {
            Id = $"at{point.Sequence}",
            Point = new RestorePoint { Checkpoint = point.Sequence },
        };
        await restore.StartAsync(
            BackupProcess.CreateJob(broker.BootstrapServers, location) with
            {
                Restore = settings,
            }
        );
        var report = await restore.WaitForAsync(
            current => current.Restore?.Phase >= RestorePhase.Completed,
            timeout: Timeout
        );
        Assert.Equal((RestorePhase.Completed, null), (report.Restore!.Phase, report.Fault));
        Assert.NotNull(await kafka.FindTopicAsync(OrderCounter.Repartition));

        var inputs = Read(kafka, OrderCounter.Input);
        Assert.Empty(_produced.Where(sent => sent.Time < point.Time).Select(sent => sent.Order).Except(inputs));
        using var member = kafka.CreateConsumer(new ConsumerConfig { GroupId = OrderCounter.Group });
        var partitions = Enumerable.Range(0, Partitions).Select(index => new TopicPartition(OrderCounter.Input, index));
        var consumed = member.Committed(partitions, Timeout).Sum(entry => Math.Max(entry.Offset.Value, 0));
        var restoredOutputs = Read(kafka, OrderCounter.Output).Count;

        var outputs = await ProcessToEndAsync(kafka, inputs);
        var missing = inputs.Except(outputs.Select(counted => counted.Order)).ToList();
        output.WriteLine(
            $"Checkpoint {point.Sequence}: {consumed} inputs were consumed and {restoredOutputs} outputs restored. "
                + $"After the restart, {inputs.Count} inputs have {outputs.Count} outputs, "
                + $"and {missing.Count} have none."
        );
        Assert.Empty(missing);
        var counts = outputs.ToLookup(counted => CustomerOf(counted.Order), counted => counted.Count);
        Assert.All(inputs.CountBy(CustomerOf), orders =>
            Assert.True(counts[orders.Key].Last() >= orders.Value, $"The state store lost orders of {orders.Key}.")
        );
        return consumed;
    }

    /// <summary>
    /// Appends a last order for each customer to each partition and to <paramref name="inputs"/>. Their outputs show
    /// that the application has passed all restored records.
    /// </summary>
    private static async Task<List<(int Count, string Order)>> ProcessToEndAsync(SourceKafka kafka, List<string> inputs)
    {
        await using var application = new OrderCounter(kafka.Connection.Bootstrap);
        await WaitForBothInstancesAsync(kafka, application);
        var lastOrders = new HashSet<string>();
        for (var partition = 0; partition < Partitions; partition++)
        {
            var orders = Enumerable.Range(0, Customers).Select(customer => $"c{customer}/last{partition}").ToList();
            await kafka.ProduceAsync(OrderCounter.Input, partition, orders);
            lastOrders.UnionWith(orders);
        }

        inputs.AddRange(lastOrders);
        return await Eventually.GetAsync(
            () =>
            {
                application.AssertRunning();
                var outputs = Read(kafka, OrderCounter.Output)
                    .Select(value => value.Split(' '))
                    .Select(parts => (Count: int.Parse(parts[0], CultureInfo.InvariantCulture), Order: parts[1]))
                    .ToList();
                return Task.FromResult(
                    lastOrders.IsSubsetOf(outputs.Select(counted => counted.Order)) ? outputs : null
                );
            },
            "the outputs of the last orders",
            Timeout
        );
    }

    private static Task WaitForBothInstancesAsync(SourceKafka kafka, OrderCounter application) =>
        Eventually.TrueAsync(
            async () =>
            {
                application.AssertRunning();
                var group = (
                    await kafka.Admin.DescribeConsumerGroupsAsync([OrderCounter.Group])
                ).ConsumerGroupDescriptions[0];
                return group.State == ConsumerGroupState.Stable
                    && group.Members.Count(member => member.Assignment.TopicPartitions is { Count: > 0 }) == 2;
            },
            "both instances to have tasks",
            Timeout
        );

    private static string CustomerOf(string order) => order.Split('/')[0];

    private static List<string> Read(SourceKafka kafka, string topic) =>
        [
            .. Enumerable
                .Range(0, Partitions)
                .SelectMany(index => kafka.Consume(topic, index))
                .Select(record => record.Value),
        ];
}
