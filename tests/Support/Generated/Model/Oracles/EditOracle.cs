using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks that an edit is rejected or has a visible effect, that a rejected commit changes nothing, and that each live
/// spec equals its manifest.
/// </summary>
internal static partial class EditOracle
{
    public static IEnumerable<Failure> Check(StepRecord step)
    {
        if (step.Commit is null)
            return [];
        return step.IsRejected ? CheckRejection(step) : CheckSpecs(step).Concat(CheckEffects(step));
    }

    private static IEnumerable<Failure> CheckRejection(StepRecord step)
    {
        // Work that an earlier commit began may continue.
        if (step.Previous?.PlanAtRest is { Plan.Outstanding.IsEmpty: false } or { Rejections.IsEmpty: false })
            return step.Writes.Where(write => write is { HadEffect: true, Verb: "delete" }).Select(Describe);
        return step.Writes.Where(write => write.HadEffect && !ReportingWrites.Contain(write)).Select(Describe);

        static Failure Describe(PlatformWrite write) => new("edit: a rejected commit caused a write", $"{write}");
    }

    private static IEnumerable<Failure> CheckSpecs(StepRecord step)
    {
        foreach (var key in step.Active.Keys.Where(key => !PlannedWork.IsRefused(step, key)))
        {
            var live = step.After.Get(ObjectName.Of(key));
            // The oracle for the state of rest checks that a missing resource is reported.
            if (!live.Exists() || live.Field("metadata", "deletionTimestamp").Exists())
                continue;
            var actual = JsonLeaves.Of(live.Field("spec"));
            var declared = JsonLeaves.Of(step.Active[key].Field("spec"));
            foreach (var (path, value) in declared.Where(leaf => leaf.Value is not ("{}" or "[]")))
            {
                if (actual.GetValueOrDefault(path) != value && path != "schemaFile")
                    yield return Differs(key, path, value, actual.GetValueOrDefault(path));
            }

            foreach (var (path, value) in JsonLeaves.Of(step.PreviousActive[key].Field("spec")))
            {
                var isKept = value is not ("{}" or "[]") && actual.GetValueOrDefault(path) == value;
                if (isKept && !declared.ContainsKey(path) && !MayBeDefault(step, key, path, value))
                    yield return Differs(key, path, null, value);
            }
        }
    }

    private static Failure Differs(ResourceKey key, string path, string? declared, string? live) =>
        new(
            $"edit: the live spec of a {key.Kind} differs from its manifest",
            $"{key} spec.{path} is {live ?? "absent"} instead of {declared ?? "absent"}"
        );

    /// <summary>
    /// A removed value may equal what the API server or the webhook fills in. It is known not to be a default if no
    /// manifest of the history could do without it while the live resource had it.
    /// </summary>
    private static bool MayBeDefault(StepRecord step, ResourceKey key, string path, string value)
    {
        var omitting = step
            .History.Skip(1)
            .LastOrDefault(earlier =>
                earlier.Active.Contains(key) && !JsonLeaves.Of(earlier.Active[key].Field("spec")).ContainsKey(path)
            );
        if (omitting is null)
            return true;
        var then = JsonLeaves.Of(omitting.After.Get(ObjectName.Of(key)).Field("spec"));
        var parent = path[..(path.LastIndexOf('.') + 1)];
        // A default exists only inside an object that exists.
        var isMap = parent.EndsWith("config.", StringComparison.Ordinal) || parent.Length == 0;
        return then.GetValueOrDefault(path) == value
            || !(isMap || then.Keys.Any(other => other.StartsWith(parent, StringComparison.Ordinal)));
    }

    private static IEnumerable<Failure> CheckEffects(StepRecord step)
    {
        var edits = step
            .Step.Edits.Where(edit =>
                !PlannedWork.IsRefused(step, edit.Resource) && InvisibleEdits.Explain(step, edit) is null
            )
            .ToList();
        // Kafka does not reveal a password, so only the journal shows that it changed.
        var setsPassword = step.Writes.Any(write =>
            write.HadEffect && WriteMatching.OperationOf(write) == "set-password"
        );

        // The applications also create groups and move their offsets.
        var changesGroup = step.Writes.Any(write => write.HadEffect && ObjectName.Parse(write.Target).Sort == "group");
        if (
            edits.Count == 0
            || step.IsImpaired
            || setsPassword
            || changesGroup
            || SnapshotComparison.Changes(step.Before, step.After).Any(IsEffect)
        )
            return [];
        return edits.Select(edit => new Failure(
            $"edit: {edit.Resource.Kind} {edit.Path} has no visible effect",
            $"{edit.Before ?? "absent"} → {edit.After ?? "absent"} in {edit.Resource}"
        ));
    }

    private static bool IsEffect(SnapshotDifference difference)
    {
        var name = ObjectName.Parse(difference.Name);
        if (
            name.Sort == "group"
            || ReportingWrites.IsReport(difference.Name)
            || WorkerRecords.IsBudgetLock(difference.Name)
        )
            return false;
        if (name.Sort == "topic")
            return difference.Path != "records" || difference.Left != "0";
        return name.Resource is null || !Bookkeeping().IsMatch(difference.Path);
    }

    /// <summary>Matches what changes in a resource with every commit, or with the passing of time.</summary>
    [GeneratedRegex(
        @"^(spec\b|metadata\.annotations\.gitopskafka\.io/(commit|sequence"
            + @"|desired-hash)$"
            + @"|status\.(commit|appliedCommit|head|sla\.|lastApplied\.|lastRecoverablePoint\.))"
    )]
    private static partial Regex Bookkeeping();
}
