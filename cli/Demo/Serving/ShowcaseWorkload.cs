using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>Simulates the producers, the consumer groups and the backup pod of <c>demo --serve</c>.</summary>
internal sealed class ShowcaseWorkload(ShowcasePlatform platform, TimeProvider time)
{
    public void StartClients()
    {
        var now = time.GetUtcNow();
        var since = now - TimeSpan.FromDays(1);
        var orders = platform.SimulatedKafka.Cluster(Showcase.Orders);
        orders.SetTraffic("orders.v1", 40, since);
        orders.SetTraffic("payments.v1", 25, since);
        orders.SetTraffic("shipments.v1", 8, since);
        orders.SetTraffic("inventory.v1", 15, since);
        orders.SetGroup(Group("checkout", 3, TimeSpan.FromSeconds(1), "payments.v1"));
        orders.SetGroup(Group("billing", 4, TimeSpan.FromSeconds(8), "orders.v1"));
        orders.SetGroup(Group("warehouse-picking", 6, TimeSpan.FromSeconds(50), "orders.v1", "inventory.v1"));
        orders.SetGroup(
            new SimulatedGroup("warehouse-export", ["inventory.v1"]).StoppedAt(now - TimeSpan.FromHours(2))
        );

        var clickstream = platform.SimulatedKafka.Cluster(Showcase.Clickstream);
        clickstream.SetTraffic("page-views", 600, since);
        clickstream.SetTraffic("searches", 90, since);
        clickstream.SetTraffic("sessions", 30, since);
        clickstream.SetGroup(Group("sessionizer", 6, TimeSpan.FromSeconds(20), "page-views", "searches"));
    }

    /// <summary>Gives the backup its first checkpoint, a successful drill and a completed restore.</summary>
    public void StartBackup()
    {
        var pod = platform.Backups.Of(Showcase.Backup);
        var checkpoint = pod.TakeCheckpoint();
        var drill = new DrillReport
        {
            FinishedAt = time.GetUtcNow(),
            Checkpoint = checkpoint.Sequence,
            Duration = TimeSpan.FromSeconds(42),
            Records = 1_250_000,
            Bytes = 900L << 20,
        };
        pod.Update(report =>
            report with
            {
                Backup = report.Backup! with { Topics = 8, Partitions = 45, LastDrill = drill },
            }
        );
        var restore = new RestoreReport
        {
            Phase = RestorePhase.Completed,
            Checkpoint = checkpoint,
            Topics = 1,
            TotalRecords = 310_000,
            RestoredRecords = 310_000,
            TotalBytes = 220L << 20,
            StartedAt = checkpoint.Time,
            FinishedAt = checkpoint.Time + TimeSpan.FromSeconds(4),
        };
        platform.Backups.Of(Showcase.Restore).Update(report => report with { Restore = restore });
    }

    private static SimulatedGroup Group(string id, int members, TimeSpan maxDelay, params string[] topics) =>
        new SimulatedGroup(id, topics) { Members = members }.Oscillating(maxDelay, TimeSpan.FromMinutes(members));
}
