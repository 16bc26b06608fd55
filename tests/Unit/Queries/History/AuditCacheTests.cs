using System.Security.Cryptography;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Feed;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using static GitOpsKafka.Tests.Support.Events.HistoryLog;

namespace GitOpsKafka.Tests.Unit.Queries.History;

public sealed class AuditCacheTests : IDisposable
{
    /// <summary>A restart reads the last cached record of each partition, and the block that was only in memory.</summary>
    private const int MaxRecordsOfRestart = 60;

    private static readonly Viewer All = Viewer.Unrestricted;

    private readonly TempFolder _folder = new("audit-cache");
    private readonly MemoryEventTopic _topic = new();
    private readonly HistoryLog _log = LogOf("Commit");
    private AuditIndexLimits _limits;

    public AuditCacheTests()
    {
        _limits = new AuditIndexLimits(_folder.Path, 10_000);
        _topic.Records = _log.Records;
    }

    private string DatabasePath => Path.Combine(_folder.Path, "gitopskafka-audit", "index.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Restart_reads_only_the_newest_records_and_gives_the_same_results()
    {
        await LoadAsync();
        _log.Apply(RequestOf(_log.Observe("While the console was stopped"), Orders));
        _log.Copy(_log.Records[0]);
        _topic.Records = _log.Records;

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());

        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Fact]
    public async Task Index_works_without_the_native_library()
    {
        _limits = _limits with { HasSqlite = false };

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());

