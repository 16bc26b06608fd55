using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Keeps the status of the resources that run pods up to date, including during a change. After an input of the status
/// has changed, it computes the status of each such resource from the caches and writes those that differ.
/// </summary>
internal abstract class StatusLoop(
    WatchCaches caches,
    WorkTracker workTracker,
    WorkerAssignment assignment,
    StatusWriter status,
    PodProblemLoop podProblems,
    TimeProvider time,
    ILogger logger
) : ILoop
{
    /// <summary>The delay that coalesces a burst of watch events into one pass.</summary>
    public static readonly TimeSpan DebounceDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>The delay before a failed write is retried, because the next watch event may be far off.</summary>
    public static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private readonly ChangeSignal _changes = new();
    private readonly LoopStatusWriter _writer = new(status, time, logger);

    /// <summary>The types whose status this loop writes.</summary>
    protected abstract IReadOnlyList<ResourceType> Types { get; }

    protected WorkTracker WorkTracker => workTracker;

    protected TimeProvider Time => time;

    protected ILogger Logger => logger;

    public virtual async Task RunAsync(CancellationToken cancellationToken)
    {
        caches.ObjectChanged += OnObjectChanged;
        workTracker.Changed += OnWorkChanged;
        assignment.Changed += RequestPass;
        podProblems.Changed += RequestPass;
        try
        {
            await caches.WaitForSyncAsync(cancellationToken);
            RequestPass();
            var observedVersion = 0L;
            while (!cancellationToken.IsCancellationRequested)
            {
                await _changes.WaitAsync(observedVersion, cancellationToken);
                await Task.Delay(DebounceDelay, time, cancellationToken);
                observedVersion = _changes.Version;
                if (await WriteAllAsync(cancellationToken))
                    continue;

                await Task.Delay(RetryDelay, time, cancellationToken);
                RequestPass();
            }
        }
        finally
        {
            caches.ObjectChanged -= OnObjectChanged;
            workTracker.Changed -= OnWorkChanged;
            assignment.Changed -= RequestPass;
            podProblems.Changed -= RequestPass;
        }
    }

    /// <summary>Returns whether a status depends on the objects of a type.</summary>
    protected virtual bool IsInput(ResourceType type) => WatchCaches.IsWorkloadType(type);

    /// <summary>Returns the status of a resource, or null if this worker must not write it.</summary>
    protected abstract object? StatusOf(KubeObject live, ObservedState observed);

    /// <summary>Starts a pass, because an input other than the caches has changed.</summary>
    protected void RequestPass() => _changes.Raise();

    /// <summary>
    /// Returns whether this worker owns the resource. Only the owner writes its status, because other workers know less
    /// and two writers would overwrite each other forever.
    /// </summary>
    protected bool IsOwned(KubeObject live)
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        if (assignment.Owns(key))
            return true;

        // Discard the local state, which would be outdated if the resource is reassigned to this worker.
        if (workTracker.Get(key) is { } outdated)
            workTracker.Remove(key, outdated);
        return false;
    }

    private void OnObjectChanged(ObjectKey key)
    {
        if (IsInput(key.Type))
            RequestPass();
    }

    private void OnWorkChanged(ResourceKey key)
    {
        if (Types.Any(type => type.Kind == key.Kind))
            RequestPass();
    }

    /// <returns>False if the API server did not accept a status.</returns>
    private async Task<bool> WriteAllAsync(CancellationToken cancellationToken)
    {
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        var isWritten = true;
        await Loops.ForEachAsync(
            Types.SelectMany(type => observed.OfType(type).Values),
            async live =>
            {
                // On Kubernetes 1.20, a write from an outdated cache would remove a block that was just reported.
                if (StatusOf(live, observed) is { } desired)
                    isWritten &= await _writer.TryWriteIfUnchangedAsync(live, desired, cancellationToken);
            },
            cancellationToken
        );
        return isWritten;
    }
}
