using GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>
/// Checks that the audit log verifies, that each started change has an outcome, and that it has every restart that the
/// API server has seen.
/// </summary>
/// <param name="exportFile">The file that receives the audit log, which remains as evidence.</param>
internal sealed class AuditLogCheck(
    EmptyCluster cluster,
    IReadOnlyCollection<InjectedFault> faults,
    string exportFile,
    Timeline timeline
)
{
    private static readonly string[] Outcomes = ["applied", "unchanged", "superseded", "failed"];

    /// <summary>A worker may delete a terminating pod again, which is the same restart.</summary>
    private static readonly TimeSpan MaxRepeatInterval = TimeSpan.FromSeconds(30);

    /// <summary>How long an event may stay in a spool while the event cluster is available.</summary>
    private static readonly TimeSpan MaxSpoolTime = TimeSpan.FromSeconds(10);

    public async Task<List<string>> FindViolationsAsync(IReadOnlyList<PodDeletion> deletions)
    {
        var export = await cluster.RunCliAsync("audit", "export");
        if (export.ExitCode != 0)
            return [$"audit export failed: {export.Error}"];
        var events = export
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(JsonElement.Parse(line).GetProperty("value").GetBytesFromBase64()))
            .OrderBy(TimeOf)
            .ToList();
        await File.WriteAllLinesAsync(exportFile, events.Select(entry => entry.GetRawText()));
        return [.. await VerifyAsync(events), .. FindUnfinished(events), .. FindUnaudited(events, deletions)];
    }

    private async Task<List<string>> VerifyAsync(List<JsonElement> events)
    {
        var run = await cluster.RunCliAsync("audit", "verify", "--output=json");
        if (run.ExitCode is not (0 or 1))
            return [$"audit verify failed: {run.Error}"];
        var report = JsonElement.Parse(run.Output);
        var findings = report.GetProperty("findings").EnumerateArray().ToList();
        timeline.Add("audit", $"{report.GetProperty("records")} records, {findings.Count} findings");
        findings.ForEach(finding => timeline.Add("audit", JsonSerializer.Serialize(finding)));
        var lost = FindLostProducers(events).ToList();
        return
        [
            .. findings.Where(finding => !IsExplained(finding, lost)).Select(finding => $"audit verify: {finding}"),
        ];
    }

    /// <summary>
    /// Faults can cause two findings: a producer that crashes before a delivery is acknowledged repeats the event, and
    /// a lost spool takes its unsent events with it.
    /// </summary>
    private static bool IsExplained(JsonElement finding, List<string> lostProducers) =>
        finding.GetProperty("kind").ValueEquals("repeated")
        || lostProducers.Exists(producer =>
            finding
                .GetProperty("description")
                .GetString()!
                .StartsWith($"missing: {producer} ", StringComparison.Ordinal)
        );

    /// <summary>The name of a producer begins with its role, and a new spool gets a new name.</summary>
    private IEnumerable<string> FindLostProducers(List<JsonElement> events) =>
        from entry in events
        group TimeOf(entry) by entry.GetProperty("producer").GetString()! into times
        where LostSpools(times.Key.Split('-')[0]).Any(loss => times.Max() <= loss.Injected)
        select times.Key;

    private IEnumerable<string> FindUnfinished(List<JsonElement> events) =>
        from entry in events
        where entry.GetProperty("data").TryGetProperty("changeId", out _)
        group entry by entry.GetProperty("data").GetProperty("changeId").GetString() into change
        where change.Any(entry => IsChangeEvent(entry, "started"))
        where !change.Any(entry => Outcomes.Any(outcome => IsChangeEvent(entry, outcome)))
        where !MayHaveLostOutcome(change.Last(entry => IsChangeEvent(entry, "started")), events)
        select $"change {change.Key} of {change.Last().GetProperty("subject")} has no outcome";

    /// <summary>
    /// Returns whether the worker of a change lost its spool before it began another change of the same resource. A
    /// spool is sent in order, so such a later change proves that the outcome was not lost with it.
    /// </summary>
    private bool MayHaveLostOutcome(JsonElement started, List<JsonElement> events)
    {
        var producer = started.GetProperty("producer").GetString()!;
        return FindLostProducers(events).Contains(producer)
            && !events.Exists(later =>
                TimeOf(later) > TimeOf(started)
                && IsChangeEvent(later, "started")
                && later.GetProperty("producer").ValueEquals(producer)
                && later.GetProperty("subject").ValueEquals(started.GetProperty("subject").GetString())
            );
    }

    private IEnumerable<string> FindUnaudited(List<JsonElement> events, IReadOnlyList<PodDeletion> deletions) =>
        from deletion in deletions
        where
            !LostSpools("worker")
                .Any(loss => loss.From - MaxSpoolTime <= deletion.Time && deletion.Time <= loss.Injected)
        let previous = deletions.LastOrDefault(other =>
            other.Pod == deletion.Pod && other.Time < deletion.Time - MaxRepeatInterval
        )
        where
            !events
                .Where(entry => TimeOf(entry) > (previous?.Time ?? default) && TimeOf(entry) <= deletion.Time)
                .Any(entry => IsRestartOf(deletion.Pod, entry) || IsRemovalOf(deletion.Pod, entry))
        select $"the audit log does not have {deletion}";

    private IEnumerable<InjectedFault> LostSpools(string role) =>
        faults.Where(injected =>
            injected.Fault.Impact.DestroysData
            && injected.Fault.Impact.Pods.Any(pod => pod.StartsWith($"gitopskafka-{role}-", StringComparison.Ordinal))
        );

    private static bool IsChangeEvent(JsonElement entry, string name) =>
        entry.GetProperty("type").ValueEquals($"io.gitopskafka.change.{name}.v1");

    private static bool IsRestartOf(string pod, JsonElement entry) =>
        entry.GetProperty("data").TryGetProperty("step", out var step)
        && step.GetString()!.StartsWith($"restart {pod} ", StringComparison.Ordinal);

    /// <summary>While a volume is being added, the worker deletes the pod of a drained broker itself.</summary>
    private static bool IsRemovalOf(string pod, JsonElement entry) =>
        IsChangeEvent(entry, "requested")
        && entry
            .GetProperty("data")
            .GetProperty("effects")
            .EnumerateArray()
            .Any(effect =>
                effect.GetProperty("summary").ValueEquals($"remove broker {PodState.NodeIdOf(pod)} once it is drained")
            );

    private static DateTimeOffset TimeOf(JsonElement entry) => entry.GetProperty("time").GetDateTimeOffset();
}
