using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Damages the objects of a backup in SeaweedFS, and restores it to a real broker with the CLI.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class DamagedObjectTests(SharedCaptureBrokers brokers, S3StoreTests.Fixture s3, ITestOutputHelper output)
    : IClassFixture<S3StoreTests.Fixture>
{
    private SeaweedServer Server => s3.Server ?? throw new SkipException(TestDependencies.Current.SeaweedSkipReason);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Damaged_checkpoint_or_pack_costs_only_its_records() =>
        DamageInTurnAsync(key => key == ObjectKeys.Checkpoint(2) || ObjectKeys.SequenceOfPack(key) == 1);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Each_damaged_object_costs_only_its_records() => DamageInTurnAsync(_ => true);

    private static List<MissingRange> MissingOf(JsonElement document) =>
        document.GetProperty("missing").Deserialize<List<MissingRange>>(JsonSerializerOptions.Web)!;

    private async Task DamageInTurnAsync(Func<string, bool> isSelected)
    {
        var scenario = await RestoreScenario.CreateAsync((await brokers.GetAsync()).Kafka);
        var sample = await SampleDamage.CreateAsync(scenario.Store, group: scenario.Billing);
        using var store = new S3ObjectStore(SeaweedLocations.Of(Server, scenario.Orders).S3!, TimeProvider.System);
        foreach (var (key, content) in scenario.Store.Objects)
            await store.PutAsync(key, content, default);

        var count = 0;
        foreach (var key in scenario.Store.Keys().Where(isSelected))
        {
            var original = scenario.Store.Objects[key];
            foreach (var damaged in new[] { SampleDamage.Flip(original, 11), original[..(original.Length / 3)], null })
            {
                await (damaged is null ? store.DeleteAsync(key, default) : store.PutAsync(key, damaged, default));
                var expected = sample.DependingOn(key, original, damaged);
                output.WriteLine(
                    $"{++count}: {key} with {damaged?.Length ?? 0} bytes lacks [{SampleDamage.Describe(expected)}]"
                );
                await AssertRestoreAsync(scenario, scenario.Name($"damage-{count}"), expected);
            }

            await store.PutAsync(key, original, default);
        }
    }

    private async Task AssertRestoreAsync(RestoreScenario scenario, string id, List<MissingRange> expected)
    {
        string[] from =
        [
            $"--from=s3://{Server.Bucket}/{scenario.Orders}",
            $"--endpoint={Server.Endpoint}",
            $"--access-key-id-file={Server.AccessKeyIdFile}",
            $"--secret-access-key-file={Server.SecretAccessKeyFile}",
        ];
        string[] restore =
        [
            "restore",
            .. from,
            $"--id={id}",
            $"--rename=*={id}.*",
            $"--bootstrap-servers={scenario.Kafka.Connection.Bootstrap}",
        ];

        var list = await BackupCli.RunAsync(["list", .. from, "--output=json"]);
        Assert.True(list.ExitCode < 2, list.Error);
        Assert.Equal(3, JsonElement.Parse(list.Output).GetProperty("totalCheckpoints").GetInt32());
        var verify = await BackupCli.RunAsync(["verify", .. from, "--output=json"]);
        Assert.Equal(expected, MissingOf(JsonElement.Parse(verify.Output)));

        var withoutIndex = expected.FindAll(range => range.Records is null);
        var preview = await BackupCli.RunAsync([.. restore, "--dry-run", "--output=json"]);
        Assert.True(preview.ExitCode == Math.Sign(withoutIndex.Count), preview.Error);
        Assert.Equal(withoutIndex, MissingOf(JsonElement.Parse(preview.Output)));

        var run = await BackupCli.RunAsync(restore);
        output.WriteLine(run.Output + run.Error);
        Assert.Equal(Math.Sign(expected.Count), run.ExitCode);
        foreach (var range in expected)
            Assert.Matches(
                $"{range.Topic} +{range.Partition} +{range.FromOffset} to {range.ToOffset - 1} ",
                run.Output
            );
        var repeated = await BackupCli.RunAsync([.. restore, "--output=json"]);
        Assert.Equal(run.ExitCode, repeated.ExitCode);
        Assert.Equal(expected, MissingOf(JsonElement.Parse(repeated.Output).GetProperty("restore")));

        foreach (var (topic, partition) in SampleDamage.Partitions)
        {
            var records = SampleDamage.Remaining(expected, topic, partition).Select(SampleRecord.At);
            Assert.Equal(RestoreScenario.Renumber(records), scenario.Read($"{id}.{topic}", partition));
        }

        var next = SampleDamage.Remaining(expected, "orders", 0).First(offset => offset >= SampleDamage.GroupOffset);
        Assert.Equal(SampleRecord.At(next).Value, scenario.ReadNext(scenario.Billing, $"{id}.orders")?.Value);
    }
}
