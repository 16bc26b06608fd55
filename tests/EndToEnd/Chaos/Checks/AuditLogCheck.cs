using System.Text.Json;
using GitOpsKafka.Tests.EndToEnd.Fixtures;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>Checks that the audit log verifies, and that it has every restart that the API server has seen.</summary>
/// <param name="podsWithLostData">The pods whose volume a fault destroyed, and with it any unsent events.</param>
/// <param name="exportFile">The file that receives the audit log, which remains as evidence.</param>
internal sealed class AuditLogCheck(
    EmptyCluster cluster,
    IReadOnlyCollection<string> podsWithLostData,
    string exportFile,
    Timeline timeline
)
{
    private static readonly string[] SpoolingRoles = ["reconciler", "worker"];

    /// <summary>A worker may delete a terminating pod again, which is the same restart.</summary>
    private static readonly TimeSpan MaxRepeatInterval = TimeSpan.FromSeconds(30);

    public async Task<List<string>> FindViolationsAsync(IReadOnlyList<PodDeletion> deletions) =>
        [.. await VerifyAsync(), .. await FindUnauditedAsync(deletions)];

    private async Task<List<string>> VerifyAsync()
    {
        var run = await cluster.RunCliAsync("audit", "verify", "--output=json");
        if (run.ExitCode is not (0 or 1))
            return [$"audit verify failed: {run.Error}"];
        var report = JsonElement.Parse(run.Output);
        var findings = report.GetProperty("findings").EnumerateArray().ToList();
        timeline.Add("audit", $"{report.GetProperty("records")} records, {findings.Count} findings");
        findings.ForEach(finding => timeline.Add("audit", JsonSerializer.Serialize(finding)));
        return [.. findings.Where(finding => !IsExplained(finding)).Select(finding => $"audit verify: {finding}")];
    }

    /// <summary>
    /// Faults can cause two findings: a producer that crashes before a delivery is acknowledged repeats the event, and
    /// a lost spool takes its unsent events with it. The name of a producer begins with the role of its pod.
    /// </summary>
    private bool IsExplained(JsonElement finding) =>
        finding.GetProperty("kind").ValueEquals("repeated")
        || SpoolingRoles.Any(role =>
            podsWithLostData.Any(pod => pod.Contains(role, StringComparison.Ordinal))
            && finding.GetProperty("description").GetString()!.StartsWith($"missing: {role}", StringComparison.Ordinal)
        );

    private async Task<IEnumerable<string>> FindUnauditedAsync(IReadOnlyList<PodDeletion> deletions)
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
        return from deletion in deletions
            let previous = deletions.LastOrDefault(other =>
                other.Pod == deletion.Pod && other.Time < deletion.Time - MaxRepeatInterval
            )
            where
                !events
                    .Where(entry => TimeOf(entry) > (previous?.Time ?? default) && TimeOf(entry) <= deletion.Time)
                    .Any(entry => IsRestartOf(deletion.Pod, entry))
            select $"the audit log does not have {deletion}";
    }

    private static bool IsRestartOf(string pod, JsonElement entry) =>
        entry.GetProperty("data").TryGetProperty("step", out var step)
        && step.GetString()!.StartsWith($"restart {pod} ", StringComparison.Ordinal);

    private static DateTimeOffset TimeOf(JsonElement entry) => entry.GetProperty("time").GetDateTimeOffset();
}
