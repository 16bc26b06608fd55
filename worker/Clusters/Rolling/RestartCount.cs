using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>
/// Counts the restarts of one change across the phases of a security change or a migration, each of which has its own
/// rolling restart. Not thread-safe.
/// </summary>
internal sealed class RestartCount
{
    private int _ofEarlierPhases;
    private int _ofPhase;
    private int _ofLaterPhases;

    /// <summary>The restarts of the whole change, if this run resumes it; otherwise 0.</summary>
    public int OfResumedChange { get; set; }

    public int Total => _ofEarlierPhases + _ofPhase + _ofLaterPhases;

    /// <summary>The number of restarts up to the end of the current phase.</summary>
    public int UntilEndOfPhase => _ofEarlierPhases + _ofPhase;

    /// <returns>The number of restarts that have begun, out of <see cref="Total"/>.</returns>
    public int Update(ClusterSnapshot snapshot)
    {
        var pods = snapshot.FindEffect<ClusterEffect.RestartNodes>()?.Pods ?? [];
        var progress = RollingRestartProgress.Of(pods, snapshot.Nodes);
        // Keep counting the controllers when only brokers remain.
        _ofPhase = Math.Max(_ofPhase, progress.Total);
        var effects = snapshot.Change?.Effects ?? [];
        _ofLaterPhases = effects
            .Where(effect => effect is ClusterEffect.ConvertSecurity or ClusterEffect.Migrate)
            .Sum(effect => effect.CountRestarts());
        if (OfResumedChange > 0)
        {
            var later = effects
                .Where(effect => effect is not ClusterEffect.RestartNodes)
                .Sum(effect => effect.CountRestarts());
            _ofEarlierPhases = Math.Max(0, OfResumedChange - _ofPhase - later);
        }

        return UntilEndOfPhase - progress.Remaining;
    }

    /// <returns>The count for the step that ends a phase. The total is at least 1.</returns>
    public (int Done, int Total) EndPhase(ClusterSnapshot snapshot)
    {
        var done = Update(snapshot);
        var total = Math.Max(1, Total);
        _ofEarlierPhases = done;
        _ofPhase = 0;
        return (done, total);
    }
}
