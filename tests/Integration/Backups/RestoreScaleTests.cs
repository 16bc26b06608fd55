using System.Diagnostics;
using System.Security.Cryptography;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

[Trait("Category", "Soak")]
public sealed class RestoreScaleTests(ITestOutputHelper output)
{
    private const int Topics = 20;
    private const int Partitions = 100;
    private const int Records = 200;

    [SkippableFact]
    public async Task Pod_resumes_2000_partitions_after_a_kill_within_its_memory_limit()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        using var folder = new TempFolder("restore-scale");
        var location = new StorageLocation { Path = folder.Path };
        using var store = ObjectStores.Open(location, TimeProvider.System);
        var scenario = await RestoreScenario.CreateAsync(kafka, store);
        var records = RestoreScenario
            .Sequence(Records)
            .Select(record => record with { Value = RandomNumberGenerator.GetHexString(2048) })
            .ToArray();
        for (var topic = 0; topic < Topics; topic++)
        {
            scenario.AddTopic($"orders-{topic}", Partitions);
            for (var partition = 0; partition < Partitions; partition++)
                scenario.Backup.Add($"orders-{topic}", partition, records);
        }

        await scenario.CommitAsync();
        var job = BackupProcess.CreateJob(broker.BootstrapServers, location) with { Restore = scenario.Settings };
        await using var pod = new BackupProcess();
        var timeout = TimeSpan.FromMinutes(3);

        await pod.StartAsync(job);
        await pod.WaitForAsync(report => report.Restore?.RestoredRecords > 50_000, timeout: timeout);
        await pod.KillAsync();
        await pod.StartAsync(job);
        var result = await pod.WaitForAsync(report => report.Restore?.FinishedAt is not null, timeout: timeout);

        using var process = Process.GetProcessById(pod.Process.Id);
        output.WriteLine(
            $"{process.PeakWorkingSet64 >> 20} MiB, {process.TotalProcessorTime.TotalSeconds:0.0} s of CPU"
        );
        Assert.Null(result.Fault);
        Assert.Equal(Topics * Partitions * Records, result.Restore!.RestoredRecords);
        Assert.Equal(records, scenario.Read($"orders-{Topics - 1}", Partitions - 1));
        Assert.InRange(process.PeakWorkingSet64 >> 20, 1, 512);
    }
}
