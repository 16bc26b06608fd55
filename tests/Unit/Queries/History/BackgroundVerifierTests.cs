using System.Security.Cryptography;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using static GitOpsKafka.Tests.Support.Events.HistoryLog;

namespace GitOpsKafka.Tests.Unit.Queries.History;

public sealed class BackgroundVerifierTests : IDisposable
{
    private readonly FakeTimeProvider _time = new(SampleEvents.Noon);
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly MemoryEventTopic _topic = new();
    private readonly HistoryLog _log = new();
    private readonly VerificationMonitor _monitor = new();
    private readonly AuditIndex _index = new(TimeProvider.System);
    private readonly BackgroundVerifier _verifier;
    private SignedCheckpoint? _checkpoint;

    public BackgroundVerifierTests()
    {
        var options = new AuditIndexOptions
        {
            FindTopicAsync = _ => throw new NotSupportedException(),
            ReadCheckpointAsync = _ =>
                Task.FromResult(new CheckpointEvidence(_checkpoint, _checkpoint is null ? "it does not exist" : null)),
        };
        _verifier = new BackgroundVerifier(
            _topic,
            _index,
            options,
            _monitor,
            _time,
            NullLogger<BackgroundVerifier>.Instance
        );
        Publish("First");
        Sign(_log.Head);
    }

    private VerificationResult Result => _monitor.State.Result!;

    private VerificationStatus Status =>
        VerificationSummary.Of(_monitor.State, new AuditIndexStatus(AuditIndexState.Live), _time.GetUtcNow()).Status;

    public void Dispose()
    {
        _topic.Dispose();
        _key.Dispose();
        _index.Dispose();
    }

    [Fact]
    public async Task New_records_and_checkpoints_are_verified_without_reading_the_whole_log()
    {
        await VerifyAsync();
        Publish("Second");
        Sign(_log.Head);
        var signedAt = _time.GetUtcNow();
        Publish("Third");

        await VerifyAsync();

        Assert.Equal((VerificationStatus.Intact, 1), (Status, _topic.FullReads));
        Assert.Equal((12, _time.GetUtcNow()), (Result.Report.Records, Result.VerifiedAt));
        Assert.Equal(AuditLogVerifier.Verify(_log.Records).Chains.ToList(), Result.Report.Chains.ToList());
        Assert.Equal((signedAt, 4), (Result.Checkpoint!.SignedAt!.Value, (int)Result.Checkpoint.UnsignedEvents!));
    }

    [Theory]
    [InlineData("altered", typeof(AuditLogFinding.Altered))]
    [InlineData("inserted", typeof(AuditLogFinding.Inserted))]
    [InlineData("garbage", typeof(AuditLogFinding.Malformed))]
    [InlineData("truncated", typeof(AuditLogFinding.Missing))]
    [InlineData("expired", typeof(AuditLogFinding.Removed))]
    [InlineData("signed tail is missing", typeof(AuditLogFinding.Missing))]
    [InlineData("signed head differs", typeof(AuditLogFinding.Rewritten))]
    [InlineData("signature is invalid", typeof(AuditLogFinding.InvalidCheckpoint))]
    public async Task Tampering_after_the_first_verification_is_found(string tampering, Type finding)
    {
        await VerifyAsync();
        Assert.Equal(VerificationStatus.Intact, Status);

        Tamper(tampering);
        await VerifyAsync();

        Assert.Equal(VerificationStatus.NotIntact, Status);
        Assert.Contains(Result.Report.Findings, finding.IsInstanceOfType);
    }

    [Fact]
    public async Task Recreated_topic_with_the_same_offsets_is_verified_again()
    {
        await VerifyAsync();
        Tamper("replaced");
        _topic.Id = "second";

        await VerifyAsync();

        Assert.Equal(VerificationStatus.NotIntact, Status);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("first")]
    public async Task Without_a_topic_id_only_a_read_of_the_whole_log_renews_the_result(string? earlierId)
    {
        _topic.Id = earlierId;
        await VerifyAsync();
        var verifiedAt = Result.VerifiedAt;
        _topic.Id = null;
        Tamper("replaced");

        await VerifyAsync();
        Assert.Equal((verifiedAt, 1), (Result.VerifiedAt, _topic.FullReads));
        _time.Advance(TimeSpan.FromMinutes(9));
        await VerifyAsync();

        Assert.Equal(VerificationStatus.NotIntact, Status);
    }

