using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Feed;

/// <param name="Id">Changes when the topic is recreated, even if it gets the same offsets. Null if it is unknown.</param>
/// <param name="IdProblem">Why the id is unknown.</param>
internal sealed record EventTopicDescription(
    string? Id,
    ImmutableDictionary<int, PartitionRange> Ranges,
    string? IdProblem = null
);

/// <summary>Finds the event topic and its current credentials.</summary>
internal interface IEventTopicConnector
{
    Task<IEventTopicConnection> ConnectAsync(CancellationToken cancellationToken);
}

/// <summary>Reads the event topic with one set of credentials. A caller replaces it after a failure.</summary>
internal interface IEventTopicConnection : IDisposable
{
    /// <summary>The whole log, for verification.</summary>
    IAuditLogSource Log { get; }

    /// <exception cref="AuditLogException">The topic does not exist or cannot be read.</exception>
    Task<EventTopicDescription> DescribeAsync(CancellationToken cancellationToken);

    /// <summary>Reads from the offsets to the current end. A partition that is not listed is read completely.</summary>
    /// <param name="backlog">The expected number of records.</param>
    IAsyncEnumerable<AuditLogRecord> ReadAsync(
        ImmutableDictionary<int, long> offsets,
        long backlog,
        CancellationToken cancellationToken
    );

    /// <summary>Reads from the offsets until it is canceled.</summary>
    IAsyncEnumerable<AuditLogRecord> FollowAsync(
        ImmutableDictionary<int, long> offsets,
        CancellationToken cancellationToken
    );
}
