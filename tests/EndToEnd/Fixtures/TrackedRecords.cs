using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Produces records with acks=all and remembers them, so that a test can verify that none was lost.</summary>
internal sealed class TrackedRecords(RealPlatform platform, string topic)
{
    private readonly Kcat _client = new(
        new ClientConfig { BootstrapServers = "orders-bootstrap.streaming.svc:9092" },
        topic,
        platform.Cluster
    );
    private readonly List<string> _produced = [];

    /// <summary>Creates the topic through Git and produces the first 1,000 records.</summary>
    public static async Task<TrackedRecords> ProduceAsync(RealPlatform platform, string topic)
    {
        await platform.PushAsync($"{topic}.yaml", OrdersManifests.Topic(topic));
        await platform.WaitForConditionAsync($"kafkatopic/{topic}", "True");
        var records = new TrackedRecords(platform, topic);
        await records._client.WaitForTopicAsync();
        await records.ProduceAsync(1000);
        return records;
    }

    /// <summary>Produces additional records.</summary>
    public async Task ProduceAsync(int count)
    {
        var added = Enumerable.Range(_produced.Count, count).Select(number => $"order {number}").ToList();
        await _client.WriteAsync(added);
        _produced.AddRange(added);
    }

    /// <summary>Keeps producing from a running client until <paramref name="disrupt"/> completes.</summary>
    public async Task ProduceWhileAsync(Func<Task> disrupt) =>
        _produced.AddRange(await _client.WriteWhileAsync(disrupt));

    /// <summary>Reads the topic from the beginning and asserts that each record is present exactly once.</summary>
    public async Task AssertAllPresentAsync() =>
        Assert.Equal(
            _produced.Order(StringComparer.Ordinal),
            (await _client.ReadAsync(_produced.Count)).Order(StringComparer.Ordinal)
        );
}
