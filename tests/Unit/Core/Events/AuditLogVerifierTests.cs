using CsCheck;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Core.Events;

public sealed class AuditLogVerifierTests
{
    [Fact]
    public void Unmodified_audit_log_has_no_findings() =>
        SampleAuditLog.Generator.Sample(
            auditLog =>
            {
                var report = AuditLogVerifier.Verify(auditLog, SampleAuditLog.Heads(auditLog));

                Assert.Empty(report.Findings);
                Assert.Equal(auditLog.Length, report.Chains.Sum(chain => chain.Count));
                Assert.All(report.Chains, chain => Assert.Equal((1, chain.Count), (chain.First, chain.Head.Sequence)));
            },
            iter: 100
        );

    [Theory]
    [InlineData(20)]
    [InlineData(1000)]
    public void Verifier_retains_only_the_first_event_of_each_producer_in_a_complete_log(int events)
    {
        var verifier = new AuditLogVerifier([]);

        foreach (
            var record in SampleAuditLog.Build([.. Enumerable.Range(0, events).Select(i => (i % 3 == 0, i % 7, i % 4))])
        )
            verifier.Add(record);

        Assert.Equal(2, verifier.RetainedRecords);
        Assert.Equal(events, verifier.CreateReport()!.Chains.Sum(chain => chain.Count));
    }

    [Fact]
    public void Flipped_bit_is_detected_and_located() =>
        Gen.Select(SampleAuditLog.Generator, Gen.Int[0, 9999], Gen.Int[0, 99999], Gen.Int[0, 7])
            .Sample(
                (auditLog, recordIndex, byteIndex, bit) =>
                {
                    var target = auditLog[recordIndex % auditLog.Length];
                    var bytes = target.Bytes.ToArray();
                    bytes[byteIndex % bytes.Length] ^= (byte)(1 << bit);

                    var report = AuditLogVerifier.Verify(
                        auditLog.Select(record => record == target ? record with { Bytes = bytes } : record)
                    );

                    Assert.False(report.IsIntact);
                    Assert.Contains(report.Findings, finding => RefersTo(finding, target));
                },
                iter: 2000
            );

    [Fact]
    public void Change_to_any_byte_of_an_event_is_detected()
    {
        var auditLog = SampleAuditLog.Build((false, 1, 0), (false, 1, 2), (false, 1, 1));
        for (var i = 0; i < auditLog[1].Bytes.Length; i++)
        {
            var bytes = auditLog[1].Bytes.ToArray();
            bytes[i] ^= 0x20;

            var report = AuditLogVerifier.Verify([auditLog[0], auditLog[1] with { Bytes = bytes }, auditLog[2]]);

            Assert.Contains(report.Findings, finding => RefersTo(finding, auditLog[1]));
        }
    }

    [Fact]
    public void Altered_event_is_the_only_finding()
    {
        var auditLog = SampleAuditLog.Build((false, 0, 3), (false, 1, 3), (false, 0, 4), (true, 0, 1), (false, 0, 5));
        var forged = SampleAuditLog.Envelope(auditLog[1]) with { Source = "/mallory" };

        var report = AuditLogVerifier.Verify(
            auditLog.Select((record, i) => i == 1 ? record with { Bytes = EventCodec.Encode(forged) } : record)
        );

        var altered = Assert.IsType<AuditLogFinding.Altered>(Assert.Single(report.Findings));
        Assert.Equal(
            new AuditLogPosition(auditLog[1].Partition, auditLog[1].Offset, forged.Producer, forged.Sequence),
            altered.Position
        );
    }

    [Fact]
    public void Altered_chain_value_is_the_only_finding()
    {
        var auditLog = SampleAuditLog.Build((false, 0, 3), (false, 0, 4), (false, 0, 5));
        var forged = SampleAuditLog.Envelope(auditLog[1]) with { Chain = new string('b', 64) };

        var report = AuditLogVerifier.Verify([
            auditLog[0],
            auditLog[1] with
            {
                Bytes = EventCodec.Encode(forged),
            },
            auditLog[2],
        ]);

        Assert.Equal(2, Assert.IsType<AuditLogFinding.Altered>(Assert.Single(report.Findings)).Position.Sequence);
    }

