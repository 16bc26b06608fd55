using System.Text.RegularExpressions;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// A commit to a running cluster, with the restarts and moves that <c>gitopskafka plan</c> predicted before the push.
/// </summary>
/// <param name="predicted">How often each step is predicted to happen, keyed by its text in the audit log.</param>
internal sealed partial class PreviewedCommit(
    RealPlatform platform,
    string file,
    string text,
    Dictionary<string, int> predicted,
    ClusterAuditLog auditLog
)
{
    /// <summary>The changes of the cluster since the commit was planned.</summary>
    public ClusterAuditLog AuditLog => auditLog;

    /// <summary>Plans the commit without pushing it.</summary>
    /// <param name="cluster">
    /// The resource key, such as <c>KafkaCluster/streaming/orders</c>. No change to the cluster may be in progress.
    /// </param>
    public static async Task<PreviewedCommit> PlanAsync(RealPlatform platform, string cluster, string file, string text)
    {
        var effects =
            from change in (await platform.PlanAsync(file, text)).GetProperty("changes").EnumerateArray()
            where change.GetProperty("resource").ValueEquals(cluster)
            from effect in change.GetProperty("effects").EnumerateArray()
            select effect.GetProperty("summary").GetString()!;
        return new PreviewedCommit(
            platform,
            file,
            text,
            effects.SelectMany(PredictedSteps).CountBy(step => step).ToDictionary(),
            new ClusterAuditLog(platform, cluster, DateTimeOffset.UtcNow)
        );
    }

    public Task PushAsync() => platform.PushAsync(file, text);

    /// <summary>
    /// Waits for the outcome, prints how much of the preview was accurate, and asserts that the predicted restarts and
    /// moves happened. The number of moved replicas may differ by 1%, because the racks of new brokers are not known in
    /// advance and affect how shares are rounded.
    /// </summary>
    public async Task AssertPreviewWasAccurateAsync(ITestOutputHelper output)
    {
        var actual = AuditedSteps(await auditLog.GetProgressAsync(await auditLog.WaitForOutcomesAsync()))
            .CountBy(step => step)
            .ToDictionary();
        var comparisons = predicted
            .Keys.Union(actual.Keys)
            .Order(StringComparer.Ordinal)
            .Select(step =>
                (What: step, Before: predicted.GetValueOrDefault(step), After: actual.GetValueOrDefault(step))
            )
            .ToList();
        var differences = comparisons
            .Where(comparison => comparison.Before != comparison.After)
            .Select(comparison => $"\n  {comparison.What}: {comparison.Before} predicted, {comparison.After} audited");
        var report =
            $"preview: {comparisons.Sum(comparison => Math.Min(comparison.Before, comparison.After))} of "
            + $"{comparisons.Sum(comparison => Math.Max(comparison.Before, comparison.After))} steps "
            + $"match{string.Concat(differences)}";
        output.WriteLine(report);
        Assert.True(
            comparisons.TrueForAll(comparison =>
                Math.Abs(comparison.Before - comparison.After) * 100 <= comparison.After
            ),
            report
        );
    }

    /// <summary>
    /// Returns the steps that an effect predicts. For moves, the preview states only how many replicas are copied and
    /// why.
    /// </summary>
    private static IEnumerable<string> PredictedSteps(string effect)
    {
        if (RestartPattern().Match(effect) is { Success: true } restart)
            return restart.Groups["pods"].Value.Split(", ").Select(pod => $"restart {pod}");
        return MovePattern().Match(effect) is { Success: true } move
            ? Enumerable.Repeat(
                $"move partitions {move.Groups["way"].Value}",
                int.Parse(move.Groups["replicas"].Value, CultureInfo.InvariantCulture)
            )
            : [];
    }

    /// <summary>
    /// Returns one restart per restarted pod, and one move per replica that ends up on another broker, however often it
    /// moved.
    /// </summary>
    private static IEnumerable<string> AuditedSteps(List<JsonElement> progress) =>
        [
            .. progress
                .Select(entry => entry.GetProperty("step").GetString()!.Split(" because of ")[0])
                .Where(step => step.StartsWith("restart ", StringComparison.Ordinal)),
            .. from entry in progress
            where entry.TryGetProperty("moves", out _)
            from move in entry.GetProperty("moves").Deserialize<PartitionMove[]>(JsonSerializerOptions.Web)!
            group move by (Step: entry.GetProperty("step").GetString()!, move.Topic, move.Partition) into path
            from broker in (path.First() with { To = path.Last().To }).Added
            select path.Key.Step,
        ];

    [GeneratedRegex("^restart (?<pods>.+?) because of ")]
    private static partial Regex RestartPattern();

    [GeneratedRegex(@"^move (?<replicas>\d+) replicas? (?<way>\w+ brokers? [\d, ]*\d)")]
    private static partial Regex MovePattern();
}
