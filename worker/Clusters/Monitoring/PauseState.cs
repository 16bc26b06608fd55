using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Clusters.Monitoring;

/// <summary>What a run remembers for the <see cref="PauseGate"/>. Not thread-safe; held only in memory.</summary>
internal sealed class PauseState
{
    /// <summary>The step that is paused; null if none is.</summary>
    public PausableStep? Step { get; set; }

    /// <summary>
    /// Whether the change began before this worker probed the cluster, so it may have moved partitions.
    /// </summary>
    public bool IsTakenOver { get; set; }

    /// <summary>When the current moves began; null before their first batch.</summary>
    public DateTimeOffset? MovesBeganAt { get; set; }

    /// <summary>The probes before the given start of the work; null until they are complete.</summary>
    public (DateTimeOffset Since, ProbeTotals Totals)? Baseline { get; set; }

    /// <summary>When the run first needed results of the canary and had none; null before that.</summary>
    public DateTimeOffset? CanaryAwaitedSince { get; set; }

    /// <summary>The broker whose repair ended the last pause, so that its next batches do not pause again.</summary>
    public int? FailingBroker { get; set; }
}
