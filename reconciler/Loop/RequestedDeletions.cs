using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Tracks the deletions that this reconciler requested, so that a resource that returns to Git is not reported as
/// drift. If such a resource still exists, it is requested once more even though nothing differs: the deletion may
/// still be queued, and a worker drops it only for a newer request. The state is only in memory, like the record of
/// observed deletions. Not thread-safe.
/// </summary>
internal sealed class RequestedDeletions
{
    /// <summary>
    /// Above this count, all entries are cleared. A resource that then returns to Git is reported as drift.
    /// </summary>
    private const int MaxTracked = 10_000;

    private readonly HashSet<string> _uids = new(StringComparer.Ordinal);

    /// <summary>The UIDs of the resources whose most recent request was the deletion.</summary>
    private readonly Dictionary<ObjectKey, string> _pending = [];

    public void Record(IEnumerable<Change> requested)
    {
        if (_uids.Count > MaxTracked)
        {
            _uids.Clear();
            _pending.Clear();
        }

        foreach (var change in requested.Where(change => change.Blocked is null))
        {
            _pending.Remove(ResourceKinds.ObjectOf(change.Key));
            if (change.Operation == ChangeOperation.Delete && !IsPropagated(change))
                Record(change.Effects.OfType<Effect.DeleteObject>().Single());
        }
    }

    /// <summary>
    /// Returns the observed state without these deletions. A resource whose deletion is still pending loses its
    /// manifest hash, so that it appears never to have been applied.
    /// </summary>
    public ObservedState ApplyTo(ObservedState observed)
    {
        if (_uids.Count == 0)
            return observed;
        foreach (var (key, uid) in _pending)
        {
            if (
                observed.Objects.TryGetValue(key.Type, out var objects)
                && objects.GetValueOrDefault(key) is { IsTerminating: false } live
                && live.Uid == uid
            )
                observed = observed with
                {
                    Objects = observed.Objects.SetItem(key.Type, objects.SetItem(key, WithoutHash(live))),
                };
        }

        return observed with
        {
            Deleted = observed.Deleted.RemoveRange(
                observed.Deleted.Where(deletion => _uids.Contains(deletion.Value.Uid)).Select(deletion => deletion.Key)
            ),
        };
    }

    private void Record(Effect.DeleteObject delete)
    {
        _uids.Add(delete.Uid);
        _pending[delete.Key] = delete.Uid;
    }

    /// <summary>Another tool deleted the resource, which is drift if Git still contains it.</summary>
    private static bool IsPropagated(Change deletion) =>
        deletion.IsUnmanaged && ResourceKinds.Get(deletion.Key.Kind).Category == KindCategory.ServerObject;

    private static KubeObject WithoutHash(KubeObject live)
    {
        var json = live.ToNode();
        json["metadata"]!["annotations"]?.AsObject().Remove(MetadataKeys.DesiredHash);
        return KubeObject.Of(live.Key.Type, json);
    }
}
