namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The explanations that <see cref="EventsPage"/> adds to its tables.</summary>
internal static class EventNotes
{
    /// <summary>The text that follows the fields of an event or an object.</summary>
    public static readonly Dictionary<string, string> ByHeading = new(StringComparer.Ordinal)
    {
        ["admission.allowed"] = """
            Dry runs produce no admission events. The webhook records [only the reviews of the API
            server](../guides/production.md#admission-events).
            """,
        ["change.requested"] = """
            A retry keeps the id, the operation and the cause of its change. A blocked change also keeps its id while
            other commits arrive, except that a deletion gets a new id if a later commit allows it. After a restart of
            the reconciler, the remaining work is a new change that names the same commit.

            If a resource drifts while its change is failing, the next attempt lists the drift in `deltas`, without a
            `drift.detected` event. Every change of a KafkaUser sets a provided password again, which only the outcome
            lists. An event has at most 20 warnings and 20 denials.
            """,
        ["disk.lost"] = """
            The worker checks every 30 seconds. It keeps the ids in memory, so it can miss a disk that is replaced while
            no worker runs. It detects an erased volume in the same PVC only in KRaft mode, only if the volume held the
            metadata log, and not on a node that is both a broker and a controller.
            """,
        ["write.started"] = """
            The worker also publishes this event when it replaces a voter, removes a leftover throttle, renews or
            reloads a certificate, changes the canary topic, or removes what a deleted user, connector or mirror left in
            a server. In Kubernetes, the operations are `create-object`, `write-object` and `delete-object`, as when
            the worker holds evictions, annotates a pod, or updates the Secret of a user.

            It records a repeated failure or certificate reload once per hour. If its spool is full, these writes wait,
            except that it sends and logs those for voters, certificates and Kubernetes. A hold of evictions does not
            wait for its event.

            These writes have no event of their own:

            - Creating the event topic and raising its `max.message.bytes`, which the process logs
            - Setting and removing the throttle while a change moves partitions
            - Producing the canary's records
            - Statuses, operation records, and the ConfigMaps in which the worker remembers its observations
            - The individual writes of a restore or a drill
            """,
        ["Cause"] = """
            If the reconciler reads several new commits or has just started, a change names the newest commit that
            edited the file of its manifest, or the rendered folder for Kustomize and Helm. Teams that share a rendered
            folder can therefore be named in each other's changes.

            If no commit edited that file or folder, as when only a Kustomize base or a schema file changed, the change
            names the newest commit. The reconciler searches the last 100 commits along the first parents, so a merge
            commit stands for its branch. For an older commit, the event has only the SHA, and the author is `unknown`.

            If generated objects follow a referenced resource in the same namespace, their change names the commit of
            that resource. The first change after the mode `Observe` names the commit that set `mode: Manage`, unless
            the server is in another namespace or source, or the reconciler has restarted since.
            """,
        ["Client impact"] = """
            The figures show what happened during the change, which is not always what the change caused. A resumed
            change of a cluster includes the stored probes since it began. A change of a topic or a user has figures
            only if it lasts for a probe and its worker also owns the cluster.
            """,
    };
}