    [Fact]
    public void Altered_event_with_a_recomputed_chain_value_is_detected_at_the_next_link()
    {
        var auditLog = SampleAuditLog.Build((false, 0, 3), (false, 0, 4), (false, 0, 5));
        var first = SampleAuditLog.Envelope(auditLog[0]);
        var forged = SampleAuditLog.Seal(0, 6, new ChainHead(first.Producer, first.Sequence, first.Chain));

        var report = AuditLogVerifier.Verify([auditLog[0], SampleAuditLog.Record(forged, 0, 1), auditLog[2]]);

        var altered = Assert.IsType<AuditLogFinding.Altered>(Assert.Single(report.Findings));
        Assert.Equal((3, 2), (altered.Position.Sequence, altered.Previous!.Sequence));
    }

    [Fact]
    public void Rewritten_last_event_is_detected_only_with_a_saved_head()
    {
        var auditLog = SampleAuditLog.Build((false, 0, 3), (false, 0, 4));
        var first = SampleAuditLog.Envelope(auditLog[0]);
        var forged = SampleAuditLog.Record(
            SampleAuditLog.Seal(0, 6, new ChainHead(first.Producer, first.Sequence, first.Chain)),
            0,
            1
        );

        Assert.True(AuditLogVerifier.Verify([auditLog[0], forged]).IsIntact);
        Assert.IsType<AuditLogFinding.Rewritten>(
            Assert.Single(AuditLogVerifier.Verify([auditLog[0], forged], SampleAuditLog.Heads(auditLog)).Findings)
        );
    }

    [Fact]
    public void Removed_event_is_detected_and_its_link_is_identified() =>
        Gen.Select(SampleAuditLog.Generator, Gen.Int[0, 9999])
            .Sample(
                (auditLog, recordIndex) =>
                {
                    var target = auditLog[recordIndex % auditLog.Length];
                    var link = SampleAuditLog.Envelope(target);

                    var report = AuditLogVerifier.Verify(
                        SampleAuditLog.Renumber(auditLog.Where(record => record != target)),
                        SampleAuditLog.Heads(auditLog)
                    );

                    var missing = Assert.IsType<AuditLogFinding.Missing>(Assert.Single(report.Findings));
                    Assert.Equal(
                        (link.Producer, link.Sequence, link.Sequence),
                        (missing.Producer, missing.From, missing.To)
                    );
                },
                iter: 300
            );

    [Fact]
    public void Removed_start_of_a_partition_is_detected_even_if_no_chain_continues_from_it()
    {
        var auditLog = SampleAuditLog.Build((true, 0, 1), (true, 0, 3), (false, 0, 1));

        Assert.Equal(new AuditLogFinding.Removed(0, 2), Assert.Single(AuditLogVerifier.Verify(auditLog[2..]).Findings));
    }

    [Fact]
    public void Inserted_event_is_detected_and_located() =>
        Gen.Select(SampleAuditLog.Generator, Gen.Int[0, 9999], Gen.Int[1, 20])
            .Sample(
                (auditLog, recordIndex, sequence) =>
                {
                    var template = SampleAuditLog.Envelope(auditLog[recordIndex % auditLog.Length]);
                    var forged = SampleAuditLog.Record(
                        SampleAuditLog.Seal(4, 9, new ChainHead(template.Producer, sequence - 1, new string('c', 64))),
                        1,
                        9999
                    );

                    var report = AuditLogVerifier.Verify([.. auditLog, forged], SampleAuditLog.Heads(auditLog));

                    Assert.False(report.IsIntact);
                    Assert.Contains(report.Findings, finding => RefersTo(finding, forged));
                },
                iter: 300
            );

