using System.Diagnostics;
using Confluent.Kafka;

namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>Follows the event topic from its beginning and waits for outcomes. Not thread-safe.</summary>
internal sealed class OutcomeWatcher : IDisposable
{
    private const string Topic = "gitopskafka.changes";
    private static readonly TimeSpan MaxSilence = TimeSpan.FromMinutes(5);
    private readonly IConsumer<Ignore, byte[]> _consumer;

    public OutcomeWatcher(string bootstrapServers)
    {
        var config = new ConsumerConfig
        {
            BootstrapServers = bootstrapServers,
            GroupId = "benchmark",
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
        };
        _consumer = new ConsumerBuilder<Ignore, byte[]>(config).Build();
        _consumer.Subscribe(Topic);
    }

    /// <summary>Blocks until <paramref name="count"/> different resources have a <c>change.applied</c> event.</summary>
    /// <returns>The <see cref="Stopwatch"/> timestamp at which the last of these events arrived.</returns>
    /// <exception cref="InvalidOperationException">
    /// A commit was rejected, or a change failed or was blocked.
    /// </exception>
    public long WaitForApplied(int count, CancellationToken cancellationToken)
    {
        var applied = new HashSet<string>();
        while (applied.Count < count)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var record = _consumer.Consume(MaxSilence)
                ?? throw new TimeoutException($"Only {applied.Count} of {count} changes were applied.");
            using var envelope = JsonDocument.Parse(record.Message.Value);
            var type = envelope.RootElement.GetProperty("type").GetString();
            if (type is "io.gitopskafka.change.applied.v1")
                applied.Add(envelope.RootElement.GetProperty("subject").GetString()!);
            else if (
                type
                is "io.gitopskafka.change.failed.v1"
                    or "io.gitopskafka.change.blocked.v1"
                    or "io.gitopskafka.revision.rejected.v1"
            )
                throw new InvalidOperationException($"Unexpected event: {envelope.RootElement}");
        }

        return Stopwatch.GetTimestamp();
    }

    public void Dispose() => _consumer.Dispose();
}
