namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>Blocks what cannot be undone while the head of a branch, which may revert it, is unknown. Pure.</summary>
public static class UnknownHeads
{
    private const string RevisionRejected = nameof(RevisionRejected);

    internal const string SourceUnread = nameof(SourceUnread);

    /// <summary>Returns whether this class produced the block. A worker cannot find such a block by itself.</summary>
    public static bool IsCauseOf(BlockReason? block) => block?.Code is RevisionRejected or SourceUnread;

    /// <summary>Returns whether the status of a source reports that its newest commit is unread or rejected.</summary>
    public static bool IsReportedBy(ResourceKey source, ObservedState observed) =>
        (StatusOf(source, observed)?.At("conditions"))
            .Items()
            .Any(condition =>
                condition.Text("type") == "Ready"
                && condition.Text("status") != "True"
                && condition.Text("reason")
                    is not (
                        SourceOwnership.Code
                        or MissingResources.ConditionReason
                        or PassFailures.SpoolFull
                        or PassFailures.ReconciliationFailed
                    )
            );

    /// <returns>The status of a GitSource or of the configured repository; null if it has none.</returns>
    internal static JsonElement? StatusOf(ResourceKey source, ObservedState observed)
    {
        var status = observed.Find(source)?.At("status");
        if (
            status is null
            && observed.Find(RepositoryConfigMap.KeyIn(source.Namespace)) is { } configMap
            && RepositoryConfigMap.SourceNameOf(configMap) == source.Name
            && configMap.At("data")?.Text(RepositoryConfigMap.StatusKey) is { } text
        )
        {
            try
            {
                status = JsonElement.Parse(text);
            }
            catch (JsonException)
            {
                // The head is unknown until the reconciler has replaced the edited status.
                return JsonElement.Parse("""{"conditions": [{"type": "Ready", "status": "Unknown"}]}""");
            }
        }

        return status;
    }

    /// <summary>Checks the source that is planned.</summary>
    internal static BlockReason? CheckOwn(HeadState head) =>
        head switch
        {
            HeadState.Rejected => new BlockReason(
                RevisionRejected,
                "nothing is deleted while the newest commit of the source has errors; push a valid commit"
            ),
            HeadState.Unreadable => new BlockReason(
                SourceUnread,
                "nothing is deleted while the repository cannot be read; restore the access to it"
            ),
            _ => null,
        };

    /// <summary>
    /// Blocks the retry of an update that cannot be undone. A new request confirms that Git still contains the update,
    /// which the last valid commit cannot show. It also blocks a running finalization if its worker cannot read the
    /// state of the head from the status of the source.
    /// </summary>
    internal static Change BlockRetry(Change change, ObservedState observed)
    {
        if (
            CheckOwn(observed.Head) is not { } unknown
            || change is not { Blocked: null, Desired.IsUnmanaged: false }
            || !(IsIrreversibleRetry(change, observed) || IsFinalizingWithoutStatus(change, observed))
        )
            return change;

        const string Explanation =
            "the update cannot be undone, and the newest commit of the source is unread or has errors; "
            + "push a valid commit, or restore the access to the repository";
        return change with { Blocked = new BlockReason(unknown.Code, Explanation) };
    }

    /// <summary>Checks the sources to which the resource may have moved with its data.</summary>
    internal static BlockReason? CheckOthers(ResourceKey key, OtherSources others)
    {
        // Deleting a source loses no data, and it is the remedy for one that cannot be read.
        if (others.UncertainSources.Contains(key))
            return null;
        return others.FindUnreadSourceFor(key) is { } source ? BlockFor(source) : null;
    }

    internal static BlockReason BlockFor(ResourceKey source) =>
        new(
            SourceUnread,
            $"{source} may now contain this resource, but its newest commit is unread or has errors; "
                + "fix or delete that source"
        );

    private static bool IsIrreversibleRetry(Change change, ObservedState observed) =>
        Dependencies.IsAppliedInParent(change.Key.Kind)
        && observed.Find(change.Key) is { } live
        && FailedAttempt.Of(live) is { } failure
        && (failure.Reason == FailedAttempt.UpdateUnconfirmed || change.Risk >= RiskClass.SkippedRecords);

    private static bool IsFinalizingWithoutStatus(Change change, ObservedState observed) =>
        change is { IsFinalization: true, IsInProgress: true }
        && StatusOf(change.Cause.Commit.Source, observed) is null;
}
