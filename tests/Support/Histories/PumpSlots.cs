namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Limits the changes that run concurrently for one parent resource, as the real pump does. A semaphore would resume
/// its waiters on the thread pool, outside the simulation.
/// </summary>
internal sealed class PumpSlots(int maxPerParent)
{
    /// <summary>The changes of each parent: first the running ones, then the waiting ones.</summary>
    private readonly Dictionary<ResourceKey, List<TaskCompletionSource>> _queues = [];

    public async Task RunAsync(PlatformEvent.ChangeRequested request, Func<Task> handle)
    {
        var manifest = KubeObject.Of(ResourceKinds.ObjectOf(request.Resource).Type, request.Manifest);
        var parent = ResourceKinds.ParentOf(manifest) ?? request.Resource;
        if (!_queues.TryGetValue(parent, out var queue))
            _queues[parent] = queue = [];
        var slot = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        queue.Add(slot);
        if (queue.Count > maxPerParent)
            await slot.Task;
        try
        {
            await handle();
        }
        finally
        {
            queue.Remove(slot);
            if (queue.Count >= maxPerParent)
                queue[maxPerParent - 1].TrySetResult();
        }
    }
}
