namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>Runs a generated history on any platform, and checks each step with the oracles.</summary>
internal static class HistoryRunner
{
    /// <summary>
    /// How long a platform at rest is watched. It is longer than the 30 seconds between drift checks.
    /// </summary>
    private static readonly TimeSpan RestPeriod = TimeSpan.FromSeconds(35);

    /// <summary>
    /// Runs all steps, even after a failure, unless the platform does not come to rest. The comparison with a fresh
    /// installation needs a second platform, so the caller adds it with <see cref="ConvergenceOracle"/>.
    /// </summary>
    /// <param name="reconcile">Runs <c>reconcile --wait</c> after each push; null to omit the command.</param>
    public static async Task<HistoryResult> RunAsync(
        GeneratedHistory history,
        IGeneratedPlatform platform,
        Func<CancellationToken, Task<ReconcileRun>>? reconcile = null
    )
    {
        var records = await RecordAsync(history, platform, reconcile);
        var violations = platform.Violations.Select(violation => new Failure("an unexpected exception", violation));
        return new HistoryResult(records, [.. records.SelectMany(Check), .. violations]);
    }

    /// <summary>Runs the steps without checking them.</summary>
    public static async Task<ImmutableArray<StepRecord>> RecordAsync(
        GeneratedHistory history,
        IGeneratedPlatform platform,
        Func<CancellationToken, Task<ReconcileRun>>? reconcile = null
    )
    {
        await platform.CreateAsync(history.Prerequisites);
        var records = new List<StepRecord>();
        foreach (var (index, step) in history.Steps.Index())
        {
            if (!step.Incidents.IsEmpty)
            {
                foreach (var incident in step.Incidents)
                    await platform.CauseAsync(incident);
                records.Add(await ObserveAsync(platform, records, index, step, commit: null, preview: null));
            }

            var preview = await platform.PlanAsync(step.Files);
            var commit = await platform.PushAsync(step);
            using var atRest = new CancellationTokenSource();
            var command = reconcile?.Invoke(atRest.Token);
            var record = await ObserveAsync(platform, records, index, step, commit, preview);
            Stop(atRest);
            records.Add(record with { Reconcile = command is null ? null : await command });
            if (!records[^1].IsSettled)
                break;
        }

        return [.. records];
    }

    /// <summary>Returns what all oracles find in one record.</summary>
    public static IEnumerable<Failure> Check(StepRecord record) =>
        Locate(
            record,
            [
                .. EditOracle.Check(record),
                .. PlanOracle.Check(record),
                .. RiskOracle.Check(record),
                .. ConvergenceOracle.CheckRevert(record),
                .. AuditOracle.Check(record),
                .. RecordOracle.Check(record),
                .. RestOracle.Check(record),
                .. ReconcileOracle.Check(record),
            ]
        );

    /// <summary>Adds the step to the details of failures.</summary>
    public static IEnumerable<Failure> Locate(StepRecord record, IEnumerable<Failure> failures) =>
        failures.Distinct().Select(failure => failure with { Detail = $"{record.Title}: {failure.Detail}" });

    /// <summary>Cancels synchronously, because the asynchronous method would leave the simulation's thread.</summary>
    private static void Stop(CancellationTokenSource source) => source.Cancel();

    private static async Task<StepRecord> ObserveAsync(
        IGeneratedPlatform platform,
        List<StepRecord> earlier,
        int index,
        HistoryStep step,
        string? commit,
        PlanPreview? preview
    )
    {
        var isSettled = await platform.SettleAsync();
        await platform.UseTopicsAsync();
        var firstWriteAtRest = platform.Writes.Count;
        await platform.WaitAsync(RestPeriod);

        var previous = earlier.LastOrDefault();
        var files = commit is null && previous is not null ? previous.Files : step.Files;
        // The events are read last, because real servers keep running, and an event precedes its writes.
        var snapshot = await platform.SnapshotAsync();
        var writes = platform.Writes.ToList();
        return new StepRecord
        {
            Index = index,
            Step = step,
            Previous = previous,
            Commit = commit,
            Preview = preview,
            Head = ResourceSet.Of(files),
            IsSettled = isSettled,
            After = snapshot,
            Writes = [.. writes.Skip(earlier.Sum(record => record.Writes.Length))],
            WritesAtRest = [.. writes.Skip(firstWriteAtRest)],
            Problems = await platform.FindProblemsAsync(),
            HiddenContradictions = platform.FindHiddenContradictions(),
            PlanAtRest = await platform.PlanAsync(files),
            Events = [.. platform.Events.Skip(earlier.Sum(record => record.Events.Length))],
        };
    }
}
