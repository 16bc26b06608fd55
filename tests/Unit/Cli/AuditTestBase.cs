using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>
/// The base class for tests of <c>gitopskafka audit</c>. It provides an audit log from two producers with one applied,
/// one open and one blocked change.
/// </summary>
public abstract class AuditTestBase : IDisposable
{
    protected const string AppliedChangeId = "4f2a91c0d1e2f3a4b5c6d7e8f9a0b1c2d3e4f5a6";
    protected const string OpenChangeId = "4f77000000000000000000000000000000000000";

    private protected static ResourceKey Orders { get; } = SampleEvents.Topic("orders");
    private protected static ResourceKey Cluster { get; } = ResourceKey.Parse("KafkaCluster/streaming/orders");

    private protected CliHarness Harness { get; } = new();

    protected AuditTestBase()
    {
        Publish(
            "reconciler-1",
            (0, SampleEvents.Requested(AppliedChangeId, Orders)),
            (60, SampleEvents.Requested(OpenChangeId, Cluster)),
            (
                90,
                new PlatformEvent.ChangeBlocked(
                    "b10c",
                    ChangeOperation.Delete,
                    SampleEvents.Topic("payments"),
                    CauseData.Of(new Cause.FromDrift(SampleEvents.Commit, ["kubectl-edit"])),
                    new BlockReason("DeletionProtected", "Remove the protection first."),
                    []
                )
            )
        );
        Publish(
            "worker-1",
            (1, new PlatformEvent.ChangeStarted(AppliedChangeId, Orders, "worker-1", 1)),
            (5, new PlatformEvent.ChangeApplied(AppliedChangeId, Orders, ["set retention.ms"], 1200, false)),
            (61, new PlatformEvent.ChangeStarted(OpenChangeId, Cluster, "worker-1", 1)),
            (70, new PlatformEvent.ChangeProgressed(OpenChangeId, Cluster, "restarted orders-brokers-1", 2, 3))
        );
    }

    public void Dispose()
    {
        Harness.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected void Publish(string producer, params (int Second, PlatformEvent Data)[] events)
    {
        var head = ChainHead.Start(producer);
        foreach (var (second, data) in events)
        {
            var sealedEvent = EventChain.Seal(data, SampleEvents.Noon.AddSeconds(second), "/" + producer, head, null);
            head = sealedEvent.Head;
            Harness.AuditLog.Add(SampleAuditLog.Record(sealedEvent, 0, Harness.AuditLog.Count));
        }
    }
}
