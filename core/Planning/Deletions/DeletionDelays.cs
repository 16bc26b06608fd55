using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// Blocks a deletion for the <c>spec.deletionDelay</c> of its server. A worker records the deadline on the resource,
/// and changes the reason of the block when it has passed, so the planner needs no clock. Pure. See decision 0068.
/// </summary>
public static class DeletionDelays
{
    /// <summary>The reason of a deletion that waits for its deadline.</summary>
    public const string Reason = "DeletionDelayed";

    /// <summary>The reason that a worker reports after the deadline. A plan never introduces it.</summary>
    public const string Due = "DeletionDue";

    /// <summary>The reason of a change that must follow the delayed deletion of another resource.</summary>
    public const string Pending = "DelayedDeletionPending";

    /// <summary>The value of the field in the manifests that GitOpsKafka writes for users.</summary>
    public const string Recommended = "24h";

    /// <summary>Returns whether a block with this reason belongs to a delay, and is therefore no failure.</summary>
    public static bool IsCauseOf(string? reason) => reason is Reason or Due or Pending;

    /// <summary>Returns whether only a delay blocks the deletion of the resource, whether or not it is over.</summary>
    public static bool IsReported(KubeObject live) => Removals.BlockOf(live)?.Reason.Code is Reason or Due;

    /// <summary>
    /// Returns whether the resource has a deadline. Without the webhook, any author can write the annotation, so it
    /// counts only while the status records the delay. The removal of the annotation does not end a cancellation.
    /// </summary>
    public static bool HasStarted(KubeObject live) =>
        Removals.Of(live) is { Delayed: true } removal
        && (live.Annotation(MetadataKeys.DeleteAt) is not null || removal.Hold == DelayHold.Canceled);

    /// <summary>Returns whether the status reports that the record of a delayed deletion is canceled.</summary>
    public static bool IsCanceled(KubeObject live) => Removals.Of(live)?.Hold == DelayHold.Canceled;

    /// <summary>Returns whether a delayed deletion is held by its record, or has an invalid deadline.</summary>
    public static bool HasNoEnd(KubeObject live) =>
        HasStarted(live) && (Removals.Of(live)!.Hold is not null || DeadlineOf(live) is null);

    /// <summary>
    /// Returns the length of a delay that a worker starts again: its length so far, or that of its servers if it is
    /// longer. A commit may have shortened the latter since.
    /// </summary>
    public static TimeSpan LengthToRepeat(KubeObject live, ObservedState observed) =>
        AncestorsOf(ResourceKinds.ParentOf(live), observed)
            .Select(server => LengthOf(TextOf(observed.Find(server)!)))
            .Append((DeadlineOf(live) - Removals.Of(live)?.Since) ?? TimeSpan.Zero)
            .Max();

    /// <summary>Returns whether a deletion waits for its delay, even if something else blocks it for now.</summary>
    internal static bool IsWaiting(Change deletion, ObservedState observed) =>
        deletion.IsScheduled
        || (
            deletion.Blocked is not null && !Handovers.IsHandover(deletion) && HasStarted(observed.Find(deletion.Key)!)
        );

    /// <param name="notBefore">The end of a delay that the status does not have yet.</param>
    /// <returns>Null unless the annotation is an RFC 3339 time between the end of the delay and the year 9999.</returns>
    public static DateTimeOffset? DeadlineOf(KubeObject live, DateTimeOffset? notBefore = null)
    {
        var deadline = ParseDeadline(live.Annotation(MetadataKeys.DeleteAt));
        // A delay that starts again needs a later time, which may not exist.
        if (deadline?.UtcDateTime.Year == DateTime.MaxValue.Year)
            return null;
        // Only an approval shortens a delay. An earlier time may be a postponement with a wrong year or month.
        var removal = Removals.Of(live);
        return deadline < (notBefore ?? removal?.NotBefore ?? removal?.Since) ? null : deadline;
    }

