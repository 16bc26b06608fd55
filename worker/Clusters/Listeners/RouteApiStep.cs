using System.Net;

namespace GitOpsKafka.Worker.Clusters.Listeners;

/// <summary>Delays all writes of a change until the API of its new routes is available.</summary>
internal sealed class RouteApiStep(IKubernetesApi kubernetes) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var key = run.Desired.Manifest.Key;

        // A new resource is created first, because its status reports the wait.
        var effects = run.Live is null ? [] : run.Change?.Effects ?? [];
        var created = effects
            .OfType<Effect.ApplyObject>()
            .Where(write => !write.Exists)
            .Select(write => write.Desired.Key.Type);
        foreach (var type in OptionalTypes.All.Intersect(created))
        {
            try
            {
                await kubernetes.ListAsync(
                    type,
                    key.Namespace,
                    $"{MetadataKeys.Cluster}={key.Name}",
                    cancellationToken
                );
            }
            catch (KubernetesApiException failure) when (failure.IsTypeUnavailable)
            {
                return new ClusterStepResult.Wait(
                    failure.Status != HttpStatusCode.Forbidden
                        ? $"Kubernetes to serve {type}; install that API, or choose another type of listener"
                        : $"permission to manage {type}; apply the roles of this release of GitOpsKafka"
                );
            }
        }

        return new ClusterStepResult.Continue();
    }
}
