namespace GitOpsKafka.Cli.Demo;

/// <summary>Waits for the expected results of a demo step, and fails the demo after a timeout.</summary>
internal sealed class DemoStepWaiter(DemoPlatform platform, IDemoTimeline timeline, CancellationToken cancellationToken)
{
    private int _checkpoint;

    /// <summary>The pods that were restarted since the last <see cref="Checkpoint"/>, in order.</summary>
    public List<string> RestartedPods() =>
        [.. EventsOf<PlatformEvent.ChangeProgressed>().Select(progress => progress.RestartedPod).OfType<string>()];

    /// <summary>Makes later queries ignore the events that have been seen so far.</summary>
    public void Checkpoint() => _checkpoint = timeline.Events.Count;

    /// <summary>
    /// Waits as <c>kubectl wait --for=condition=Ready</c> does, and also requires the status to be for the current
    /// generation. The status can be written before the events arrive, so this method then waits until the outcome of
    /// the change is printed.
    /// </summary>
    public async Task ReadyAsync(ObjectKey key, Func<KubeObject, bool>? extraCondition = null)
    {
        await UntilAsync(
            async () =>
                await platform.Kubernetes.GetAsync(key, cancellationToken) is { } live
                && IsReady(live)
                && (extraCondition is null || extraCondition(live)),
            $"{key} to be Ready"
        );
        await UntilAsync(() => Task.FromResult(HasOutcome(key)), $"the outcome of the change to {key}");
    }

    public async Task<T> EventAsync<T>(Func<T, bool> predicate)
        where T : PlatformEvent
    {
        await UntilAsync(() => Task.FromResult(EventsOf<T>().Any(predicate)), $"a {typeof(T).Name} event");
        return EventsOf<T>().First(predicate);
    }

    private bool HasOutcome(ObjectKey key) =>
        EventsSinceCheckpoint()
            .LastOrDefault(envelope => envelope.Subject.Kind == key.Type.Kind && envelope.Subject.Name == key.Name)
            ?.Data
            is PlatformEvent.ChangeApplied
                or PlatformEvent.ChangeUnchanged;

    private IEnumerable<T> EventsOf<T>() => EventsSinceCheckpoint().Select(envelope => envelope.Data).OfType<T>();

    private IEnumerable<EventEnvelope> EventsSinceCheckpoint() => timeline.Events.Skip(_checkpoint);

    private Task UntilAsync(Func<Task<bool>> condition, string description) =>
        DemoWait.UntilAsync(condition, description, platform.StepTimeout, cancellationToken);

    private static bool IsReady(KubeObject live) => live.IsStatusCurrent && live.IsConditionTrue("Ready");
}