    /// <returns>Null unless the text is an RFC 3339 time.</returns>
    public static DateTimeOffset? ParseDeadline(string? text)
    {
        // A time without a zone is rejected, because the user's zone is unknown.
        string[] formats = ["yyyy-MM-dd'T'HH:mm:ss.FFFFFFF'Z'", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzzz"];
        return TimeText.TryParseExact(text, formats);
    }

    /// <summary>
    /// Returns a deadline as the annotation and messages have it, such as <c>2027-01-31T09:30:00Z</c>.
    /// </summary>
    public static string Format(DateTimeOffset deadline) =>
        deadline.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Adds the deadline to another block of a delayed deletion, because the delay keeps running.</summary>
    internal static Change MentionDeadline(Change change, ObservedState observed)
    {
        if (
            change is not { Operation: ChangeOperation.Delete, IsScheduled: false, Blocked: { } block }
            || !IsWaiting(change, observed)
        )
            return change;
        return change with { Blocked = WithDeadline(block, observed.Find(change.Key)!) };
    }

    /// <summary>Returns the block with the deadline of a resource whose delay has started.</summary>
    public static BlockReason WithDeadline(BlockReason block, KubeObject live)
    {
        if (block.Code is Reason or Due || block.Details?.NamesDeadline == true)
            return block;
        var state = Removals.Of(live)?.Hold switch
        {
            DelayHold.Canceled => "its deletion was canceled, and only an approval with --now resumes it",
            null when DeadlineOf(live) is { } deadline => $"the deletion delay still ends at {Format(deadline)}",
            _ => "the deletion delay still has no valid end",
        };
        var command = NeededApproval.CommandFor(ResourceKinds.ResourceOf(live.Key));
        var remedy = IsCanceled(live) ? $"{command} --now" : command;
        return block with
        {
            Explanation = $"{state}; {block.Explanation.Replace(command, remedy, StringComparison.Ordinal)}",
            Details = (block.Details ?? new BlockDetails()) with { NamesDeadline = true },
        };
    }

    /// <summary>Returns the block of a deletion that is still delayed, or the deletion unchanged.</summary>
    /// <param name="deletion">A deletion that nothing else blocks.</param>
    internal static Change Apply(Change deletion, Revision revision, ObservedState observed)
    {
        if (
            ResourceKinds.Get(deletion.Key.Kind).Deletion.Destroys is not { CanBeDelayed: true } type
            || (deletion.Effects.Any(effect => effect is IRetainEffect) && !ClusterReleases.IsRelease(deletion))
        )
            return deletion;

        var live = observed.Find(deletion.Key)!;
        var removal = Removals.Of(live);
        var isImmediate = removal?.Hold switch
        {
            // The approval of a server may precede the cancellation, which ends only that of the resource.
            DelayHold.Canceled => observed.Consent.Covers(deletion.Key, Approval.ImmediateDeletion),
            DelayHold.RecordInvalid => false,
            _ => AncestorsOf(deletion, observed)
                .Prepend(deletion.Key)
                .Any(key => observed.Consent.Covers(key, Approval.ImmediateDeletion)),
        };
        var text = FindDelay(live, revision, observed);
        var verb = ClusterReleases.IsRelease(deletion) ? "released" : "deleted";
        var deadline = live.Annotation(MetadataKeys.DeleteAt);
        if (!HasStarted(live))
        {
            // The removal of the annotation must not end a delay that its server no longer has.
            text ??= removal is { Delayed: true } ? Recommended : null;
            return text is null || isImmediate
                ? deletion
                : Block($"{text} after the commit is applied", LengthOf(text), deadline);
        }

        // A restore of Kubernetes can bring back a deadline that was postponed or canceled since.
        var isUnseen = observed.Consent.UnseenDeadlines.Contains(deletion.Key) && deletion.Approval is null;
        if (isUnseen && !isImmediate && text is not null && !HasNoEnd(live))
            return Block($"{text} after the start of the reconciler", LengthOf(text), deadline);

        var recorded = Removals.BlockOf(live)!.Reason;
        if (recorded.Code == Due)
            return deletion;
        if (isImmediate)
            return Block("now", TimeSpan.Zero, IsCanceled(live) ? deadline ?? "" : null);
        // The worker's message has the deadline and the clients.
        return recorded.Code == Reason && recorded == ReportedBlock.Of(live)?.Reason
            ? deletion with
            {
                Blocked = recorded,
            }
            : Block("at the recorded time", delay: null, replaced: null);

        Change Block(string when, TimeSpan? delay, string? replaced) =>
            deletion with
            {
                Blocked = new BlockReason(Reason, $"the {type.Noun} is {verb} {when}; until then, a revert keeps it"),
                Delay = delay,
                ReplacedDeadline = replaced,
                IsBlockUnreported = true,
            };
    }

    /// <summary>
    /// Blocks the deletion of a server that has delayed deletions, and those of its other dependents. The dependents of
    /// a server that needs an approval, or of a cluster that stays for another reason, wait too. A revert then finds
    /// the users and the backups.
    /// </summary>
    /// <param name="deletions">The changes that prune resources, including the blocked ones.</param>
    internal static IEnumerable<Change> HoldServers(List<Change> deletions, ObservedState observed)
    {
        var removed = deletions.Select(deletion => deletion.Key).ToHashSet();
        var waiting = deletions.Where(deletion => IsWaiting(deletion, observed)).ToDictionary(deletion => deletion.Key);
        var staying = deletions.Where(Stays).Select(deletion => deletion.Key).ToHashSet();
        var held = waiting
            .Values.SelectMany(deletion => AncestorsOf(deletion, observed))
            .Where(removed.Contains)
            .Concat(staying)
            .ToHashSet();
        return held.Count == 0 ? deletions : deletions.Select(HoldIfNeeded);

        Change HoldIfNeeded(Change deletion)
        {
            if (
                !CanBeHeld(deletion, observed)
                || AncestorsOf(deletion, observed).Prepend(deletion.Key).LastOrDefault(held.Contains) is not { } server
                || IsAwaited(deletion)
            )
                return deletion;
            var explanation = staying.Contains(server)
                ? $"the resource is deleted together with {server}, whose deletion is blocked"
                : $"the resource is deleted after the delayed deletions on {server}";
            return deletion with { Blocked = new BlockReason(Pending, explanation) };
        }

        static bool Stays(Change deletion) =>
            deletion.Blocked is { } block
            && !OrderingBlocks.Contain(block)
            && ResourceKinds.Get(deletion.Key.Kind) is { Category: not KindCategory.ServerObject } kind
            && (deletion.NeededApproval is not null || kind.Deletion.Risk == RiskClass.DataLoss);

        // A delayed deletion waits for the other resources of its object, so those must not wait for it.
        bool IsAwaited(Change deletion) =>
            Declarations.ReadServerObject(observed.Find(deletion.Key)!) is { } resource
            && Declarations.FindOthers(resource, observed).Any(other => waiting.ContainsKey(other.Key));
    }

    /// <summary>
    /// Blocks the deletion of a resource that a delayed, held or stuck one references, such as the source of a mirror. The
    /// webhook would deny that deletion, which no status would show.
    /// </summary>
    /// <param name="deletions">The result of <see cref="HoldServers"/>, with dependents first.</param>
    internal static IEnumerable<Change> HoldReferenced(IEnumerable<Change> deletions, ObservedState observed)
    {
        var holds = new Dictionary<ResourceKey, BlockReason>();
        foreach (var planned in deletions)
        {
            var deletion = planned;
            if (holds.TryGetValue(planned.Key, out var hold) && CanBeHeld(planned, observed))
                deletion = planned with { Blocked = hold };

            if (FindHold(deletion, observed) is { } own)
            {
                var kind = ResourceKinds.Get(deletion.Key.Kind);
                foreach (var target in kind.TargetsOf(deletion.Key.Namespace, deletion.Manifest))
                {
                    if (own.Code == Pending || target != deletion.Parent)
                        holds.TryAdd(target, own);
                }
            }

            yield return deletion;
        }
    }

    /// <summary>Returns the block of the resources that a deletion references; null if it should end soon.</summary>
    private static BlockReason? FindHold(Change deletion, ObservedState observed)
    {
        var explanation = $"the resource is deleted after {deletion.Key}, which references it";
        if (deletion.Blocked?.Code == Pending || IsWaiting(deletion, observed))
            return new BlockReason(Pending, $"{explanation} and is delayed");
        var ready = observed.Find(deletion.Key)!.FindCondition("Ready");
        return ready?.Reason == "KafkaUnreachable"
            ? new BlockReason(OrderingBlocks.DependentDeletionPending, $"{explanation} and cannot reach its server")
            : null;
    }

    /// <summary>
    /// Blocks an update that shortens a delay until the deletions of the same plan have their deadlines. The update
    /// could otherwise come first, and they would lose the delay that the plan promises.
    /// </summary>
    internal static Change OrderUpdate(Change change, IReadOnlyList<Change> deletions, ObservedState observed)
    {
        if (deletions.Count == 0 || change is not { Blocked: null, Desired.Manifest: var manifest })
            return change;
        if (observed.Find(manifest.Key) is not { } live || !IsShortened(live, manifest))
            return change;
        var starting = deletions.FirstOrDefault(deletion =>
            deletion.Delay is not null && AncestorsOf(deletion, observed).Contains(change.Key)
        );
        if (starting is null)
            return change;
        var explanation = $"the deletion delay changes after the deletion of {starting.Key} has been scheduled";
        return change with { Blocked = new BlockReason(OrderingBlocks.DependentDeletionPending, explanation) };
    }

    /// <summary>Returns whether the new version of a server has a shorter delay, or no longer has one.</summary>
    internal static bool IsShortened(KubeObject previous, KubeObject desired) =>
        LengthOf(TextOf(desired)) < LengthOf(TextOf(previous));

    /// <summary>Returns whether a deletion would proceed by itself, and has no deadline of its own.</summary>
    private static bool CanBeHeld(Change deletion, ObservedState observed) =>
        (deletion.Blocked is null || OrderingBlocks.Contain(deletion.Blocked))
        && !Handovers.IsHandover(deletion)
        && !HasStarted(observed.Find(deletion.Key)!);

    /// <summary>
    /// Returns the longest delay of the servers of all resources for the object, live or in any source, or null if
    /// there is none. A commit that adds the delay therefore protects its own deletions.
    /// </summary>
    private static string? FindDelay(KubeObject live, Revision revision, ObservedState observed)
    {
        var others = Declarations.ReadServerObject(live) is { } resource
            ? Declarations
                .FindOthers(resource, observed)
                .Where(other => Duplicates.IsCredible(other, resource, new LiveRelatedResources(observed)))
            : [];
        var versions = others
            .Select(other => other.TryParentKey())
            .Prepend(ResourceKinds.ParentOf(live))
            .SelectMany(parent => AncestorsOf(parent, observed))
            .SelectMany(server =>
                observed
                    .Others.Revisions.Prepend(revision)
                    .Select(source => source.Resources.GetValueOrDefault(server)?.Manifest)
                    .Prepend(observed.Find(server))
            );
        return versions
            .OfType<KubeObject>()
            .Select(TextOf)
            .Where(text => LengthOf(text) > TimeSpan.Zero)
            .MaxBy(LengthOf);
    }

    private static IEnumerable<ResourceKey> AncestorsOf(Change deletion, ObservedState observed) =>
        AncestorsOf(deletion.Parent, observed);

    /// <summary>Returns a parent and its own parents, as far as they exist.</summary>
    private static IEnumerable<ResourceKey> AncestorsOf(ResourceKey? parent, ObservedState observed)
    {
        while (parent is not null && observed.Find(parent) is { } live)
        {
            yield return parent;
            parent = ResourceKinds.ParentOf(live);
        }
    }

    private static string? TextOf(KubeObject server) => server.At("spec")?.Text("deletionDelay");

    private static TimeSpan LengthOf(string? text) => DurationText.TryParse(text) ?? TimeSpan.Zero;
}
