namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>Asserts the invariants that the audit log must satisfy after any crash.</summary>
internal static class AuditLogAssertions
{
    /// <summary>
    /// Asserts that no event was altered, lost, reordered or duplicated, that every request has an outcome, and that no
    /// change failed. There must be no drift either, because only the product wrote to the servers.
    /// </summary>
    /// <param name="producers">
    /// The expected number of hash chains. A process that lost its spool would start another chain.
    /// </param>
    public static async Task<AuditLogReport> AssertConsistentAsync(this TestAuditLog auditLog, int producers)
    {
        var records = await auditLog.ReadSnapshotAsync();
        var report = AuditLogVerifier.Verify(records);
        Assert.True(report.IsIntact, string.Join('\n', report.Findings.Select(finding => finding.Describe())));
        Assert.Equal(producers, report.Chains.Length);
        var events = records
            .Select(record => EventCodec.Decode(record.Bytes))
            .OfType<DecodedEvent.Known>()
            .Select(known => known.Envelope)
            .ToList();
        Assert.Empty(AuditLogProjection.Of(events).Open);
        // A restarted worker ends an irreversible change with this reason, and the reconciler requests it again.
        Assert.All(events.Select(known => known.Data).OfType<PlatformEvent.ChangeFailed>(), failed =>
            Assert.Matches("^(Deletion|Update)Unconfirmed$", failed.Reason)
        );
        Assert.Empty(events.Select(known => known.Data).OfType<PlatformEvent.DriftDetected>());
        AssertSameIdSameContent(events);
        return report;
    }

    /// <summary>
    /// Asserts that requests with the same change id, which are republished after a crash, have the same content.
    /// </summary>
    private static void AssertSameIdSameContent(IEnumerable<EventEnvelope> events)
    {
        foreach (
            var requests in events
                .Select(known => known.Data)
                .OfType<PlatformEvent.ChangeRequested>()
                .GroupBy(request => request.ChangeId)
        )
            Assert.Single(
                requests
                    .Select(request =>
                        (
                            request.Operation,
                            request.Resource,
                            request.Cause.ActiveCommit.Sha,
                            request.Cause.Commit.Sequence,
                            Manifest: request.Manifest.GetRawText()
                        )
                    )
                    .Distinct()
            );
    }
}
