using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Simulation.Restores;

/// <summary>The objects of a simulated API server at one time. Immutable.</summary>
internal sealed class EtcdSnapshot(SimulatedKubernetes kubernetes)
{
    private readonly List<StoredObject> _objects =
    [
        .. kubernetes.Store.FindAll(_ => true).Select(live => kubernetes.Store.Find(live.Key)!),
    ];

    /// <summary>Reverts all objects, without admission or finalizers, and makes the watches expire.</summary>
    public void Restore()
    {
        var store = kubernetes.Store;
        var savedUids = _objects.Select(saved => saved.Object.Uid).ToHashSet(StringComparer.Ordinal);
        foreach (var newer in store.FindAll(live => !savedUids.Contains(live.Uid)))
            Write(newer.Key, null);
        foreach (var saved in _objects.Where(saved => !ReferenceEquals(saved, store.Find(saved.Object.Key))))
            Write(saved.Object.Key, new ObjectDraft(ObjectDraft.Copy(saved.Object), saved.Managers));
        kubernetes.Compact();
    }

    private void Write(ObjectKey key, ObjectDraft? draft) =>
        Assert.True(kubernetes.Store.TryCommit(key, kubernetes.Store.Find(key), draft, out _));
}