    [Fact]
    public void Duplicate_record_is_reported_as_repeated_and_not_as_tampering() =>
        Gen.Select(SampleAuditLog.Generator, Gen.Int[0, 9999])
            .Sample(
                (auditLog, recordIndex) =>
                {
                    var original = auditLog[recordIndex % auditLog.Length];
                    var duplicate = original with { Offset = 9999 };

                    var report = AuditLogVerifier.Verify([.. auditLog, duplicate]);

                    Assert.True(report.IsIntact);
                    Assert.Equal(
                        (original.Offset, duplicate.Offset),
                        Assert.IsType<AuditLogFinding.Repeated>(Assert.Single(report.Findings)) is var found
                            ? (found.First.Offset, found.Position.Offset)
                            : default
                    );
                },
                iter: 100
            );

    [Fact]
    public void Swapped_events_of_a_producer_in_a_partition_are_detected_and_both_are_located() =>
        Gen.Select(SampleAuditLog.Generator, Gen.Int[0, 9999])
            .Sample(
                (auditLog, recordIndex) =>
                {
                    var producerRecords = auditLog
                        .GroupBy(record => (record.Partition, SampleAuditLog.Envelope(record).Producer))
                        .MaxBy(group => group.Count())!
                        .ToArray();
                    if (producerRecords.Length < 2)
                        return;
                    var position = recordIndex % (producerRecords.Length - 1);
                    var (left, right) = (producerRecords[position], producerRecords[position + 1]);
                    var swapped = SampleAuditLog.Renumber(
                        auditLog.Select(record =>
                            record == left ? right
                            : record == right ? left
                            : record
                        )
                    );

                    var found = Assert.IsType<AuditLogFinding.OutOfOrder>(
                        Assert.Single(AuditLogVerifier.Verify(swapped).Findings)
                    );

                    Assert.Equal(
                        (left.Partition, right.Offset, left.Offset),
                        (found.Position.Partition, found.Position.Offset, found.Previous.Offset)
                    );
                },
                iter: 300
            );

    [Fact]
    public void Record_key_that_differs_from_the_partition_key_is_detected()
    {
        var auditLog = SampleAuditLog.Build((false, 0, 3), (false, 0, 4));

        var report = AuditLogVerifier.Verify([auditLog[0], auditLog[1] with { Key = "KafkaTopic/streaming/bills" }]);

        Assert.Equal(1, Assert.IsType<AuditLogFinding.KeyMismatch>(Assert.Single(report.Findings)).Position.Offset);
    }

    [Fact]
    public void Tombstone_is_malformed_and_the_chain_of_a_lost_producer_is_missing()
    {
        var report = AuditLogVerifier.Verify(
            [new AuditLogRecord(0, 0, "KafkaTopic/streaming/orders", default, SampleEvents.Noon)],
            [new ChainHead("worker-9", 3, new string('d', 64))]
        );

        Assert.Contains(report.Findings, finding => finding is AuditLogFinding.Malformed);
        Assert.Contains(report.Findings, finding =>
            finding is AuditLogFinding.Missing { Producer: "worker-9", From: 1, To: 3 }
        );
    }

    private static bool RefersTo(AuditLogFinding finding, AuditLogRecord record)
    {
        AuditLogPosition?[] places = finding switch
        {
            AuditLogFinding.Malformed found => [found.Position],
            AuditLogFinding.KeyMismatch found => [found.Position],
            AuditLogFinding.Altered found => [found.Position],
            AuditLogFinding.Missing found => [found.Before],
            AuditLogFinding.Inserted found => [found.Position, found.Genuine],
            AuditLogFinding.Rewritten found => [found.Position],
            AuditLogFinding.OutOfOrder found => [found.Position],
            _ => [],
        };
        return places.Any(place =>
                place is not null && place.Partition == record.Partition && place.Offset == record.Offset
            )
            && finding.Describe().Length > 0;
    }
}
