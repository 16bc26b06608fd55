using System.Runtime.CompilerServices;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Overview;

/// <summary>
/// Finds the resources that need attention or are in progress, as the <see cref="FindingClassifier"/> decides. It adds
/// the missing resources of each source. It takes from the audit log the details of blocked creations, and whether a
/// blocked change would revert drift. Thread-safe.
/// </summary>
public sealed class AttentionScanner(
    LiveResources resources,
    AuditIndex audit,
    ProcessMonitor processes,
    TimeProvider time
)
{
    /// <summary>Limits the changes that one request reads from the audit log, because each must be decoded.</summary>
    internal const int MaxChanges = 200;

    private readonly ConditionalWeakTable<KubeObject, List<StatusFinding>> _findings = [];

    /// <returns>The items, most urgent first, and why they may be incomplete.</returns>
    public (List<AttentionItem> Items, ImmutableArray<DataSourceProblem> Problems) Scan(Viewer viewer)
    {
        var blocked = audit.Changes(viewer, new ChangeFilter { States = ChangeStates.Held }, 0, MaxChanges);
        var blockedChanges = ByResource(blocked);
        var pending = audit.Changes(
            viewer,
            new ChangeFilter { States = [ChangeState.Pending], To = time.GetUtcNow() - FindingClassifier.NormalWait },
            0,
            MaxChanges
        );
        var overdueChanges = ByResource(pending);

        var classifier = new FindingClassifier(key => resources.Find(viewer, key)?.Live, time.GetUtcNow());
        var items = new List<AttentionItem>();
        foreach (var entry in ResourceKinds.All.SelectMany(kind => resources.List(viewer, kind.Name)))
        {
            blockedChanges.Remove(entry.Key, out var blockedChange);
            if (Describe(entry, classifier, blockedChange, overdueChanges.GetValueOrDefault(entry.Key)) is { } item)
                items.Add(item);
        }

        // A viewer may read a resource without its source, so the findings are filtered by their own resource.
        var sources = resources.List(Viewer.Unrestricted, LiveResources.SourceKind).ToList();
        items.AddRange(DescribeMissing(viewer, sources, blockedChanges));
        items.AddRange(
            blockedChanges.Values.Where(change => IsMissing(viewer, change)).Select(DescribeBlockedCreation)
        );
        DataSourceProblem?[] problems =
        [
            resources.ProblemOf(ResourceKinds.All.Select(kind => kind.Name)),
            audit.ProblemFor(viewer),
            blocked.Total > MaxChanges ? DescribeTruncation(blocked.Total) : null,
            DescribeUnnamed(viewer, sources),
            .. processes.Problems,
        ];
        return (
            [.. items.OrderBy(item => item.Type).ThenBy(item => item.Resource)],
            [.. problems.OfType<DataSourceProblem>()]
        );
    }

    private AttentionItem? Describe(
        ResourceEntry entry,
        FindingClassifier classifier,
        ChangeItem? blocked,
        ChangeItem? overdue
    )
    {
        var own = _findings.GetValue(entry.Live, ResourceFindings.Of);
        var advice = ClusterFacts.FindingsOf(entry.Live, time.GetUtcNow());
        if (own.Count == 0 && advice.Count == 0)
            return null;
        var dated = own.ConvertAll(finding => finding with { Since = finding.Since ?? overdue?.RequestedAt });
        // The list shows each reason of a resource once, even if several health checks report it.
        var findings = classifier
            .Classify(entry.Live, dated)
            .Concat(advice)
            .Select(finding => finding with { Type = NameBlock(finding, blocked) })
            .OrderBy(finding => finding.Type)
            .DistinctBy(finding => finding.Reason, StringComparer.Ordinal)
            .ToImmutableArray();
        return new AttentionItem(entry.Key, findings[0].Type!.Value, findings) { BlockedChange = blocked };
    }

    /// <summary>Only the audit log has the cause of a block, and a block that no condition reports.</summary>
    private static AttentionType? NameBlock(StatusFinding finding, ChangeItem? blocked)
    {
        var isReasonOfBlock = blocked?.Block?.Code == finding.Reason;
        var isBlock =
            finding.Type == AttentionType.Blocked || (finding.Type == AttentionType.Failed && isReasonOfBlock);
        if (!isBlock)
            return finding.Type;
        return blocked is { Cause: "drift" } ? AttentionType.Drifted : AttentionType.Blocked;
    }

    /// <param name="blockedChanges">The changes that the result describes are removed from it.</param>
    private List<AttentionItem> DescribeMissing(
        Viewer viewer,
        List<ResourceEntry> sources,
        Dictionary<ResourceKey, ChangeItem> blockedChanges
    )
    {
        var items = new List<AttentionItem>();
        var findings = sources.SelectMany(source => MissingFindings.Of(source.Live));
        foreach (var finding in findings.DistinctBy(finding => finding.Resource))
        {
            var key = finding.Resource;
            if (key.Name == MissingFindings.Unnamed || !viewer.CanRead(key) || resources.Find(viewer, key) is not null)
                continue;
            var isBlocked = finding.Reason is not (MissingResources.Deleted or MissingResources.NotCreated);
            // The audit log also has the explanation of a block.
            if (isBlocked && blockedChanges.ContainsKey(key))
                continue;
            blockedChanges.Remove(key, out var change);
            var type = isBlocked ? AttentionType.Blocked : AttentionType.Missing;
            items.Add(new AttentionItem(key, type, [finding]) { Exists = false, BlockedChange = change });
        }

        return items;
    }

    private static DataSourceProblem? DescribeUnnamed(Viewer viewer, List<ResourceEntry> sources)
    {
        var unnamed = sources
            .SelectMany(source => MissingResources.ReportedBy(source.Live))
            .Where(group => viewer.CanRead(group.Kind, group.Namespace))
            .Sum(group => group.Count - group.Names.Count);
        unnamed += sources
            .Where(source => viewer.CanRead(source.Key))
            .Sum(source => MissingFindings.CountUnlisted(source.Live));
        if (unnamed <= 0)
            return null;
        return new DataSourceProblem($"{unnamed} more resources are missing", "A source names only the first ones.")
        {
            Level = StatusLevel.Error,
            Remedy = "To list them all, run 'gitopskafka plan'.",
        };
    }

    private bool IsMissing(Viewer viewer, ChangeItem change) =>
        ResourceKinds.Find(change.Resource.Kind) is not null
        && change.Operation != ChangeOperation.Delete
        && resources.IsComplete(viewer, change.Resource.Kind, change.Resource.Namespace);

    private static AttentionItem DescribeBlockedCreation(ChangeItem change)
    {
        var reason = change.Block?.Code ?? ReportedBlock.ConditionType;
        var finding = new StatusFinding(
            change.Resource,
            StatusLevel.Error,
            reason,
            change.Block?.Explanation ?? change.Remark ?? ""
        )
        {
            Since = change.RequestedAt,
            Remedy = Remedies.Find(reason, Remedies.Blocks, Remedies.Failures),
        };
        var type = change.Cause == "drift" ? AttentionType.Drifted : AttentionType.Blocked;
        return new AttentionItem(change.Resource, type, [finding]) { Exists = false, BlockedChange = change };
    }

    private static DataSourceProblem DescribeTruncation(int total) =>
        new(
            $"{total} changes are blocked",
            $"Only the newest {MaxChanges} are checked for resources that do not exist yet."
        )
        {
            Remedy = "The page of each commit lists all its changes.",
        };

    /// <summary>Returns the newest change of each resource.</summary>
    private static Dictionary<ResourceKey, ChangeItem> ByResource(Slice<ChangeItem> changes) =>
        changes.Items.DistinctBy(change => change.Resource).ToDictionary(change => change.Resource);
}
