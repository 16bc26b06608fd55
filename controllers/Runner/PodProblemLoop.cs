using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Finds out why pods of a resource are missing or do not run, so that the status can report it. The loop lists the
/// events of a namespace only while a pod stays missing, because a watch would deliver all events of the cluster.
/// Thread-safe.
/// </summary>
internal sealed class PodProblemLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    IKubernetesApi kubernetes,
    TimeProvider time,
    ILogger<PodProblemLoop> logger
) : ILoop
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    private readonly MessageDeduplicator _listFailures = new(time);

    private volatile List<OwnedProblem> _problems = [];

    /// <summary>Raised when a problem has appeared, changed or ended.</summary>
    public event Action? Changed;

    /// <summary>Returns why pods of the resource do not run. Empty if all of them run, or no cause is known.</summary>
    public IReadOnlyList<PodProblem> ProblemsOf(ObjectKey resource) =>
        [.. _problems.Where(found => found.Owner == ResourceKinds.ResourceOf(resource)).Select(found => found.Problem)];

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        HashSet<ObjectKey> previous = [];
        while (!cancellationToken.IsCancellationRequested)
        {
            var observed = ObservedState.Unknown with { Objects = caches.Observe() };
            var statefulSets = observed
                .OfType(ResourceType.StatefulSets)
                .Values.Where(live => !live.IsTerminating && OwnerOf(live) is { } owner && assignment.Owns(owner))
                .OrderBy(live => live.Key)
                .ToList();
            var incomplete = statefulSets.FindAll(live => PodsOf(live, observed).Any(pod => pod is null));
            // Every restart removes a pod for a moment, so a pod must be missing in two consecutive polls.
            var problems = await FindDeniedPodsAsync(
                incomplete.FindAll(live => previous.Contains(live.Key)),
                cancellationToken
            );
            previous = [.. incomplete.Select(live => live.Key)];
            problems.AddRange(statefulSets.SelectMany(live => FindFailingPods(live, observed)));
            if (!problems.SequenceEqual(_problems))
            {
                _problems = problems;
                Changed?.Invoke();
            }

            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private static ResourceKey? OwnerOf(KubeObject statefulSet)
    {
        if (statefulSet.At("metadata", "ownerReferences") is not { } owners || owners.GetArrayLength() == 0)
            return null;
        var kind = owners[0].GetProperty("kind").ToString();
        return ResourceKey.TryOf(kind, statefulSet.Key.Namespace, owners[0].GetProperty("name").ToString());
    }

    /// <summary>Returns the desired pods in the order of their ordinals, with null for each missing pod.</summary>
    private static IEnumerable<KubeObject?> PodsOf(KubeObject statefulSet, ObservedState observed) =>
        Enumerable
            .Range(0, statefulSet.At("spec", "replicas")?.GetInt32() ?? 1)
            .Select(ordinal => $"{statefulSet.Key.Name}-{ordinal}")
            .Select(name => observed.Find(new ObjectKey(ResourceType.Pods, statefulSet.Key.Namespace, name)));

    private IEnumerable<OwnedProblem> FindFailingPods(KubeObject statefulSet, ObservedState observed) =>
        PodsOf(statefulSet, observed)
            .Select(pod => PodProblems.Find(pod, observed, time.GetUtcNow()))
            .OfType<PodProblem>()
            .Select(problem => OwnedProblem.Of(statefulSet, problem));

    private async Task<List<OwnedProblem>> FindDeniedPodsAsync(
        List<KubeObject> statefulSets,
        CancellationToken cancellationToken
    )
    {
        var problems = new List<OwnedProblem>();
        foreach (var group in statefulSets.GroupBy(live => live.Key.Namespace, StringComparer.Ordinal))
        {
            var events = await ListEventsAsync(group.First(), cancellationToken);
            foreach (var statefulSet in group)
            {
                if (FailedCreates.FindMessage(statefulSet, events) is { } message)
                    problems.Add(OwnedProblem.Of(statefulSet, PodProblems.Denied(message)));
            }
        }

        return problems;
    }

    /// <summary>Lists the events in the namespace of a StatefulSet. If that fails, the status names no cause.</summary>
    private async Task<ImmutableArray<KubeObject>> ListEventsAsync(
        KubeObject statefulSet,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var list = await kubernetes.ListAsync(
                ResourceType.Events,
                statefulSet.Key.Namespace,
                null,
                cancellationToken
            );
            _listFailures.Clear(statefulSet);
            return list.Items;
        }
        catch (KubernetesApiException failure)
        {
            if (_listFailures.IsNew(statefulSet, failure.Message))
                logger.PodEventsUnreadable(failure, statefulSet.ToString());
            return [];
        }
    }

    private sealed record OwnedProblem(ResourceKey Owner, PodProblem Problem)
    {
        public static OwnedProblem Of(KubeObject statefulSet, PodProblem problem) =>
            new(OwnerOf(statefulSet)!, problem);
    }
}
