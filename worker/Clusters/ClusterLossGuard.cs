using System.Net;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Clusters.Healing;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>Requires an approval for a change of a cluster that would delete records. Thread-safe.</summary>
internal sealed class ClusterLossGuard(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    VolumeRetainer volumes,
    ApprovalGuard approvals
)
{
    /// <summary>Returns if the remaining change deletes no records, or if it is approved.</summary>
    /// <exception cref="KubernetesApiException">The change must wait for an approval.</exception>
    public async Task RequireAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.Change is not { } change)
            return;
        var needed = run.Live?.Annotation(MetadataKeys.DesiredHash) is null
            ? await FindReuseAsync(run, change, cancellationToken)
            : ClusterLosses.Find(change, run.Observed);
        if (
            needed is not null
            && !run.IsApproved(needed.Result)
            && await AffectsRecordsAsync(run, needed, cancellationToken)
            && await approvals.CheckAsync(run, needed, cancellationToken) is { } unapproved
        )
            throw new KubernetesApiException(HttpStatusCode.Forbidden, unapproved.Code, unapproved.Explanation);
    }

    /// <summary>Lets a deleted cluster return to its volumes without an approval, if it keeps their records.</summary>
    public async Task MarkVolumesAsync(KubeObject cluster, CancellationToken cancellationToken)
    {
        if (ClusterLosses.MarkOf(cluster) is not { } mark)
            return;
        var claims = await kubernetes.ListAsync(
            ResourceType.PersistentVolumeClaims,
            cluster.Key.Namespace,
            $"{MetadataKeys.Cluster}={cluster.Key.Name}",
            cancellationToken
        );
        await SetMarksAsync(claims.Items, mark, cancellationToken);
    }

    /// <summary>Removes the marks from the PVCs of a cluster that has returned, because its spec can change again.</summary>
    public Task UnmarkVolumesAsync(IEnumerable<KubeObject> claims, CancellationToken cancellationToken) =>
        SetMarksAsync(claims, mark: null, cancellationToken);

    private async Task SetMarksAsync(IEnumerable<KubeObject> claims, string? mark, CancellationToken cancellationToken)
    {
        foreach (var claim in claims.Where(claim => claim.Annotation(ClusterLosses.RetainedConfig) != mark))
        {
            if (!claim.IsTerminating && !ForeignObjects.IsForeign(claim))
                await kubernetes.AnnotateAsync(claim, ClusterLosses.RetainedConfig, mark, cancellationToken);
        }
    }

    private async Task<bool> AffectsRecordsAsync(
        ClusterRun run,
        NeededApproval needed,
        CancellationToken cancellationToken
    )
    {
        if (!ClusterLosses.DependsOnTopics(needed.Result))
            return true;
        try
        {
            var admin = kafka.For(run.Cluster.Key);
            var topics = await admin.DescribeTopicsAsync(names: null, cancellationToken);
            var affected = topics.Values.Where(topic => ClusterLosses.Affects(needed.Result, topic));
            return !await admin.AreEmptyAsync(affected, cancellationToken);
        }
        catch (ServerApiException)
        {
            // Unknown is not empty. The message of the wait says that Kafka does not respond.
            return true;
        }
    }

    /// <summary>No plan sees the <see cref="RestoredClaims"/> that a new cluster would mount.</summary>
    private async Task<NeededApproval?> FindReuseAsync(
        ClusterRun run,
        Change change,
        CancellationToken cancellationToken
    )
    {
        // The event cluster has one topic, which has its own retention.
        if (run.Request.Operation != ChangeOperation.Create || run.Desired.Key.Name == EventCluster.Name)
            return null;

        var keys =
            from write in change.Effects.OfType<Effect.ApplyObject>()
            where write.Desired.Key.Type == ResourceType.StatefulSets
            from key in StatefulSetMembers.AddedBy(write.Desired, live: null)
            where key.Type == ResourceType.PersistentVolumeClaims
            select key;
        var claims = await volumes.ReadPvcsAsync([.. keys], cancellationToken);
        if (
            claims.Find(claim => !claim.IsTerminating && !ClusterLosses.KeepsRecordsOf(claim, run.Cluster))
            is not { } used
        )
            return null;

        return new NeededApproval
        {
            Result = ClusterLosses.ReuseVolumes,
            Reason =
                $"PVC {used.Key.Name} exists, and its records may need a longer retention or more brokers than this manifest has",
            ManifestHash = run.Desired.Hash,
        };
    }
}
