using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>
/// Reads external services from the API server, because a cache could still allow what the resource now forbids.
/// Thread-safe.
/// </summary>
internal sealed class ExternalServiceReader(UncachedObserver observer)
{
    /// <summary>Returns the resource of a change together with its external service.</summary>
    /// <exception cref="KafkaAdminException">The service does not exist or cannot be parsed.</exception>
    public async Task<ObservedState> ObserveAsync(ChangeRun run, ResourceKey key, CancellationToken cancellationToken)
    {
        if (await observer.GetLiveAsync(key, cancellationToken) is not { } live || live.ReadExternalService() is null)
        {
            throw new KafkaAdminException(isRejection: false, $"waiting for {key} to exist")
            {
                Reason = ExternalReasons.WaitingForCluster,
            };
        }

        var observed = run.Resource.ToObservedState();
        return observed with
        {
            Objects = observed.Objects.SetItems(UncachedObserver.ToObservedState(live.Key, live).Objects),
        };
    }

    /// <summary>
    /// Returns whether the deletion of a Schema or KafkaConnector may delete its object on the server.
    /// </summary>
    /// <param name="live">A resource whose parent is an external service.</param>
    public async Task<bool> MayDeleteAsync(KubeObject live, CancellationToken cancellationToken) =>
        ResourceJson.TryRead(ResourceKinds.Get(live.Key.Type.Kind), live.Json, out _) is { } resource
        && await observer.GetLiveAsync(ResourceKinds.ParentOf(live)!, cancellationToken) is { } service
        && service.ReadExternalService()?.MayDelete(resource) == true;
}
