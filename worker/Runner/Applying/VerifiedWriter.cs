namespace GitOpsKafka.Worker.Runner.Applying;

/// <summary>
/// Writes to a server that may accept a write and discard it, which would otherwise be corrected forever. Each change
/// writes once, and then waits until the server reports the result. Thread-safe.
/// </summary>
internal sealed class VerifiedWriter(TimeProvider time)
{
    /// <summary>How long a server may take to report a write that it has accepted.</summary>
    private static readonly TimeSpan PropagationTimeout = TimeSpan.FromSeconds(20);

    public static string Describe(IEnumerable<Effect> effects) =>
        string.Join("; ", effects.Select(effect => effect.Describe()));

    /// <returns>Null if the change has already written, so it must wait.</returns>
    public async Task<StepResult?> WriteOnceAsync(ChangeRun run, IEnumerable<Effect> effects, Func<Effect, Task> write)
    {
        if (run.WrittenAt is not null)
            return null;
        foreach (var effect in effects)
        {
            await write(effect);
            run.RecordOnce(effect);
        }
        run.WrittenAt = time.GetTimestamp();
        return new StepResult.Replan();
    }

    public bool IsOverdue(ChangeRun run) =>
        run.WrittenAt is { } writtenAt && time.GetElapsedTime(writtenAt) >= PropagationTimeout;
}
