using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Repair;

/// <summary>The progress of the samples, which a restarted pod continues. Immutable.</summary>
internal sealed record SampleState
{
    public const string Key = "checks/sample";

    /// <summary>The pass that downloads and compares every record.</summary>
    public SampleCursor Records { get; init; } = new();

    /// <summary>The much faster pass that reads the indexes, and from Kafka only the offsets between blocks.</summary>
    public SampleCursor Holes { get; init; } = new();

    /// <summary>Whether the current pass over the records has skipped offsets that Kafka did not return.</summary>
    public bool HasSkipped { get; init; }

    /// <summary>When the last pass over the records ended that skipped nothing. Null if none has.</summary>
    public DateTimeOffset? CheckedAt { get; init; }

    /// <summary>Reads the stored progress. If it is missing or damaged, the samples begin again.</summary>
    public static async Task<SampleState> ReadAsync(
        BackupRepository repository,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await repository.GetDocumentAsync<SampleState>(Key, cancellationToken) ?? new();
        }
        catch (BackupException failure) when (Damage.Of(failure) is { } damage)
        {
            logger.CheckStateDiscarded(damage.Key, damage.Problem);
            return new SampleState();
        }
    }
}
