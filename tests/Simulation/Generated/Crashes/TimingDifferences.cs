using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Worker.Undeclared;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// The legitimate differences from a reference run, each with its reason. They arise because a fault changes when and
/// in which order things happen. The left value of a difference is that of the reference.
/// </summary>
internal static partial class TimingDifferences
{
    /// <param name="isInterrupted">Whether the next commit was pushed during the operation.</param>
    public static bool Contains(SnapshotDifference difference, PlatformSnapshot reference, bool isInterrupted)
    {
        // An operation that is reverted halfway has moved other replicas, or has deleted only some of the subjects.
        if (isInterrupted && PartialResult().IsMatch(difference.Category))
            return difference is { Left: not null, Right: not null };

        // A record names the last of the edits that were applied together.
        if (isInterrupted && difference is { Category: "KafkaOperation spec.commit", Left: { } first, Right: { } last })
            return string.CompareOrdinal(first, last) < 0;

        // While a machine is lost, a change alternates between waiting and having given up.
        var ready = reference.Get(difference.Name).Condition("Ready").TextAt("message") ?? "";
        if (ready.Contains("cause: machine", StringComparison.Ordinal) && ProgressCondition().IsMatch(difference.Path))
            return true;

        // The ISR is ordered by the time at which each replica rejoined it. A missing member is still a difference.
        if (difference is { Category: "topic isr[][]", Left: not null, Right: not null })
            return true;

        // A process that is down measures nothing.
        if (
            RoutineWrites.IsMeasurementStore(difference.Name)
            && difference.Path.StartsWith("data.", StringComparison.Ordinal)
        )
            return true;

        // A backup stores checkpoints on a timer, and records a commit only after the worker has first reached its pod.
        if (difference.Category == "KafkaBackup status.firstRecoverablePoint.commit")
            return difference.Left is null || difference.Right is null;

        return IsDuplicate(difference.Name, reference);
    }

    /// <summary>Returns whether a difference is the result of an operation that the next commit has withdrawn.</summary>
    public static bool IsWithdrawal(SnapshotDifference difference, RunOutcome outcome) =>
        (
            OperationProgress().IsMatch(difference.Category)
            || (difference.Right is null && OperationResult().IsMatch(difference.Category))
        )
        && outcome.Snapshot.Get(difference.Name) is var record
        && record.TextAt("status", "phase") == "Withdrawn"
        && record.TextAt("spec", "commit")
            != outcome
                .Snapshot.Get(ObjectName.Of(ResourceKey.Parse(record.TextAt("spec", "resource")!)))
                .TextAt("metadata", "annotations", MetadataKeys.Commit);

    /// <summary>
    /// Returns whether an object shows that pods were detached. A revert does that while it removes a volume that they
    /// have not mounted yet, and the budget of detached pods has another name.
    /// </summary>
    public static bool IsDetachment(string name, string path, RunOutcome outcome) =>
        ObjectName.Parse(name).Sort switch
        {
            "Pod" => path.StartsWith("metadata.ownerReferences[", StringComparison.Ordinal)
                && outcome
                    .Snapshot.Get(name)
                    .Items("metadata", "ownerReferences")
                    .Exists(owner => owner.TextAt("kind") == "StatefulSet" && owner.TextAt("controller") == "true"),
            "PodDisruptionBudget" => path.Length == 0,
            _ => false,
        }
        && outcome.Counts.Any(count =>
            // Only a change of its volumes recreates a StatefulSet.
            count is { Key.Verb: "delete", Value: > 1 }
            && ObjectName.Parse(count.Key.Name).Sort == "StatefulSet"
        );

    /// <summary>A reset needs an approval if the process that knew its history has ended.</summary>
    public static bool IsApproval(SnapshotDifference difference) =>
        difference is { Left: null } or { Left: "1", Right: "2" }
        && ObjectName.Parse(difference.Name).Name.Split('-') is ["group", "reset", _] or ["connector", "offsets", _]
        && difference.Category
            is "KafkaOperation status.approvalReason"
                or "KafkaOperation status.approvedBy"
                or "KafkaOperation status.attempt"
                or "KafkaOperation metadata.annotations.gitopskafka.io/approve";

    /// <summary>Returns whether a removal belongs to a server that the run deletes too.</summary>
    public static bool PrecedesDeletionOfServer(Lifecycle lifecycle, RunOutcome reference) =>
        lifecycle.Verb is "delete" or "remove-acls" or "remove-password"
        && reference.Counts.Keys.Any(other =>
            other.Verb == "delete"
            && ObjectName.Parse(other.Name) is { Sort: "KafkaCluster" or "KafkaConnect" } server
            && $"{server.Scope}.{server.Name}" == ObjectName.Parse(lifecycle.Name).Scope
        );

    /// <summary>
    /// Returns whether a mirror reports the gaps of topics that the run has deleted. A removal that is reverted halfway
    /// can delete a source topic and keep the mirror's position in it, so the mirror does skip the new records.
    /// </summary>
    public static bool ReportsDeletedSource(SnapshotDifference difference, RunOutcome outcome)
    {
        if (!GapReport().IsMatch(difference.Path))
            return false;
        var deletedTopics = outcome
            .Counts.Keys.Where(lifecycle => lifecycle.Verb == "delete")
            .Select(lifecycle => ObjectName.Parse(lifecycle.Name))
            .Where(name => name.Sort == "topic")
            .Select(name => name.Name);
        var gaps = outcome.Snapshot.Get(difference.Name).Items("status", "gaps");
        return gaps.Count > 0 && gaps.TrueForAll(gap => deletedTopics.Contains(gap.TextAt("topic")));
    }

