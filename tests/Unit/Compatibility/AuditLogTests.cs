using Confluent.Kafka;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>The current code reads and continues an audit log that an earlier release wrote.</summary>
public sealed class AuditLogTests
{
    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Export_verifies_against_its_heads(string name)
    {
        var release = new Release(name);

        var report = await AuditCli.RunAsync(
            "verify",
            "--file",
            release.Export,
            "--heads",
            release.Heads,
            "-o",
            "json"
        );

        var current = JsonElement.Parse(report);
        foreach (var field in JsonElement.Parse(await File.ReadAllTextAsync(release.Heads)).EnumerateObject())
            Assert.True(JsonElement.DeepEquals(field.Value, current.GetProperty(field.Name)), field.Name);
    }

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Every_exported_event_is_decoded(string name)
    {
        var records = await new FileAuditLogSource(new Release(name).Export).ReadAsync(null, default).ToListAsync();

        Assert.NotEmpty(records);
        Assert.All(records, record => Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(record.Bytes)));
    }

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Pending_events_of_the_spool_reach_the_event_topic(string name)
    {
        var release = new Release(name);
        await using var platform = new ReleasePlatform(age: TimeSpan.FromMinutes(10));
        var bus = platform.Bus.CreateOptions(ReleasePlatform.Topic, platform.Spool).BootstrapServers;
        await RestoreTopicAsync(release, bus);
        Directory.CreateDirectory(platform.Spool);
        foreach (var file in Directory.GetFiles(release.Spool))
            File.Copy(file, Path.Combine(platform.Spool, Path.GetFileName(file)));

        await platform.StartAsync();
        await platform.Publisher.FlushAsync(platform.Deadline);
        await platform.StopAsync();

        var report = JsonElement.Parse(
            await AuditCli.RunAsync("verify", "--bootstrap-servers", bus, "--heads", release.Heads, "-o", "json")
        );
        Assert.Equal(1, report.GetProperty("chains").GetArrayLength());
        Assert.Contains(
            "refunds.v1",
            await AuditCli.RunAsync("list", "--bootstrap-servers", bus),
            StringComparison.Ordinal
        );
    }

    private static async Task RestoreTopicAsync(Release release, string bootstrapServers)
    {
        var config = new ProducerConfig { BootstrapServers = bootstrapServers, LingerMs = 0 };
        using var producer = new ProducerBuilder<string, byte[]>(config).Build();
        await foreach (var record in new FileAuditLogSource(release.Export).ReadAsync(null, default))
        {
            var message = new Message<string, byte[]> { Key = record.Key, Value = record.Bytes.ToArray() };
            await producer.ProduceAsync(new TopicPartition(ReleasePlatform.Topic, record.Partition), message);
        }
    }
}
