using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Demo.Trial;

/// <summary>Prints the outcome of each commit and change, and whether the resources from Git are Ready.</summary>
internal sealed class TrialReporter(TrialPlatform platform, IDemoTimeline timeline)
{
    private const int MaxListed = 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>How long a problem must last before it is printed. Most resources are briefly not Ready.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(8);

    public async Task PrintEventsAsync(CancellationToken cancellationToken)
    {
        var records = platform.AuditLog.ReadAsync(new AuditLogStart.Beginning(), follow: true, cancellationToken);
        await foreach (var record in records)
        {
            if (EventCodec.Decode(record.Bytes) is not DecodedEvent.Known known || !IsOutcome(known.Envelope.Data))
                continue;
            var data = known.Envelope.Data;
            var line = $"{EventText.ShortType(data)}  {known.Envelope.Subject}  {EventText.Describe(data)}";
            timeline.Write(line.ReplaceLineEndings(" "), EventText.LevelOf(data));
        }
    }

    public async Task PrintReadinessAsync(CancellationToken cancellationToken)
    {
        var previous = "";
        var printed = "";
        var changedAt = platform.Time.GetTimestamp();
        while (true)
        {
            var (text, level) = Summarize();
            if (text != previous)
                changedAt = platform.Time.GetTimestamp();
            previous = text;
            var isSettled = level != StatusLevel.Warning || platform.Time.GetElapsedTime(changedAt) >= SettleTime;
            if (isSettled && text != printed)
            {
                timeline.Write(text, level);
                printed = text;
            }

            await Task.Delay(PollInterval, platform.Time, cancellationToken);
        }
    }

    private static bool IsOutcome(PlatformEvent data) =>
        data is PlatformEvent.RevisionObserved or PlatformEvent.ChangeApplied or PlatformEvent.DriftDetected
        || EventText.LevelOf(data) == StatusLevel.Error;

    private (string Text, StatusLevel Level) Summarize()
    {
        if (platform.Source.Failure is { } failure)
            return ($"The repository cannot be read: {TerminalText.Escape($"{failure}")}", StatusLevel.Error);
        if (platform.Source.Active is not { } revision)
            return ("Nothing is applied until a commit is valid. Run 'gitopskafka validate'.", StatusLevel.Error);
        if (revision.Resources.IsEmpty)
            return ("The last valid commit has no GitOpsKafka resources.", StatusLevel.Neutral);
        var problems = revision
            .Resources.Values.Select(desired => FindProblem(desired.Manifest.Key))
            .OfType<string>()
            .ToList();
        var total = Print.Count(revision.Resources.Count, "resource");
        if (problems.Count == 0)
            return ($"Everything is Ready in the simulation: {total}.", StatusLevel.Success);
        var title = $"Not Ready or blocked: {problems.Count} of {total}. Run 'gitopskafka status -A' for details.";
        return (
            string.Join("\n  ", problems.Take(MaxListed).Select(TerminalText.Escape).Prepend(title)),
            StatusLevel.Warning
        );
    }

    private string? FindProblem(ObjectKey key)
    {
        if (platform.Simulated.Store.Find(key)?.Object is not { } live)
            return $"{key}: not created";
        if (live.FindTrueCondition("Blocked") is { } blocked)
            return $"{key}: {blocked.Reason}";
        if (live.FindCondition("Ready") is not { } ready || live.ObservedGeneration < live.Generation)
            return $"{key}: not reconciled";
        return ready.HasStatus("True") ? null : $"{key}: {ready.Reason}";
    }
}
