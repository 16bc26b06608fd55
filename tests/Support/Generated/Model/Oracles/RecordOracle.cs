using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks the writes to the records of operations. A commit requests an operation only for a resource in its plan, each
/// result is in the audit log and is final, no spec changes, and no record is deleted while it is needed.
/// </summary>
internal static class RecordOracle
{
    public static IEnumerable<Failure> Check(StepRecord step) =>
        step
            .Writes.Where(write => write.HadEffect && ObjectName.Parse(write.Target).Sort == "KafkaOperation")
            .GroupBy(write => write.Target)
            .SelectMany(writes => Check(step, writes.Key, [.. writes.Select(write => write.Verb)]));

    private static IEnumerable<Failure> Check(StepRecord step, string name, HashSet<string> verbs)
    {
        var (before, after) = (step.Before.Get(name), step.After.Get(name));
        if (verbs.Contains("delete") && (ResultOf(before) is null || before.TextAt("spec", "remembered") == "true"))
            yield return new Failure("records: a record was deleted while it was needed", name);
        if (!after.Exists())
            yield break;

        var detail = $"{name} ({after.TextAt("spec", "description")})";
        if (!before.Exists() && after.TextAt("spec", "cause") == "commit" && !IsPlanned(step, after))
            yield return new Failure("records: an operation was not planned", detail);
        if (ResultOf(before) is { } result && IsSameObject(before, after) && result != ResultOf(after))
            yield return new Failure("records: a result was changed", $"{detail} was {result}");
        if (IsSameObject(before, after) && !JsonElement.DeepEquals(before.Field("spec"), after.Field("spec")))
            yield return new Failure("records: a spec was changed", $"{detail} had {before.Field("spec")}");

        // A record that is created with a result only copies it from a status, and a user's history is no operation.
        var isDecided = verbs.Contains("update") && !after.Field("history").Exists();
        if (isDecided && ResultOf(after) is not null && !IsLogged(step, name, after))
            yield return new Failure("records: a result has no event", detail);
    }

    private static string? ResultOf(JsonElement record) =>
        record.TextAt("status", "phase") is { } phase and not ("Waiting" or "Running") ? phase : null;

    private static bool IsSameObject(JsonElement before, JsonElement after) =>
        before.Exists() && before.TextAt("metadata", "uid") == after.TextAt("metadata", "uid");

    /// <summary>Incidents and rejected commits have no plan, and the work of the active commit continues.</summary>
    private static bool IsPlanned(StepRecord step, JsonElement record) =>
        step is not { IsRejected: false, Preview.Plan: { } plan }
        || plan.Changes.Select(change => change.Key)
            .Concat(plan.Outstanding.Select(work => work.Key))
            .Any(key => $"{key}" == record.TextAt("spec", "resource"));

    private static bool IsLogged(StepRecord step, string name, JsonElement record) =>
        step
            .History.SelectMany(earlier => earlier.Events)
            .OfType<PlatformEvent.OperationDecided>()
            .Any(decided =>
                $"kubernetes/KafkaOperation/{decided.Operation}" == name
                && decided.Attempt == record.Number("status", "attempt")
                && decided.Decision == ResultOf(record)
            );
}
