using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Sla;

/// <summary>What a run adds to the client figures of its outcome. Not thread-safe; held only in memory.</summary>
internal sealed class ChangeImpact
{
    private TimeSpan _endedPauses;

    /// <summary>The probes between the start of the change and the start of this run, which resumed it.</summary>
    public ProbeTotals EarlierProbes { get; set; } = ProbeTotals.Empty;

    /// <summary>The current pause; null if the run is not paused.</summary>
    public PauseData? Pause { get; private set; }

    public void BeginPause(PauseData pause) => Pause = pause;

    /// <returns>The pause that ended; null if the run was not paused.</returns>
    public PauseData? EndPause(DateTimeOffset now)
    {
        if (Pause is not { } pause)
            return null;
        _endedPauses += now - pause.Since;
        Pause = null;
        return pause with { Until = now };
    }

    /// <param name="probes">The probes that completed during this run.</param>
    /// <returns>Null if there were no probes.</returns>
    public ClientImpactData? Summarize(ProbeTotals probes, DateTimeOffset now) =>
        ClientImpactData.Of(EarlierProbes.Add(probes), _endedPauses + (now - (Pause?.Since ?? now)));
}
