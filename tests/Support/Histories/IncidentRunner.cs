namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Runs incidents, writes their start and end to the trace, and counts each kind.</summary>
internal sealed class IncidentRunner(SimulationEnvironment environment, Random random)
{
    public Task TriggerAsync(string description, Action action)
    {
        RecordStart(description);
        action();
        return Task.CompletedTask;
    }

    /// <summary>Keeps an incident active for a random time.</summary>
    /// <param name="setActive">Called with true when the incident starts, and with false when it ends.</param>
    /// <param name="target">The affected object.</param>
    public async Task SustainAsync(string description, int maxSeconds, Action<bool> setActive, string target = "")
    {
        RecordStart(description, target);
        setActive(true);
        await Task.Delay(TimeSpan.FromSeconds(random.NextDouble() * maxSeconds), environment.Clock);
        setActive(false);
        Record($"ended: {description}");
    }

    public void RecordStart(string description, string target = "")
    {
        environment.Recorder.Increment($"incident: {description}");
        Record(target.Length == 0 ? description : $"{description}: {target}");
    }

    public void Record(string description)
    {
        environment.Recorder.RecordDisruption();
        environment.Trace.Add($"incident: {description}");
    }
}
