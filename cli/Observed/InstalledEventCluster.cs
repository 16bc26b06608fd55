using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Core.EventClusters;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Cli.Observed;

/// <summary>
/// Reads the defaults of the event cluster from an installation, so that a plan treats its resources as the reconciler
/// does.
/// </summary>
internal static class InstalledEventCluster
{
    /// <summary>Reads the installation only if the source contains or has applied one of these resources.</summary>
    /// <param name="warn">Reports that the configuration of the installation cannot be read.</param>
    /// <returns>Null if the source does not manage an event cluster, or if that is unknown.</returns>
    public static async Task<EventCluster?> FindAsync(
        IKubernetesApi kubernetes,
        Revision revision,
        ObservedState observed,
        Action<string> warn,
        CancellationToken cancellationToken
    )
    {
        foreach (var @namespace in FindCandidateNamespaces(revision, observed))
        {
            try
            {
                if (await ReadAsync(kubernetes, @namespace, cancellationToken) is { } cluster)
                    return cluster;
            }
            catch (Exception failure) when (IsUnreadable(failure))
            {
                warn(
                    $"the plan may be wrong for the event cluster in the namespace {@namespace}, because the "
                        + $"configuration of the workers cannot be read: {(failure.InnerException ?? failure).Message}"
                );
            }
        }

        return null;
    }

    /// <summary>The configuration binder throws <see cref="InvalidOperationException"/> for an invalid value.</summary>
    private static bool IsUnreadable(Exception failure) =>
        failure is KubernetesApiException or CommandException or InvalidOperationException or JsonException;

    private static IEnumerable<string> FindCandidateNamespaces(Revision revision, ObservedState observed) =>
        ResourceKinds
            .All.SelectMany(kind => observed.OfType(kind.Type).Values)
            .Where(live => live.Label(MetadataKeys.Source) == revision.Commit.SourceLabel)
            .Select(live => ResourceKinds.ResourceOf(live.Key))
            .Concat(revision.Resources.Keys)
            .Where(key => key.Name is EventCluster.Name or EventCluster.ReaderName)
            .Select(key => key.Namespace)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);

    private static async Task<EventCluster?> ReadAsync(
        IKubernetesApi kubernetes,
        string @namespace,
        CancellationToken cancellationToken
    )
    {
        if (await WorkerSearch.FindAsync(kubernetes, @namespace, cancellationToken) is not { } worker)
            return null;
        // The warnings are about the credentials of an external Kafka, which a plan does not need.
        var configuration = await new WorkerConfiguration(kubernetes, worker, _ => { }).ReadAsync(cancellationToken);
        if (!configuration.UsesEventCluster())
            return null;
        var options = configuration.GetSection(EventClusterOptions.Section).Get<EventClusterOptions>()!;
        var bus = new BusOptions();
        bus.Topic = configuration["Bus:Topic"] ?? bus.Topic;
        bus.Partitions = configuration.GetValue("Bus:Partitions", bus.Partitions);
        bus.MaxEventBytes = configuration.GetValue("Bus:MaxEventBytes", bus.MaxEventBytes);
        return new EventCluster(options.ToSettings(bus));
    }
}
