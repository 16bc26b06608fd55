namespace GitOpsKafka.Backup.Restore;

/// <summary>Chooses the topics of a restore, and the checkpoint of each one. Immutable.</summary>
/// <param name="location">The backup, for messages.</param>
internal sealed class CheckpointSelection(
    BackupListing listing,
    string location,
    RestoreSettings settings,
    DateTimeOffset now
)
{
    /// <summary>A time that is further from its checkpoint suggests that the backup was not running.</summary>
    private static readonly TimeSpan MaxExpectedDistance = TimeSpan.FromMinutes(15);

    private readonly List<CheckpointInfo> _complete = [.. listing.Checkpoints.Where(info => info.IsComplete)];
    private readonly ILookup<string, TopicSpan> _spans = listing.Topics.ToLookup(
        span => span.Name,
        StringComparer.Ordinal
    );

    /// <summary>Returns the sequence number of the checkpoint for each selected topic. There is at least one.</summary>
    /// <exception cref="BackupException">The point or the topics are not in the backup.</exception>
    public Dictionary<string, long> Select()
    {
        var candidates = FindCandidates();
        var available = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var span in listing.Topics.OrderBy(span => span.Last))
        {
            if (LastIn(candidates, span) is { } checkpoint)
                available[span.Name] = checkpoint.Sequence;
        }

        // A name without a wildcard that matches nothing is a mistake, even if the other names match.
        var missing = settings.Topics.Include.FirstOrDefault(name =>
            !name.Contains('*', StringComparison.Ordinal) && !available.ContainsKey(name)
        );
        var selected = available
            .Where(topic => settings.Topics.Matches(topic.Key) && !IsOmitted(topic.Key, topic.Value))
            .ToDictionary(StringComparer.Ordinal);
        if (missing is null && selected.Count > 0)
            return selected;

        if (missing is null && DescribeOmitted() is { } omitted)
            throw RestoreErrors.Invalid($"The backup in {location} has no current topic to restore. {omitted}");

        var problem = missing is null ? "no topic that matches the selection" : $"no topic {missing}";
        var place = settings.Point == new RestorePoint() ? "" : $" at checkpoint {candidates[^1].Sequence}";
        var topics =
            available.Count == 0 ? "no topics" : RestoreErrors.List(available.Keys.Order(StringComparer.Ordinal));
        throw RestoreErrors.Invalid(
            $"The backup in {location} has {problem}{place}. It has {topics}. Change the topics or the point."
        );
    }

    /// <summary>Describes choices that may not be what the user intends.</summary>
    public IEnumerable<string> WarningsFor(IReadOnlyList<PlannedTopic> topics)
    {
        var newest = topics.Select(topic => topic.Checkpoint).MaxBy(checkpoint => checkpoint.Sequence)!;
        if (settings.Point.Time is { } time && time - newest.Time > MaxExpectedDistance)
            yield return $"The last checkpoint before {Format(time)} is from {Format(newest.Time)}.";
        foreach (var pattern in settings.Topics.Include)
        {
            if (!topics.Any(topic => NamePattern.Matches(pattern, topic.Name)))
                yield return $"No restored topic matches {pattern}.";
        }

        if (settings.Point != new RestorePoint())
            yield break;
        if (DescribeOmitted() is { } omitted)
            yield return omitted;
        foreach (var topic in topics)
        {
            if (!topic.IsSchemaTopic && topic.Checkpoint.Sequence < _complete[^1].Sequence)
            {
                yield return $"Topic {topic.Name} is not in the last checkpoint. It is restored from checkpoint "
                    + $"{topic.Checkpoint.Sequence}, from {Format(topic.Checkpoint.Time)}.";
            }

            if (FindEarlierTopic(topic) is { } last)
            {
                yield return $"Topic {topic.Name} was deleted and recreated. To restore the earlier topic instead, "
                    + $"choose checkpoint {last.Sequence}.";
            }
        }
    }

    /// <summary>
    /// Returns the last checkpoint of a deleted topic whose name this topic has taken. It is null if there is no such
    /// topic, or if the user has chosen the point.
    /// </summary>
    public CheckpointInfo? FindEarlierTopic(PlannedTopic topic)
    {
        if (settings.Point != new RestorePoint())
            return null;
        var earlier = _spans[topic.Name]
            .Where(span => span.Id != topic.State.Id && span.Last < topic.Checkpoint.Sequence);
        return earlier.Select(span => LastIn(_complete, span)).MaxBy(checkpoint => checkpoint?.Sequence);
    }

    /// <summary>
    /// A topic that the last checkpoint lacks was probably deleted on purpose, so it needs its exact name or a point.
    /// </summary>
    /// <param name="sequence">The last complete checkpoint that has the topic.</param>
    private bool IsOmitted(string name, long sequence) =>
        settings.Point == new RestorePoint()
        && sequence < _complete[^1].Sequence
        && !settings.Topics.Include.Contains(name, StringComparer.Ordinal);

    /// <returns>Null if no selected topic is omitted.</returns>
    private string? DescribeOmitted()
    {
        var names = listing
            .LastCompleteByTopic()
            .Where(topic => settings.Topics.Matches(topic.Key) && IsOmitted(topic.Key, topic.Value.Sequence))
            .Select(topic => topic.Key)
            .Order(StringComparer.Ordinal)
            .ToList();
        return names.Count == 0
            ? null
            : "These topics were deleted or deselected before the last checkpoint, so they are not restored: "
                + $"{RestoreErrors.List(names)}. To restore one, include its exact name, or choose a point.";
    }

    private static CheckpointInfo? LastIn(List<CheckpointInfo> checkpoints, TopicSpan span)
    {
        var last = checkpoints.FindLast(checkpoint => checkpoint.Sequence <= span.Last);
        return last?.Sequence >= span.First ? last : null;
    }

    private static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Returns the complete checkpoints that the point permits, oldest first. There is at least one.</summary>
    private List<CheckpointInfo> FindCandidates()
    {
        if (_complete.Count == 0)
        {
            throw new BackupException(
                BackupReasons.BackupNotFound,
                $"The backup in {location} has no complete checkpoint. Wait until its first copy has finished."
            );
        }

        return settings.Point switch
        {
            { Time: null, Checkpoint: null, Commit: null } => _complete,
            { Time: { } time, Checkpoint: null, Commit: null } => [FindByTime(time)],
            { Time: null, Checkpoint: { } sequence, Commit: null } => [FindBySequence(sequence)],
            { Time: null, Checkpoint: null, Commit: { } commit } => FindByCommit(commit),
            _ => throw RestoreErrors.Invalid("The point is ambiguous. Set only one of time, checkpoint and commit."),
        };
    }

    private CheckpointInfo FindByTime(DateTimeOffset time)
    {
        if (time > now)
            throw OutsideBackup($"cannot be restored to {Format(time)}, which is in the future");

        // Listings show whole seconds, so a time that was copied from one must select that checkpoint.
        var isWholeSecond = time.UtcTicks % TimeSpan.TicksPerSecond == 0;
        var limit = isWholeSecond ? time.AddSeconds(1).AddTicks(-1) : time;
        return _complete.FindLast(checkpoint => checkpoint.Time <= limit)
            ?? throw OutsideBackup($"has no complete checkpoint at or before {Format(time)}");
    }

    private CheckpointInfo FindBySequence(long sequence)
    {
        if (_complete.Find(checkpoint => checkpoint.Sequence == sequence) is { } found)
            return found;
        throw OutsideBackup(
            listing.Checkpoints.Any(checkpoint => checkpoint.Sequence == sequence)
                ? $"cannot be restored to checkpoint {sequence}, which is incomplete"
                : $"has no checkpoint {sequence}"
        );
    }

    private List<CheckpointInfo> FindByCommit(string commit)
    {
        var matches = _complete.FindAll(checkpoint =>
            commit.Length > 0 && checkpoint.Commit?.StartsWith(commit, StringComparison.OrdinalIgnoreCase) == true
        );
        var commits = CommitsOf(matches);
        if (commits.Count == 1)
            return matches;
        if (commits.Count > 1)
            throw RestoreErrors.Invalid($"Commit {commit} is ambiguous. Use one of {RestoreErrors.List(commits)}.");

        var known = CommitsOf(_complete).ConvertAll(hash => hash[..Math.Min(hash.Length, 12)]);
        var available =
            known.Count == 0 ? "It records no commits" : $"Its newest commits are {RestoreErrors.List(known)}";
        throw RestoreErrors.Invalid(
            $"The backup in {location} has no complete checkpoint that was taken while commit {commit} was active. "
                + $"{available}. Choose another commit, a time or a checkpoint."
        );
    }

    /// <summary>Returns the distinct commits, newest first.</summary>
    private static List<string> CommitsOf(IEnumerable<CheckpointInfo> checkpoints) =>
        [.. checkpoints.Reverse().Select(info => info.Commit).OfType<string>().Distinct(StringComparer.Ordinal)];

    private BackupException OutsideBackup(string problem) =>
        RestoreErrors.Invalid(
            $"The backup in {location} {problem}. Its recovery points range from checkpoint {_complete[0].Sequence} "
                + $"({Format(_complete[0].Time)}) to checkpoint {_complete[^1].Sequence} "
                + $"({Format(_complete[^1].Time)}). Run 'gitopskafka backup list' to choose one."
        );
}
