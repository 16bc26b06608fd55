using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries.Audit;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Queries.History.Feed;

/// <summary>Connects to the event topic that the host finds. Thread-safe.</summary>
internal sealed class KafkaEventTopicConnector(AuditIndexOptions options, ILogger<AuditLogReader> logger)
    : IEventTopicConnector
{
    public async Task<IEventTopicConnection> ConnectAsync(CancellationToken cancellationToken)
    {
        var target = await options.FindTopicAsync(cancellationToken);
        var properties = new Dictionary<string, string>(target.ClientProperties, StringComparer.Ordinal);
        // Each consumer decompresses a whole fetch response at once. With the defaults, a read from the beginning
        // buffers several hundred MiB.
        properties.TryAdd("max.partition.fetch.bytes", "131072");
        properties.TryAdd("queued.max.messages.kbytes", "1024");
        properties.TryAdd("fetch.queue.backoff.ms", "20");
        var bus = new BusOptions
        {
            BootstrapServers = target.Bootstrap,
            Topic = target.Topic,
            Kafka = properties,
            CreateTopic = false,
        };
        bus.ReloadCredentialsFrom(target.ReadCurrentProperties);
        return new Connection(AuditLogReader.Create(bus, target.Forwarder, logger), target);
    }

    private sealed class Connection(AuditLogReader reader, EventTopicTarget target) : IEventTopicConnection
    {
        /// <summary>A longer backlog is merged by time, which takes one consumer for each partition.</summary>
        private const int MaxUnmergedRecords = 2000;

        private const int MaxConsumers = 16;

        private readonly EventTopicOffsets _offsets = reader.OpenOffsets();

        public IAuditLogSource Log { get; } = new KafkaAuditLogSource(reader, target);

        public async Task<EventTopicDescription> DescribeAsync(CancellationToken cancellationToken)
        {
            try
            {
                var ranges = await _offsets.QueryAsync(cancellationToken);
                if (!ranges.IsEmpty)
                {
                    var (id, idProblem) = await _offsets.ReadTopicIdAsync(cancellationToken);
                    return new EventTopicDescription(id, ranges, idProblem);
                }
            }
            catch (KafkaException failure)
            {
                throw target.Unreadable(failure);
            }

            throw target.NotFound();
        }

        public IAsyncEnumerable<AuditLogRecord> ReadAsync(
            ImmutableDictionary<int, long> offsets,
            long backlog,
            CancellationToken cancellationToken
        ) =>
            backlog > MaxUnmergedRecords
                ? reader.ReadMergedAsync(new AuditLogStart.At(offsets), MaxConsumers, cancellationToken)
                : reader.ReadAsync(new AuditLogStart.At(offsets), follow: false, cancellationToken);

        public IAsyncEnumerable<AuditLogRecord> FollowAsync(
            ImmutableDictionary<int, long> offsets,
            CancellationToken cancellationToken
        ) => reader.ReadAsync(new AuditLogStart.At(offsets), follow: true, cancellationToken);

        public void Dispose() => _offsets.Dispose();
    }
}
