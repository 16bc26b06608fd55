using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Tests.Unit.Reconciler.Git;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Backups.Hosting;

public sealed class JobContextTests
{
    private const string Job = """
        {"tokenFile": "token", "storage": {"path": "/backup"}, "restore": {"id": "a"},
         "kafka": {"bootstrap": "kafka.invalid:9092", "external": {"resource": "legacy", "clusterId": "abc",
           "secretsFolder": "secrets", "connection": {"bootstrapServers": "kafka.invalid:9092"}}}}
        """;

    [Fact]
    public void Job_waits_while_the_limits_of_its_cluster_are_unknown()
    {
        using var folder = new TemporaryFolder();
        var options = Options.Create(new JobOptions { File = folder.File("job.json", Job), Shard = 0 });
        using var context = new JobContext(options, new FakeTimeProvider(), NullLoggerFactory.Instance);

        context.UpdateLimits(null);
        Assert.False(context.WaitForLimitsAsync(default).IsCompleted);

        context.UpdateLimits(context.Job.Kafka.External! with { IsReadOnly = true });
        context.UpdateLimits(null);
        Assert.True(context.WaitForLimitsAsync(default).IsCompletedSuccessfully);
        Assert.True(context.Kafka.External!.IsReadOnly);
    }
}
