namespace GitOpsKafka.Queries.History;

/// <summary>The result of a commit, derived from the changes that the viewer may see.</summary>
public enum CommitState
{
    Rejected,
    InProgress,
    Failed,
    Blocked,

    /// <summary>A deletion waits for the end of its delay.</summary>
    Delayed,

    /// <summary>A user has canceled a delayed deletion.</summary>
    Canceled,
    Applied,

    /// <summary>Later commits replaced all its changes.</summary>
    Superseded,
    NoChanges,
}

/// <summary>One commit of one source, as the console lists it. Immutable.</summary>
/// <param name="Source">Null if the viewer may see only some changes of the commit, and not its source.</param>
/// <param name="Subject">The first line of the message.</param>
/// <param name="Author">The name of the author.</param>
/// <param name="ReceivedAt">The time of the commit's first event.</param>
/// <param name="Counts">The number of changes in each state that occurs, in the order of the states.</param>
public sealed record CommitItem(
    string Sha,
    ResourceKey? Source,
    string Subject,
    string Author,
    DateTimeOffset ReceivedAt,
    CommitState State,
    ImmutableArray<StateCount> Counts
)
{
    public string ShortSha => Sha.Length > 8 ? Sha[..8] : Sha;

    public int Changes => Counts.Sum(count => count.Count);

    public StatusLevel Level =>
        State switch
        {
            CommitState.Applied => StatusLevel.Success,
            CommitState.InProgress or CommitState.Delayed => StatusLevel.Warning,
            CommitState.Rejected or CommitState.Failed or CommitState.Blocked => StatusLevel.Error,
            _ => StatusLevel.Inactive,
        };

    /// <summary>The time of the last outcome; null while a change is open, or if no change has an outcome.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    public PlanCounts Plan { get; init; } = new(0, 0, 0, 0, 0);
}

/// <summary>The number of changes in one state. Immutable.</summary>
public sealed record StateCount(ChangeState State, int Count);

/// <summary>The number of a commit's changes by operation, and by risk. Immutable.</summary>
public sealed record PlanCounts(int Create, int Update, int Delete, int Restart, int DataLoss);
