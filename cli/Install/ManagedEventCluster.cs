using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Cli.Install;

/// <summary>Observes the Kafka cluster that an installation provisions for its own event topic.</summary>
internal static class ManagedEventCluster
{
    /// <summary>The cluster, the topic and two users.</summary>
    private const int ResourceCount = 4;

    /// <summary>Returns whether the resource is the event cluster, its topic or one of its users.</summary>
    public static bool Contains(ObjectKey resource, string installNamespace) =>
        resource.Namespace == installNamespace && resource.Name is EventCluster.Name or EventCluster.ReaderName;

    public static async Task<Readiness> GetReadinessAsync(
        LiveInstallation installation,
        CancellationToken cancellationToken
    )
    {
        var resources = await installation.ListResourcesAsync(installation.Namespace, null, cancellationToken);
        resources.RemoveAll(live => !Contains(live.Key, installation.Namespace));
        if (ResourceReadiness.FindWorst(resources) is { } worst)
            return worst;
        return resources.Count >= ResourceCount
            ? Readiness.Ready("the event cluster is ready")
            : Readiness.Pending(
                "the worker has not created its resources yet",
                $"run '{installation.Kubectl} logs statefulset/gitopskafka-worker'"
            );
    }
}
