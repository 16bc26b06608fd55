using System.Runtime.CompilerServices;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Feed;
using GitOpsKafka.Tests.Unit.Cli;

namespace GitOpsKafka.Tests.Unit.Queries.History;

/// <summary>An event topic in memory that a test can modify while it is being read. Thread-safe.</summary>
internal sealed class MemoryEventTopic : IEventTopicConnector, IEventTopicConnection
{
    private readonly ChangeSignal _changed = new();
    private volatile ImmutableList<AuditLogRecord> _records = [];

    public ImmutableList<AuditLogRecord> Records
    {
        get => _records;
        set
        {
            _records = value;
            _changed.Raise();
        }
    }

    public string? Id { get; set; } = "first";

    public int Partitions { get; set; } = 3;

    /// <summary>The message with which every request fails; null if the topic is available.</summary>
    public string? Outage { get; set; }

    public int FullReads { get; private set; }

    /// <summary>The number of records that the last read up to the end returned.</summary>
    public int LastReadCount { get; private set; }

    public IAuditLogSource Log
    {
        get
        {
            FullReads++;
            return new AuditLogSourceFake(Records);
        }
    }

    public Task<IEventTopicConnection> ConnectAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IEventTopicConnection>(this);

    public Task<EventTopicDescription> DescribeAsync(CancellationToken cancellationToken)
    {
        if (Outage is { } outage)
            throw new AuditLogException(AuditLogFailure.TopicUnreadable, outage);
        var offsets = Records.ToLookup(record => record.Partition, record => record.Offset);
        var ranges = Enumerable
            .Range(0, Partitions)
            .ToImmutableDictionary(
                partition => partition,
                partition => new PartitionRange(
                    offsets[partition].FirstOrDefault(),
                    offsets[partition].LastOrDefault(-1) + 1
                )
            );
        return Task.FromResult(new EventTopicDescription(Id, ranges));
    }

    public IAsyncEnumerable<AuditLogRecord> ReadAsync(
        ImmutableDictionary<int, long> offsets,
        long backlog,
        CancellationToken cancellationToken
    )
    {
        var records = Records.FindAll(record => record.Offset >= offsets.GetValueOrDefault(record.Partition));
        LastReadCount = records.Count;
        return records.ToAsyncEnumerable();
    }

    /// <summary>Like a consumer, it follows only the partitions that existed at the start, and reports no outage.</summary>
    public async IAsyncEnumerable<AuditLogRecord> FollowAsync(
        ImmutableDictionary<int, long> offsets,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var partitions = Partitions;
        while (true)
        {
            var version = _changed.Version;
            foreach (var record in Records.Where(record => record.Partition < partitions))
            {
                if (Outage is not null || record.Offset < offsets.GetValueOrDefault(record.Partition))
                    continue;
                offsets = offsets.SetItem(record.Partition, record.Offset + 1);
                yield return record;
            }

            await _changed.WaitAsync(version, cancellationToken);
        }
    }

    public void Dispose() { }
}
