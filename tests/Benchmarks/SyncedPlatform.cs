using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Worker.Runner.Applying;
using GitOpsKafka.Worker.Runner.Reporting;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Applies a revision to an API server with the effects that a worker would apply, until the live state and every
/// status match the revision.
/// </summary>
internal sealed class SyncedPlatform(KubernetesHttpApi api, WatchCaches caches, Revision revision)
{
    private const int Concurrency = 16;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private readonly StatusWriter _status = new(api, TimeProvider.System);

    public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> Topics { get; } =
        Workload.ExpectedTopics(revision);

    public ObservedState Observe() => new ObservedState(caches.Observe()).WithViews(Topics);

    /// <summary>Applies effects and writes statuses until nothing is left to do.</summary>
    /// <exception cref="TimeoutException">The state did not converge within 3 minutes.</exception>
    public async Task ConvergeAsync(CancellationToken cancellationToken)
    {
        for (var attempt = 0; attempt < 360; attempt++)
        {
            var applied = await ApplyAsync(cancellationToken);
            var statusesWritten = await WriteStatusAsync(cancellationToken);
            if (applied + statusesWritten == 0 && IsInSync())
                return;
            await Task.Delay(PollInterval, cancellationToken);
        }

        var plan = Planner.Plan(revision, Observe(), PlanPolicy.Default);
        throw new TimeoutException(
            "The platform is not in sync: "
                + $"{string.Join("; ", plan.Changes.Take(5).Select(change => $"{change.Key} {string.Join(", ", change.Effects.Select(effect => effect.Describe()))}"))}"
        );
    }

    private bool IsInSync() =>
        Planner.Plan(revision, Observe(), PlanPolicy.Default).IsEmpty
        && revision.Resources.Values.All(desired =>
            Observe().Find(desired.Manifest.Key) is { } live && !ReconcileProgress.IsReconciling(live)
        );

    private async Task<int> ApplyAsync(CancellationToken cancellationToken)
    {
        var observed = Observe();
        var effects = revision
            .Resources.Values.Select(desired => Planner.PlanOne(desired, revision.Commit, observed))
            .OfType<Change>()
            .SelectMany(ApplicableEffects)
            .ToList();
        await Parallel.ForEachAsync(effects, CreateParallelOptions(cancellationToken), async (effect, token) =>
            await api.ApplyAsync(effect.Desired, ObjectWriter.Options, token)
        );
        return effects.Count;
    }

    /// <summary>
    /// Returns the effects that can be applied now. A new resource is applied alone first, because the objects that are
    /// generated for a cluster need its UID.
    /// </summary>
    private static IEnumerable<Effect.ApplyObject> ApplicableEffects(Change change) =>
        change.Effects.OfType<Effect.ApplyObject>().Take(change.Operation == ChangeOperation.Create ? 1 : int.MaxValue);

    private async Task<int> WriteStatusAsync(CancellationToken cancellationToken)
    {
        var observed = Observe();
        var written = 0;
        var liveResources = revision
            .Resources.Values.Select(desired => observed.Find(desired.Manifest.Key))
            .OfType<KubeObject>();
        await Parallel.ForEachAsync(liveResources, CreateParallelOptions(cancellationToken), async (live, token) =>
        {
            if (await WriteStatusAsync(live, observed, token))
                Interlocked.Increment(ref written);
        });
        return written;
    }

    private Task<bool> WriteStatusAsync(KubeObject live, ObservedState observed, CancellationToken token)
    {
        var now = TimeProvider.System.GetUtcNow();
        return live.Key.Type.Kind == KafkaCluster.KindName
            ? _status.WriteIfUnchangedAsync(live, ClusterStatus.Of(live, observed, null, now), token)
            : _status.WriteIfUnchangedAsync(
                live,
                TopicStatus.Of(
                    live,
                    Topics.Values.First()[live.Key.Name],
                    new Health.Ready("TopicReady", $"topic {live.Key.Name} is up to date"),
                    now
                ),
                token
            );
    }

    private static ParallelOptions CreateParallelOptions(CancellationToken cancellationToken) =>
        new() { MaxDegreeOfParallelism = Concurrency, CancellationToken = cancellationToken };
}