        Assert.False(File.Exists(DatabasePath));
    }

    [Fact]
    public async Task Events_are_not_written_through_a_link()
    {
        var target = _folder.CreateFolder("elsewhere");
        Directory.CreateSymbolicLink(Path.GetDirectoryName(DatabasePath)!, target);

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());

        Assert.Empty(Directory.GetFiles(target));
    }

    [Theory]
    [InlineData("another topic")]
    [InlineData("one partition was rewritten")]
    [InlineData("truncated")]
    [InlineData("oldest records deleted")]
    [InlineData("cached records compacted")]
    [InlineData("empty")]
    public async Task Cache_of_records_that_the_topic_no_longer_has_is_discarded(string change)
    {
        await LoadAsync();
        var records = _log.Records;
        var other = LogOf("Other").Records;
        var partition = records[^1].Partition;
        _topic.Records = change switch
        {
            "another topic" => other,
            "one partition was rewritten" =>
            [
                .. records.Where(record => record.Partition != partition),
                .. other.Where(record => record.Partition == partition),
            ],
            "truncated" => records.GetRange(0, 100),
            "oldest records deleted" => records.RemoveRange(0, 100),
            "cached records compacted" => records.RemoveRange(100, records.Count - 110),
            _ => [],
        };

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());
    }

    [Fact]
    public async Task Cache_of_a_recreated_topic_with_the_same_last_records_is_discarded()
    {
        await LoadAsync();
        RecreateTopicWithoutOneRecord();

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());
        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Fact]
    public async Task Cache_is_not_used_without_a_topic_id()
    {
        _topic.Id = null;
        await LoadAsync();
        _topic.Records = _log.Records.RemoveAt(100);

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());
    }

    [Fact]
    public async Task Index_starts_over_when_the_topic_id_becomes_known()
    {
        _topic.Id = null;
        await using (var console = new IndexProcess(_limits, _topic))
        {
            await console.WaitForAsync(AuditIndexState.Live);

            RecreateTopicWithoutOneRecord();

            await console.WaitForResultsAsync(ResultsWithoutCache());
        }

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());
        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("first")]
    public async Task Verification_corrects_the_index_of_a_recreated_topic_without_an_id(string? earlierId)
    {
        _topic.Id = earlierId;
        await LoadAsync();
        await using var console = new IndexProcess(_limits, _topic);
        await console.WaitForAsync(AuditIndexState.Live);
        _topic.Id = null;

        foreach (var removed in new[] { 100, 50 })
        {
            _topic.Records = _topic.Records.RemoveAt(removed);
            await console.VerifyAsync(_topic);

            await console.WaitForResultsAsync(ResultsWithoutCache());
        }

        Assert.NotNull(console.Index.StatusFor(All).RestartedAt);
    }

    [Fact]
    public async Task Index_is_kept_if_only_the_verifier_cannot_read_the_topic_id()
    {
        await LoadAsync();
        await using var console = new IndexProcess(_limits, _topic);
        await console.WaitForAsync(AuditIndexState.Live);

        await console.VerifyAsync(new MemoryEventTopic { Id = null, Records = _topic.Records });

        await Eventually.TrueAsync(() => Task.FromResult(console.Index.Doubt == IndexDoubt.None), "the next check");
        await console.WaitForAsync(AuditIndexState.Live);
        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Fact]
    public async Task Running_console_notices_a_recreated_topic_with_the_same_last_records()
    {
        await using (var console = new IndexProcess(_limits, _topic))
        {
            await console.WaitForAsync(AuditIndexState.Live);

            RecreateTopicWithoutOneRecord();

            await Eventually.TrueAsync(
                () => Task.FromResult(console.Index.StatusFor(All).RestartedAt is not null),
                "the index to start over"
            );
            await console.WaitForAsync(AuditIndexState.Live);
            Assert.Equal(ResultsWithoutCache(), ResultsOf(console.Index));
        }

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());
        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Fact]
    public async Task Cache_is_hidden_until_Kafka_has_confirmed_it()
    {
        var expected = await LoadAsync();
        _topic.Outage = "no broker responds";

        await using var console = new IndexProcess(_limits, _topic);
        await console.WaitForAsync(AuditIndexState.Unavailable);

        Assert.Equal(0, console.Index.Events(All, new EventFilter(), 0, 10).Total);
        Assert.Empty(console.Index.Scopes);
        _topic.Outage = null;
        await console.WaitForAsync(AuditIndexState.Live);
        Assert.Equal(expected, ResultsOf(console.Index));
        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("not a database")]
    [InlineData("cut off")]
    [InlineData("other limits")]
    [InlineData("DELETE FROM blocks WHERE number = 2")]
    [InlineData("UPDATE blocks SET payloads = (SELECT payloads FROM blocks WHERE number = 1) WHERE number = 2")]
    [InlineData("UPDATE blocks SET entries = (SELECT entries FROM blocks WHERE number = 1) WHERE number = 2")]
    [InlineData("ALTER TABLE blocks DROP COLUMN checksum")]
    public async Task Unusable_file_is_rebuilt(string damage)
    {
        var expected = await LoadAsync();
        Damage(damage);

        Assert.Equal(expected, await LoadAsync());
        Assert.Equal(_log.Records.Count, _topic.LastReadCount);

        Assert.Equal(expected, await LoadAsync());
        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Fact]
    public async Task Index_works_if_its_directory_cannot_be_created()
    {
        File.WriteAllText(Path.GetDirectoryName(DatabasePath)!, "a file in the way");

        Assert.Equal(ResultsWithoutCache(), await LoadAsync());
    }

    [Fact]
    public async Task File_that_is_damaged_while_the_console_runs_is_rebuilt()
    {
        // The records must exceed the page cache of SQLite, which would hide the damage.
        for (var i = 0; i < 400; i++)
            _log.Append(0, "", RandomNumberGenerator.GetBytes(16 * 1024));
        _topic.Records = _log.Records;
        await using var console = new IndexProcess(_limits, _topic);
        await console.WaitForAsync(AuditIndexState.Live);

        File.WriteAllBytes(DatabasePath, new byte[new FileInfo(DatabasePath).Length]);

        Assert.Throws<IOException>(() => ResultsOf(console.Index));
        await Eventually.TrueAsync(() => Task.FromResult(console.Index.Damage is null), "the index to start over");
        await console.WaitForAsync(AuditIndexState.Live);
        Assert.Equal(ResultsWithoutCache(), ResultsOf(console.Index));
    }

    [Fact]
    public async Task Second_process_in_the_same_directory_does_not_affect_the_cache()
    {
        var expected = ResultsWithoutCache();
        await using (var first = new IndexProcess(_limits, _topic))
        {
            await first.WaitForAsync(AuditIndexState.Live);
            var otherTopic = new MemoryEventTopic { Records = LogOf("Other").Records };
            await using var second = new IndexProcess(_limits, otherTopic);
            await second.WaitForAsync(AuditIndexState.Live);

            Assert.Equal(expected, ResultsOf(first.Index));
            Assert.Contains("Other 0", ResultsOf(second.Index), StringComparison.Ordinal);
        }

        Assert.Equal(expected, await LoadAsync());
        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
    }

    [Fact]
    public async Task Restart_reports_the_events_that_were_dropped_before_it()
    {
        _limits = _limits with { MaxEvents = 200 };
        await LoadAsync();

        await using var console = new IndexProcess(_limits, _topic);
        await console.WaitForAsync(AuditIndexState.Live);

        Assert.InRange(_topic.LastReadCount, 1, MaxRecordsOfRestart);
        var events = console.Index.Events(All, new EventFilter(), 0, int.MaxValue).Items;
        Assert.InRange(events.Length, 150, 200);
        Assert.Equal(
            _log.Records.TakeLast(events.Length).Select(record => record.Timestamp),
            events.Reverse().Select(item => item.Time)
        );
        Assert.Equal(events[^1].Time.AddSeconds(-1), console.Index.StatusFor(All).DroppedUntil);
    }

    [Fact]
    public void Binary_form_of_an_entry_keeps_every_property()
    {
        var origin = new ChangeOrigin(ChangeOperation.Delete, RiskClass.DataLoss, "drift")
        {
            Fields = "spec.partitions",
            Creator = Source,
        };
        var facts = new EventFacts(ulong.MaxValue, SampleEvents.Noon, "change.blocked", Orders)
        {
            Role = EventRole.Blocked,
            ChangeId = "c1",
            Origin = origin,
            Person = "Åsa",
            Commit = new CommitFacts(Source, "4f2a", "Ada", "Grow orders") { Sequence = 7, NewerCommits = 2 },
            ClientImpact = 7,
            Creations = [$"{Invoices}", null!],
        };
        var entry = new IndexEntry(3, 1L << 40, Producer, 9, facts);
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        using var reader = new BinaryReader(stream);

        entry.Write(writer);
        stream.Position = 0;

        var json = JsonSerializer.Serialize(entry);
        Assert.Equal(json, JsonSerializer.Serialize(IndexEntry.Read(reader)));
        // A new property must get a value above, so that this test covers it.
        Assert.DoesNotMatch(@""":(null|0|false|"""")[,}]", json);
    }

    private static HistoryLog LogOf(string subject)
    {
        var log = new HistoryLog();
        log.Copy(log.Publish(RequestOf(CommitOf(subject), Orders)));
        log.Append(0, "", "not JSON"u8.ToArray());
        foreach (var data in SampleEvents.OneOfEach)
            log.Publish(data);
        for (var i = 0; i < 50; i++)
        {
            var commit = log.Observe($"{subject} {i}");
            log.Fail(RequestOf(commit, Invoices, i));
            log.Drift(commit, Orders, i);
        }

        return log;
    }

    private static string ResultsOf(AuditIndex index)
    {
        var text = new StringBuilder();
        foreach (var viewer in new[] { All, Viewer.OfNamespaces("payments") })
        {
            object[] results =
            [
                index.Events(viewer, new EventFilter(), 0, int.MaxValue),
                index.Changes(viewer, new ChangeFilter(), 0, int.MaxValue),
                index.Commits(viewer, new CommitFilter(), 0, int.MaxValue),
                index.NamespacesFor(viewer),
                index.StatusFor(viewer) with
                {
                    RestartedAt = null,
                },
                index.Read(store => new { store.Coverage.Start, store.Coverage.HasLostEvents }),
            ];
            text.AppendLine(JsonSerializer.Serialize(results));
        }

        return text.ToString();
    }

    private string ResultsWithoutCache()
    {
        using var index = new AuditIndex(TimeProvider.System);
        _topic.Records.ForEach(index.Add);
        index.ReportLive();
        return ResultsOf(index);
    }

    private async Task<string> LoadAsync()
    {
        await using var console = new IndexProcess(_limits, _topic);
        await console.WaitForAsync(AuditIndexState.Live);
        return ResultsOf(console.Index);
    }

    private void RecreateTopicWithoutOneRecord()
    {
        _topic.Records = _log.Records.RemoveAt(100);
        _topic.Id = "second";
    }

    private void Damage(string damage)
    {
        switch (damage)
        {
            case "missing":
                File.Delete(DatabasePath);
                break;
            case "not a database":
                File.WriteAllText(DatabasePath, new string('x', 10_000));
                break;
            case "cut off":
                File.WriteAllBytes(DatabasePath, File.ReadAllBytes(DatabasePath)[..^5000]);
                break;
            case "other limits":
                _limits = _limits with { MaxEvents = 20_000 };
                break;
            default:
                using (var connection = new SqliteConnection($"Data Source={DatabasePath};Pooling=false"))
                {
                    connection.Open();
                    using var command = new SqliteCommand(damage, connection);
                    command.ExecuteNonQuery();
                }

                break;
        }
    }

    /// <summary>The index and the loop of one console process.</summary>
    private sealed class IndexProcess : IAsyncDisposable
    {
        private readonly LiveUpdates _live = new();
        private readonly AuditIndexLoop _loop;
        private readonly Task _started;

        public IndexProcess(AuditIndexLimits limits, MemoryEventTopic topic)
        {
            Index = new AuditIndex(TimeProvider.System, _live, limits);
            _loop = new AuditIndexLoop(Index, topic, TimeProvider.System, NullLogger<AuditIndexLoop>.Instance)
            {
                CheckInterval = TimeSpan.FromMilliseconds(20),
            };
            _started = _loop.StartAsync(CancellationToken.None);
        }

        public AuditIndex Index { get; }

        public async Task WaitForAsync(AuditIndexState state)
        {
            using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
            await _started.WaitAsync(deadline.Token);
            for (var version = _live.Version; Index.StatusFor(All).State != state; version = _live.Version)
                await _live.WaitAsync(All, version, deadline.Token);
        }

        public Task WaitForResultsAsync(string expected) =>
            Eventually.TrueAsync(() => Task.FromResult(ResultsOf(Index) == expected), "the index to match the topic");

        public Task VerifyAsync(MemoryEventTopic topic) =>
            new BackgroundVerifier(
                topic,
                Index,
                new AuditIndexOptions { FindTopicAsync = _ => throw new NotSupportedException() },
                new VerificationMonitor(),
                TimeProvider.System,
                NullLogger<BackgroundVerifier>.Instance
            ).RunOnceAsync(CancellationToken.None);

        public async ValueTask DisposeAsync()
        {
            await _loop.StopAsync(CancellationToken.None);
            _loop.Dispose();
            Index.Dispose();
        }
    }
}
