using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Adapters.Kafka;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Measures topic creation in Kafka alone, with 16 concurrent callers as in a worker. It compares
/// <see cref="KafkaAdmin"/> with a client that sends one request per topic.
/// </summary>
internal static class TopicCreationBaseline
{
    private const int TopicCount = 240;
    private const int CallerCount = 16;

    public static async Task MeasureAsync(Report report, string bootstrapServers, CancellationToken cancellationToken)
    {
        using var plainClient = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = bootstrapServers }
        ).Build();
        using var admin = new KafkaAdmin(bootstrapServers, TimeSpan.FromSeconds(60), NullLogger<KafkaAdmin>.Instance);
        await admin.CreateTopicAsync("begin", 1, 1, new Dictionary<string, string>(), cancellationToken);
        var unbatchedRow = report.Add(
            "Kafka only: create with one request per topic",
            await MeasureRateAsync(
                name =>
                    plainClient.CreateTopicsAsync([
                        new TopicSpecification
                        {
                            Name = $"each-{name}",
                            NumPartitions = 3,
                            ReplicationFactor = 1,
                        },
                    ]),
                cancellationToken
            ),
            "topics/s",
            $"{TopicCount} topics, {CallerCount} callers"
        );
        var adminRow = report.Add(
            "Kafka only: create through KafkaAdmin",
            await MeasureRateAsync(
                name =>
                    admin.CreateTopicAsync($"ours-{name}", 3, 1, new Dictionary<string, string>(), cancellationToken),
                cancellationToken
            ),
            "topics/s",
            $"{TopicCount} topics, {CallerCount} callers"
        );
        report.AddRatio("throughput ratio, KafkaAdmin to one request per topic", adminRow, unbatchedRow);
        report.Add(
            "Kafka only: describe through KafkaAdmin",
            await MeasureRateAsync(
                name => admin.DescribeTopicsAsync([$"ours-{name}"], cancellationToken),
                cancellationToken
            ),
            "topics/s",
            $"{TopicCount} topics, {CallerCount} callers"
        );
    }

    private static async Task<double> MeasureRateAsync(
        Func<string, Task> operation,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        var parallelOptions = new ParallelOptions
        {
            MaxDegreeOfParallelism = CallerCount,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(Enumerable.Range(0, TopicCount), parallelOptions, async (number, _) =>
            await operation($"{number:0000}")
        );
        return TopicCount / Stopwatch.GetElapsedTime(started).TotalSeconds;
    }
}
