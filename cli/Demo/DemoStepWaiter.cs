using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Cli.Demo;

/// <summary>Waits for the expected results of a demo step, and fails the demo after a timeout.</summary>
internal sealed class DemoStepWaiter(DemoPlatform platform, Timeline timeline, CancellationToken cancellationToken)
{
    private int _checkpoint;

    /// <summary>The number of node restarts in the audit log since the last <see cref="Checkpoint"/>.</summary>
    public int Restarts =>
        EventsSinceCheckpoint()
            .Count(envelope =>
                envelope.Data is PlatformEvent.ChangeProgressed progress
                && progress.Step.StartsWith("restart ", StringComparison.Ordinal)
            );

    /// <summary>Makes later queries ignore the events that have been seen so far.</summary>
    public void Checkpoint() => _checkpoint = timeline.Events.Count;

    /// <summary>
    /// Waits as <c>kubectl wait --for=condition=Ready</c> does, and also requires the status to be for the current
    /// generation.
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
        timeline.Write($"✔ {key} is Ready", Tone.Success);
    }

    public async Task<T> EventAsync<T>(Func<T, bool> predicate)
        where T : PlatformEvent
    {
        T? found = null;
        await UntilAsync(
            () =>
                Task.FromResult(
                    (
                        found = EventsSinceCheckpoint()
                            .Select(envelope => envelope.Data)
                            .OfType<T>()
                            .FirstOrDefault(predicate)
                    )
                        is not null
                ),
            $"a {typeof(T).Name} event"
        );
        return found!;
    }

    private IEnumerable<EventEnvelope> EventsSinceCheckpoint() => timeline.Events.Skip(_checkpoint);

    private Task UntilAsync(Func<Task<bool>> condition, string description) =>
        DemoWait.UntilAsync(condition, description, platform.StepTimeout, cancellationToken);

    private static bool IsReady(KubeObject live) =>
        live.At("status", "observedGeneration")?.GetInt64() == live.Generation && live.IsConditionTrue("Ready");
}
