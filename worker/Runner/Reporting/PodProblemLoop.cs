namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Finds out why pods of a resource are missing or do not run, so that the status can report it. The loop lists the
/// events of a namespace only while a pod stays missing, because a watch would deliver all events of the cluster.
/// Thread-safe.
/// </summary>
internal sealed class PodProblemLoop(IKubernetesApi kubernetes, TimeProvider time, ILogger<PodProblemLoop> logger)
    : ControlLoop
{
    private readonly MessageDeduplicator _listFailures = new(time);

    private readonly CoalescedReads<string, ImmutableArray<KubeObject>> _events = new();

    /// <summary>The StatefulSets that have problems.</summary>
    private readonly ConcurrentDictionary<ObjectKey, (ResourceKey Owner, List<PodProblem> Problems)> _found = new();

    /// <summary>Raised with the resource when one of its problems has appeared, changed or ended.</summary>
    public event Action<ResourceKey>? Changed;

    public override LoopSettings Settings { get; } =
        new("check the pods of", ResourceType.StatefulSets) { Interval = TimeSpan.FromSeconds(15) };

    /// <summary>Returns why pods of the resource do not run. Empty if all of them run, or no cause is known.</summary>
    public IReadOnlyList<PodProblem> ProblemsOf(ObjectKey resource) =>
        [
            .. _found
                .Where(found => found.Value.Owner == ResourceKinds.ResourceOf(resource))
                .OrderBy(found => found.Key)
                .SelectMany(found => found.Value.Problems),
        ];

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (statefulSet, last) = (item.Live, item.State<LastPoll>());
        var pods = PodsOf(statefulSet, item.Observed).ToList();
        var owner = item.Observed.Find(OwnerOf(statefulSet)!);
        var problems = pods.Select(pod => PodProblems.Find(pod, item.Observed, time.GetUtcNow(), owner))
            .OfType<PodProblem>()
            .ToList();
        // Every restart removes a pod for a moment, so a pod must be missing in two consecutive polls.
        if (last.WasIncomplete && pods.Contains(null))
        {
            var events = await _events.ReadAsync(
                statefulSet.Key.Namespace,
                () => ListEventsAsync(statefulSet, cancellationToken),
                cancellationToken
            );
            if (FailedCreates.FindMessage(statefulSet, events) is { } message)
                problems.Insert(0, PodProblems.Denied(message));
        }

        last.WasIncomplete = pods.Contains(null);
        Record(statefulSet, problems);
        return LoopResult.Done;
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        Record(item.Live, []);
        return Task.CompletedTask;
    }

    public override ResourceKey? OwnerOf(KubeObject live) => StatefulSetMembers.ResourceOf(live);

    /// <summary>Returns the desired pods in the order of their ordinals, with null for each missing pod.</summary>
    private static IEnumerable<KubeObject?> PodsOf(KubeObject statefulSet, ObservedState observed) =>
        StatefulSetMembers.PodsOf(statefulSet).Select(observed.Find);

    private void Record(KubeObject statefulSet, List<PodProblem> problems)
    {
        if (problems.SequenceEqual(_found.GetValueOrDefault(statefulSet.Key).Problems ?? []))
            return;
        var owner = OwnerOf(statefulSet)!;
        if (problems.Count == 0)
            _found.TryRemove(statefulSet.Key, out _);
        else
            _found[statefulSet.Key] = (owner, problems);
        Changed?.Invoke(owner);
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

    private sealed class LastPoll
    {
        public bool WasIncomplete { get; set; }
    }
}
