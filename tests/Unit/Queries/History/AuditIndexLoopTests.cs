using Confluent.Kafka;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Feed;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Clients.Bus;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Queries.History;

public sealed class AuditIndexLoopTests : IAsyncLifetime, IDisposable
{
    private static readonly Viewer All = Viewer.Unrestricted;

    private readonly LiveUpdates _live = new();
    private readonly MemoryEventTopic _topic = new();
    private readonly HistoryLog _log = new();
    private readonly AuditIndex _index;
    private AuditIndexLoop? _loop;

    public AuditIndexLoopTests() => _index = new AuditIndex(TimeProvider.System, _live);

    private AuditIndexStatus Status => _index.StatusFor(All);

    private string Subjects =>
        string.Join(", ", _index.Commits(All, new CommitFilter(), 0, 50).Items.Select(commit => commit.Subject));

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => _loop?.StopAsync(CancellationToken.None) ?? Task.CompletedTask;

    public void Dispose()
    {
        _loop?.Dispose();
        _index.Dispose();
        _topic.Dispose();
    }

    [Fact]
    public async Task Loop_loads_and_follows_a_Kafka_topic()
    {
        using var bus = MockBus.Start();
        var name = bus.CreateOptions("events", "").Topic;
        using var producer = new ProducerBuilder<string, byte[]>(
            new ProducerConfig { BootstrapServers = bus.BootstrapServers }
        ).Build();
        Task PublishAsync(string subject)
        {
            _log.Observe(subject);
            var record = _log.Records[^1];
            return producer.ProduceAsync(name, new() { Key = record.Key, Value = record.Bytes.ToArray() });
        }

        var properties = new Dictionary<string, string> { ["fetch.wait.max.ms"] = "20" };
        var options = new AuditIndexOptions
        {
            FindTopicAsync = _ => Task.FromResult(new EventTopicTarget(bus.BootstrapServers, name, properties)),
        };
        await PublishAsync("First");
        await StartAsync(new KafkaEventTopicConnector(options, NullLogger<AuditLogReader>.Instance));
        await WaitUntilAsync(() => Status.State == AuditIndexState.Live);
        Assert.Equal("First", Subjects);

        await PublishAsync("Second");

        await WaitUntilAsync(() => Subjects == "Second, First");
        Assert.Null(Status.RestartedAt);
        await DisposeAsync();
    }

    [Fact]
    public async Task Outage_is_reported_and_the_loop_continues_where_it_stopped()
    {
        await LoadAsync("First");

        _topic.Outage = "no broker at events:9092 responds";
        await WaitUntilAsync(() => Status.State == AuditIndexState.Unavailable);
        Assert.Equal("First", Subjects);
        Assert.Contains("events:9092", _index.ProblemFor(All)!.Message, StringComparison.Ordinal);
        Assert.NotNull(Status.LastReadAt);
        var limited = _index.ProblemFor(Viewer.OfNamespaces("streaming"))!;
        Assert.DoesNotContain("events:9092", limited.Message, StringComparison.Ordinal);
        _log.Observe("Second");
        _topic.Records = _log.Records;
        _topic.Outage = null;

        await WaitUntilAsync(() => Status.State == AuditIndexState.Live);
        Assert.Equal(("Second, First", null), (Subjects, Status.RestartedAt));
    }

    [Fact]
    public async Task Unknown_topic_id_does_not_count_as_a_new_topic()
    {
        _topic.Id = null;
        await LoadAsync("First");

        foreach (var id in new[] { "first", null, "first" })
        {
            _topic.Id = id;
            _topic.Outage = "no broker responds";
            await WaitUntilAsync(() => Status.State == AuditIndexState.Unavailable);
            _topic.Outage = null;
            await WaitUntilAsync(() => Status.State == AuditIndexState.Live);
        }

        Assert.Equal(("First", null), (Subjects, Status.RestartedAt));
    }

    [Theory]
    [InlineData(1, "New 0")]
    [InlineData(3, "New 2, New 1, New 0")]
    public async Task Topic_that_is_recreated_during_an_outage_is_indexed_again(int commits, string expected)
    {
        await LoadAsync("First", "Second");
        _topic.Outage = "the topic does not exist";
        await WaitUntilAsync(() => Status.State == AuditIndexState.Unavailable);

        var replacement = new HistoryLog();
        for (var i = 0; i < commits; i++)
            replacement.Observe($"New {i}");
        _topic.Records = replacement.Records;
        _topic.Outage = null;

        await WaitUntilAsync(() => Status.State == AuditIndexState.Live);
        Assert.Equal(expected, Subjects);
        Assert.NotNull(Status.RestartedAt);
    }

    [Fact]
    public async Task Truncation_is_noticed_while_the_loop_follows()
    {
        await LoadAsync("First", "Second");

        _topic.Records = _log.Records.RemoveAt(1);

        await WaitUntilAsync(() => Status is { State: AuditIndexState.Live, RestartedAt: not null });
        Assert.Equal("First", Subjects);
    }

    [Fact]
    public async Task Added_partition_is_followed()
    {
        await LoadAsync("First");
        _log.Observe("Second");

        _topic.Partitions = 4;
        _topic.Records = _topic.Records.Add(_log.Records[1] with { Partition = 3, Offset = 0 });

        await WaitUntilAsync(() => Subjects == "Second, First");
        Assert.Null(Status.RestartedAt);
    }

    private async Task LoadAsync(params string[] subjects)
    {
        foreach (var subject in subjects)
            _log.Observe(subject);
        _topic.Records = _log.Records;
        await StartAsync(_topic);
        await WaitUntilAsync(() => Status.State == AuditIndexState.Live);
    }

    private Task StartAsync(IEventTopicConnector connector)
    {
        _loop = new AuditIndexLoop(_index, connector, TimeProvider.System, NullLogger<AuditIndexLoop>.Instance)
        {
            CheckInterval = TimeSpan.FromMilliseconds(20),
        };
        return _loop.StartAsync(CancellationToken.None);
    }

    private async Task WaitUntilAsync(Func<bool> condition)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        for (var version = _live.Version; !condition(); version = _live.Version)
            await _live.WaitAsync(All, version, deadline.Token);
    }
}
