using GitOpsKafka.Worker.Sla;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>Adds to the outcome of a change what the canary measured in the meantime. Thread-safe.</summary>
internal sealed class ImpactMeter(ProbeRecorder recorder, TimeProvider time)
{
    /// <param name="cluster">
    /// The resource whose servers the change affects. The outcome has figures only if it is a cluster that this worker
    /// probes.
    /// </param>
    public async Task<Outcome> MeasureAsync(Run run, ResourceKey cluster, Func<Task<Outcome>> runAsync)
    {
        var countProbes = recorder.StartCounting(cluster);
        try
        {
            var outcome = await runAsync();
            if (
                outcome is Outcome.Unchanged
                || run.Impact.Summarize(countProbes(), time.GetUtcNow()) is not { } clients
            )
                return outcome;
            if (recorder.Find(run.Request.Resource) is { } probes)
                probes.LastChange = $"{run.Request.Cause.Origin}: {clients}";
            return outcome with { Clients = clients };
        }
        finally
        {
            if (recorder.Find(run.Request.Resource) is { } probes)
                probes.IsPaused = false;
        }
    }
}