    [Theory]
    [InlineData(null, 2)]
    [InlineData("first", 1)]
    public async Task Outage_causes_a_read_of_the_whole_log_only_without_a_topic_id(string? id, int fullReads)
    {
        _topic.Id = id;
        await VerifyAsync();

        _index.ReportUnavailable("the topic does not exist", null);
        await VerifyAsync();
        await VerifyAsync();

        Assert.Equal((VerificationStatus.Intact, fullReads), (Status, _topic.FullReads));
    }

    [Fact]
    public async Task Result_is_in_doubt_as_soon_as_the_index_has_seen_a_replaced_topic()
    {
        await VerifyAsync();
        var index = new AuditIndexStatus(AuditIndexState.Live) { RestartedAt = _time.GetUtcNow().AddSeconds(1) };
        VerificationStatus Current() => VerificationSummary.Of(_monitor.State, index, _time.GetUtcNow()).Status;

        Assert.Equal(VerificationStatus.Rechecking, Current());
        await VerifyAsync();

        Assert.Equal(VerificationStatus.Intact, Current());
    }

    [Fact]
    public async Task Replaced_topic_without_an_id_is_in_doubt_until_the_whole_log_is_read()
    {
        _topic.Id = null;
        _time.AutoAdvanceAmount = TimeSpan.FromSeconds(20);
        await VerifyAsync();
        _time.AutoAdvanceAmount = TimeSpan.Zero;

        _index.Clear(topicId: null, wasTopicReplaced: true);
        await VerifyAsync();

        Assert.Equal((VerificationStatus.Rechecking, 1), (Status, _topic.FullReads));
    }

    [Fact]
    public async Task Topic_id_that_becomes_readable_renews_the_result_only_after_a_read_of_the_whole_log()
    {
        _topic.Id = null;
        await VerifyAsync();
        var verifiedAt = Result.VerifiedAt;
        _topic.Id = "first";

        await VerifyAsync();
        Assert.Equal((VerificationStatus.Intact, verifiedAt), (Status, Result.VerifiedAt));
        _time.Advance(TimeSpan.FromMinutes(9));
        await VerifyAsync();
        await VerifyAsync();

        Assert.Equal((_time.GetUtcNow(), 2), (Result.VerifiedAt, _topic.FullReads));
    }

    [Fact]
    public async Task Topic_id_that_is_briefly_unreadable_causes_no_read_of_the_whole_log()
    {
        foreach (var id in new[] { "first", null, "first" })
        {
            _topic.Id = id;
            await VerifyAsync();
        }

        Assert.Equal((_time.GetUtcNow(), 1), (Result.VerifiedAt, _topic.FullReads));
    }

    [Theory]
    [InlineData("replaced", true)]
    [InlineData("garbage", false)]
    [InlineData("expired", false)]
    public async Task Without_a_topic_id_the_index_is_rejected_only_if_its_records_differ(string change, bool differs)
    {
        _topic.Id = null;
        _topic.Records.ForEach(_index.Add);
        Tamper(change);

        await VerifyAsync();

        Assert.Equal(differs ? IndexDoubt.RecordsDiffer : IndexDoubt.None, _index.Doubt);
    }

    [Fact]
    public async Task Findings_stay_while_new_records_are_verified()
    {
        Tamper("garbage");
        await VerifyAsync();
        Publish("Second");

        await VerifyAsync();

        Assert.Equal((VerificationStatus.NotIntact, 9, 1), (Status, Result.Report.Records, _topic.FullReads));
    }

    [Fact]
    public async Task Duplicate_is_harmless()
    {
        await VerifyAsync();
        _topic.Records = _topic.Records.Add(_log.Copy(_log.Records[1]));

        await VerifyAsync();

        Assert.Equal(VerificationStatus.Intact, Status);
        Assert.IsType<AuditLogFinding.Repeated>(Assert.Single(Result.Report.Findings));
    }

