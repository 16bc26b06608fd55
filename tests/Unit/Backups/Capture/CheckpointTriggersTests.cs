using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Core.BackupProtocol;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Backups.Capture;

public sealed class CheckpointTriggersTests
{
    [Fact]
    public void Request_stays_pending_only_while_the_worker_repeats_it()
    {
        var time = new FakeTimeProvider();
        var triggers = new CheckpointTriggers(time);
        triggers.Receive(new SyncRequest { CheckpointRequest = "abandoned" });
        triggers.Receive(new SyncRequest { CheckpointRequest = "repeated" });
        time.Advance(TimeSpan.FromMinutes(3));

        triggers.Receive(new SyncRequest { CheckpointRequest = "repeated" });

        Assert.Equal("repeated", Assert.Single(triggers.BeginRound().Requests).Id);
    }
}
