using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class ReconcilerEventsTests
{
    [Theory]
    [InlineData(200, 0)]
    [InlineData(250, 50)]
    public void Revision_rejected_event_counts_the_omitted_errors(int errorCount, int omittedCount)
    {
        var error = new ManifestError("topics.yaml", 3, 1, null, "KT-07", "must be at least 1");
        var revision = new World().HasInGit(World.Topic()).Revision with
        {
            Errors = [.. Enumerable.Repeat(error, errorCount)],
        };

        var head = ChainHead.Start("reconciler-1");
        var bytes = EventChain.Seal(ReconcilerEvents.Of(revision), World.Commit.Time, "/reconciler", head, null).Bytes;

        var decoded = Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(bytes)).Envelope.Data;
        var rejected = Assert.IsType<PlatformEvent.RevisionRejected>(decoded);
        Assert.Equal((200, omittedCount), (rejected.Errors.Length, rejected.OmittedErrors));
        Assert.Equal(
            omittedCount > 0,
            Encoding.UTF8.GetString(bytes.Span).Contains("omittedErrors", StringComparison.Ordinal)
        );
        Assert.Contains($"has {errorCount} errors", EventText.Describe(rejected), StringComparison.Ordinal);
    }
}