    [Theory]
    [InlineData(true, VerificationStatus.Intact)]
    [InlineData(false, VerificationStatus.NotIntact)]
    public async Task Event_may_be_in_flight_for_one_round(bool arrives, VerificationStatus expected)
    {
        await VerifyAsync();
        Publish("Second");
        // The source and the topic are in different partitions.
        _topic.Records = _log.Records.RemoveAt(4);
        await VerifyAsync();
        Assert.Equal((VerificationStatus.Intact, 1), (Status, _topic.FullReads));

        if (arrives)
            _topic.Records = _log.Records;
        await VerifyAsync();

        Assert.Equal((expected, arrives ? 1 : 2), (Status, _topic.FullReads));
    }

    [Fact]
    public async Task Old_record_that_was_modified_in_place_is_found_by_the_daily_read()
    {
        await VerifyAsync();
        var altered = new HistoryLog().Copy(_log.Records[0], "Ada Lovelace", "Eve");
        _topic.Records = _log.Records.SetItem(0, altered);

        _time.Advance(BackgroundVerifier.FullReadInterval);
        await VerifyAsync();

        Assert.IsType<AuditLogFinding.Altered>(Assert.Single(Result.Report.Findings));
    }

    [Fact]
    public async Task Slow_verification_is_not_repeated_immediately_and_the_result_is_in_doubt_meanwhile()
    {
        _time.AutoAdvanceAmount = TimeSpan.FromMinutes(1);
        await VerifyAsync();
        _time.AutoAdvanceAmount = TimeSpan.Zero;
        Tamper("garbage");

        await VerifyAsync();
        Assert.Equal((VerificationStatus.Rechecking, 1), (Status, _topic.FullReads));
        _time.Advance(TimeSpan.FromMinutes(10));
        await VerifyAsync();

        Assert.Equal(VerificationStatus.NotIntact, Status);
    }

    [Fact]
    public async Task Outage_keeps_the_result_and_its_age()
    {
        await VerifyAsync();
        var verifiedAt = Result.VerifiedAt;

        _topic.Outage = "no broker responds";
        await VerifyAsync();
        Assert.Equal((verifiedAt, "no broker responds"), (Result.VerifiedAt, _monitor.State.Problem));
        Assert.Equal(VerificationStatus.Unknown, Status);
        _topic.Outage = null;
        await VerifyAsync();

        Assert.Equal((_time.GetUtcNow(), null, 1), (Result.VerifiedAt, _monitor.State.Problem, _topic.FullReads));
    }

    private void Tamper(string tampering)
    {
        var next = new HistoryLog();
        next.Apply(RequestOf(next.Observe("First"), Orders));
        next.Observe("Second");
        switch (tampering)
        {
            case "altered":
                _topic.Records = _topic.Records.Add(_log.Copy(next.Records[^1], "Ada Lovelace", "Eve"));
                break;
            case "inserted":
                _topic.Records = _topic.Records.Add(_log.Copy(_log.Records[0], "Ada Lovelace", "Eve"));
                break;
            case "garbage":
                _topic.Records = _topic.Records.Add(_log.Append(0, "", "not JSON"u8.ToArray()));
                break;
            case "replaced":
                _topic.Records = _topic.Records.SetItem(1, _topic.Records[1] with { Bytes = "not JSON"u8.ToArray() });
                break;
            case "truncated":
                _topic.Records = _topic.Records.RemoveAt(3);
                break;
            case "expired":
                _topic.Records = _topic.Records.RemoveAt(1);
                break;
            case "signed tail is missing":
                Sign(next.Head);
                break;
            case "signed head differs":
                Sign(next.Head);
                Publish("Rewritten");
                break;
            default:
                _checkpoint = _checkpoint! with { Signature = "AAAA" };
                break;
        }
    }

    private void Publish(string subject)
    {
        _log.Apply(RequestOf(_log.Observe(subject), Orders));
        _topic.Records = _log.Records;
    }

    private void Sign(ChainHead head)
    {
        var recorded = new RecordedHead(head.Producer, head.Sequence, head.Chain, _log.Now);
        var offsets = ImmutableSortedDictionary<int, long>.Empty;
        var checkpoint = new AuditCheckpoint(1, SampleEvents.Noon, _time.GetUtcNow(), null, offsets, [recorded]);
        _checkpoint = SignedCheckpoint.Sign(checkpoint, _key);
    }

    private Task VerifyAsync()
    {
        _time.Advance(TimeSpan.FromSeconds(30));
        return _verifier.RunOnceAsync(CancellationToken.None);
    }
}