    /// <summary>
    /// Returns whether a missing dynamic setting is in the file of a cluster's only broker. It has started with that
    /// file, so it does not need the dynamic value.
    /// </summary>
    public static bool IsReadFromFile(SnapshotDifference difference, RunOutcome outcome)
    {
        if (difference is not { Left: { } value, Right: null } || ObjectName.Parse(difference.Name).Sort != "broker")
            return false;
        if (outcome.Snapshot.Get($"kafka/{ObjectName.Parse(difference.Name).Scope}/cluster").Items("brokers").Count > 1)
            return false;
        var line = $"{difference.Path.Replace("config.", "", StringComparison.Ordinal)}={value}";
        return outcome
            .Snapshot.Under("kubernetes/ConfigMap/")
            .Any(map => map.Value.TextAt("data", "server.properties")?.Split('\n').Contains(line) == true);
    }

    /// <summary>
    /// A crash discards the staged password of a graceful rotation, which no client has seen. A provided password is
    /// written again unchanged. In any other case, a further revision would be a second rotation.
    /// </summary>
    public static bool IsRepeatedRevision(SnapshotDifference difference, PlatformSnapshot reference) =>
        PasswordRevision().IsMatch(difference.Path)
        && reference.Objects.Values.Any(live =>
            live.TextAt("status", "credentials", "activeUserName") is not null
            || live.Field("spec", "authentication", "password").Exists()
        )
        && int.TryParse(difference.Left, out var revision)
        && difference.Right == $"{revision + 1}";

    /// <summary>A new password gets a higher revision than one that a lagging broker still reports.</summary>
    public static bool IsNextRevision(SnapshotDifference difference) =>
        PasswordRevision().IsMatch(difference.Path) && difference is { Left: null or "0", Right: "1" };

    /// <summary>A duplicate is denied once its cluster ID is known. Before that, it is created and blocked.</summary>
    public static bool IsDuplicate(string name, PlatformSnapshot reference) =>
        reference.Get(name).Condition("Blocked").TextAt("reason") == "DeclaredTwice";

    /// <summary>
    /// Returns whether a difference only records that a duplicate was denied instead of created. The source then reports
    /// it as missing, and the baseline of the server no longer counts its fields as declared.
    /// </summary>
    public static bool RecordsDeniedDuplicate(
        SnapshotDifference difference,
        PlatformSnapshot reference,
        RunOutcome outcome
    ) =>
        reference
            .Objects.Keys.Where(name => IsDuplicate(name, reference) && !outcome.Snapshot.Objects.ContainsKey(name))
            .ToList()
            is [var denied]
        && difference switch
        {
            { Category: "ConfigMap data.status", Right: { } status } => status.Contains(
                $"\"names\":[\"{ObjectName.Parse(denied).Name}\"]}}],\"missingCount\":1,",
                StringComparison.Ordinal
            ),
            { Category: "ConfigMap data.baseline.v1", Left: { } left, Right: { } right } => UnmasksOneObject(
                left,
                right
            ),
            _ => false,
        };

    /// <summary>Returns whether two baselines differ only in the fields of one object that the first has masked.</summary>
    private static bool UnmasksOneObject(string reference, string actual)
    {
        var (left, right) = (FieldsOf(reference), FieldsOf(actual));
        var (removed, added) = (left.Except(right).ToList(), right.Except(left));
        return removed.Count > 0
            && removed.TrueForAll(field => field.Value is null)
            && removed.Concat(added).DistinctBy(field => field.Object).Count() == 1;

        static List<(string Object, string Name, string? Value)> FieldsOf(string text) =>
            [
                .. from part in BaselineConfigMap.ReadBaseline(text)!.Parts
                from recorded in part.Value.Objects
                from field in recorded.Value
                select ($"{part.Key}/{recorded.Key}", field.Key, field.Value),
            ];
    }

    [GeneratedRegex(
        @"^(topic replicas|subject versions|Schema status\.(version|id|conditions\[\]\.message)|SchemaRegistry status\.highestIds\[\]\.version)"
    )]
    private static partial Regex PartialResult();

    [GeneratedRegex(@"^KafkaOperation status\.(phase|reason|message)$")]
    private static partial Regex OperationProgress();

    [GeneratedRegex(@"^KafkaOperation status\.(details\[\]|state)$")]
    private static partial Regex OperationResult();

    [GeneratedRegex(@"^status\.conditions\[(Ready|Stalled|Reconciling|RetryPending)\]")]
    private static partial Regex ProgressCondition();

    [GeneratedRegex(@"^(status\.passwordRevision|metadata\.annotations\.gitopskafka\.io/password-revision)$")]
    private static partial Regex PasswordRevision();

    [GeneratedRegex(@"^status\.(gap|conditions\[CaughtUp\])")]
    private static partial Regex GapReport();
}
