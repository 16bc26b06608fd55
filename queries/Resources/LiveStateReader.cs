using System.Collections.Immutable;
using System.Net;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Queries.Resources;

/// <summary>
/// Reads once the live state that the reconciler watches: the GitOpsKafka resources in all namespaces, and the objects
/// that are generated for them.
/// </summary>
public static class LiveStateReader
{
    /// <exception cref="KubernetesApiException">
    /// A resource type could not be listed. No partial result is returned.
    /// </exception>
    public static async Task<ObservedState> ObserveAsync(IKubernetesApi api, CancellationToken cancellationToken)
    {
        var lists = WatchScope.All(@namespace: null).Select(scope => ListAsync(api, scope, cancellationToken));
        var observed = ObservedState.Unknown with
        {
            Objects = (await Task.WhenAll(lists)).ToImmutableDictionary(list => list.Type, list => list.Objects),
        };
        return await OptionalObjects.AddAsync(api, observed, @namespace: null, MetadataKeys.Cluster, cancellationToken);
    }

    private static async Task<(ResourceType Type, ImmutableDictionary<ObjectKey, KubeObject> Objects)> ListAsync(
        IKubernetesApi api,
        WatchScope scope,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var list = await api.ListAsync(scope.Type, scope.Namespace, scope.LabelSelector, cancellationToken);
            return (scope.Type, list.Items.ToImmutableDictionary(item => item.Key));
        }
        catch (KubernetesApiException denied) when (scope.Type == ResourceType.KafkaOperations && denied.IsRejection)
        {
            // With the CRDs or a role of an earlier release, the plan may list an operation that will not run again.
            return (scope.Type, ImmutableDictionary<ObjectKey, KubeObject>.Empty);
        }
        catch (KubernetesApiException missing)
            when (missing.Status == HttpStatusCode.NotFound && IsAbsentInOlderReleases(scope.Type))
        {
            return (scope.Type, ImmutableDictionary<ObjectKey, KubeObject>.Empty);
        }
    }

    /// <summary>The CLI can be newer than the installation. Every release has the kind of the sources.</summary>
    private static bool IsAbsentInOlderReleases(ResourceType type) =>
        ResourceKinds.All.Any(kind => kind.Type == type && kind.Category != KindCategory.Source);
}
