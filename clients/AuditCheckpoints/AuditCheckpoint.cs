namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>The statement that a worker signs: the event topic contained these chain heads. Immutable.</summary>
/// <param name="Format">The version of the stored format.</param>
/// <param name="Since">The time of the first checkpoint that this one continues.</param>
/// <param name="SignedAt">The time of this checkpoint.</param>
/// <param name="RetentionSeconds">The age at which events may expire; null if they never do.</param>
/// <param name="Offsets">For each partition, the offset at which the next read of the topic starts.</param>
/// <param name="Heads">The heads. A producer has several if its chain is broken.</param>
public sealed record AuditCheckpoint(
    int Format,
    DateTimeOffset Since,
    DateTimeOffset SignedAt,
    long? RetentionSeconds,
    ImmutableSortedDictionary<int, long> Offsets,
    ImmutableArray<RecordedHead> Heads
)
{
    public const int CurrentFormat = 1;

    private const long MaxRetentionSeconds = 3650L * 24 * 3600;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>The age at which a worker signs an unchanged checkpoint again, to show that it is current.</summary>
    public static TimeSpan RefreshInterval { get; } = TimeSpan.FromHours(1);

    /// <summary>Returns the time before which events may have expired, or null if events never expire.</summary>
    public DateTimeOffset? ExpiredBefore(DateTimeOffset now) =>
        RetentionSeconds is { } seconds ? now - TimeSpan.FromSeconds(seconds) : null;

    /// <summary>Returns the heads whose events cannot have expired.</summary>
    public ImmutableArray<RecordedHead> HeadsAt(DateTimeOffset now) =>
        ExpiredBefore(now) is { } cutoff ? Heads.RemoveAll(head => head.Time < cutoff) : Heads;

    internal string Serialize() => JsonSerializer.Serialize(this, Json);

    /// <exception cref="AuditCheckpointException">The text is not a checkpoint that this release can read.</exception>
    internal static AuditCheckpoint Parse(string text)
    {
        try
        {
            var format = JsonSerializer.Deserialize<Header>(text, Json)?.Format;
            if (format > CurrentFormat)
                throw new AuditCheckpointException($"it has format {format}, which needs a newer release")
                {
                    IsNewerFormat = true,
                };
            if (JsonSerializer.Deserialize<AuditCheckpoint>(text, Json) is { } checkpoint && checkpoint.IsValid())
                return checkpoint;
        }
        catch (JsonException failure)
        {
            throw new AuditCheckpointException("its content is malformed", failure);
        }

        throw new AuditCheckpointException("its content is malformed");
    }

    private bool IsValid() =>
        Format == CurrentFormat
        && RetentionSeconds is null or (> 0 and <= MaxRetentionSeconds)
        && !Heads.IsDefault
        && Heads.All(head =>
            head is { Sequence: > 0, Chain.Length: 64 }
            && head.Chain.All(char.IsAsciiHexDigitLower)
            && ChainFollower.IsProducerName(head.Producer)
        );

    private sealed record Header(int Format);
}
