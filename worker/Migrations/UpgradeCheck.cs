using System.Net;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Migrations.Clusters;
using GitOpsKafka.Worker.Migrations.Groups;
using GitOpsKafka.Worker.Migrations.Users;

namespace GitOpsKafka.Worker.Migrations;

/// <summary>Finds the operations that must finish before an upgrade to this release. It only reads.</summary>
internal static class UpgradeCheck
{
    private static readonly string[] RepairAnnotations =
    [
        "grow",
        "rebalance-reason",
        "remount",
        "replace-reason",
        "replacing",
    ];

    /// <param name="namespaces">A comma-separated list of namespaces; null for all namespaces.</param>
    public static async Task<List<UnfinishedOperation>> RunAsync(
        IKubernetesApi api,
        string? namespaces,
        CancellationToken cancellationToken
    )
    {
        var resources = new List<KubeObject>();
        foreach (var kind in ResourceKinds.All)
            resources.AddRange(await ListAsync(kind.Type));

        // A first installation needs no access to the Secrets of other namespaces.
        if (resources.Count > 0)
            resources.AddRange(await ListAsync(ResourceType.Secrets, MetadataKeys.Cluster));

        // A worker stores a record before it reports a wait, so the records are read last.
        return Find(resources.Concat(await ListAsync(ResourceType.KafkaOperations)));

        async Task<List<KubeObject>> ListAsync(ResourceType type, string? selector = null)
        {
            var objects = new List<KubeObject>();
            try
            {
                foreach (var scope in new WatchScope(type, namespaces).SplitByNamespace())
                    objects.AddRange((await api.ListAsync(type, scope.Namespace, selector, cancellationToken)).Items);
            }
            catch (KubernetesApiException missing) when (missing.Status == HttpStatusCode.NotFound)
            {
                // The check runs before the CRDs are applied, so the installed release may not have this kind.
            }

            return objects;
        }
    }

    /// <param name="objects">The live resources, records and Secrets. Objects of other types are ignored.</param>
    public static List<UnfinishedOperation> Find(IEnumerable<KubeObject> objects)
    {
        var byGroup = objects.OrderBy(live => live.Key).ToLookup(live => live.Key.Type.Group, StringComparer.Ordinal);
        var records = byGroup[ResourceType.KafkaOperations.Group]
            .Select(KafkaOperation.Read)
            .OfType<KafkaOperation>()
            .ToList();
        return
        [
            .. byGroup[ResourceKinds.Group]
                .Select(live =>
                    FindRemoval(live)
                    ?? UnrecordedResets.Find(live, records)
                    ?? UnrecordedRotations.Find(live)
                    ?? FindRepair(live)
                    ?? UnrecordedSettings.Find(live)
                )
                .OfType<UnfinishedOperation>(),
            .. records.Select(FindEnding).OfType<UnfinishedOperation>(),
            .. byGroup[ResourceType.Secrets.Group]
                .Where(live => live.Key.Type == ResourceType.Secrets)
                .Select(SharedSecrets.Find)
                .OfType<UnfinishedOperation>(),
        ];
    }

    /// <summary>Until 0.2.0, annotations had the automatic requests of a cluster and the state of a replacement.</summary>
    private static UnfinishedOperation? FindRepair(KubeObject live) =>
        RepairAnnotations.Any(name => live.Annotation(MetadataKeys.Prefix + name) is { Length: > 0 })
            ? new UnfinishedOperation(
                ResourceKinds.ResourceOf(live.Key),
                "a replacement or an automatic action is in progress",
                "wait until it has finished, or cancel it with 'gitopskafka operations cancel'"
            )
            : null;

    /// <summary>A record of 0.2.0 does not remember the value of its annotation, which would therefore run again.</summary>
    private static UnfinishedOperation? FindEnding(KafkaOperation record) =>
        record is { IsFinished: false, Spec: { Type: "rebalance" or "replacement", Parameters: null } }
        && (record.IsCancelRequested || record.Status.ReadState<JsonObject>()?["result"] is not null)
            ? new UnfinishedOperation(
                record.Resource,
                $"its {record.Spec.Type} is about to end",
                "wait until 'gitopskafka operations' shows its result"
            )
            : null;

    /// <summary>Releases before 0.2.0 recorded a delay and a handover only in the condition.</summary>
    private static UnfinishedOperation? FindRemoval(KubeObject live)
    {
        if (Removals.Of(live) is not null || ReportedBlock.Of(live) is not { } block)
            return null;

        if (live.Annotation(MetadataKeys.DeleteAt) is not null)
            return new UnfinishedOperation(
                block.Key,
                "its deletion is delayed",
                $"wait until it is deleted, set the annotation {MetadataKeys.DeleteAt} to now, or restore its manifest"
            );

        return block.Reason.Code == OrderingBlocks.HandoverPending
            ? new UnfinishedOperation(
                block.Key,
                "it waits for another resource to take over",
                "fix what that resource reports and wait until this one is deleted, or restore its manifest"
            )
            : null;
    }
}
