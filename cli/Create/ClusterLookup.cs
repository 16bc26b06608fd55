using System.Net;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Clusters;
using k8s.Exceptions;
using YamlDotNet.Core;

namespace GitOpsKafka.Cli.Create;

/// <summary>
/// Finds the cluster of a new manifest in the manifests or in Kubernetes. A tenant may not be allowed to read it, so
/// the API server can also validate the manifest itself. Not thread-safe.
/// </summary>
/// <param name="known">The resources in the manifests.</param>
internal sealed class ClusterLookup(CliServices services, CreateRequest request, List<Resource> known) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private KubernetesAccess? _kubernetes;

    /// <summary>Why Kubernetes gave no response to the last request; null if it did.</summary>
    public string? Failure { get; private set; }

    /// <summary>Returns the keys that the cluster can have, in the order of preference.</summary>
    /// <exception cref="CommandException">
    /// The flag is invalid, or it is missing and the manifests do not decide.
    /// </exception>
    public List<ResourceKey> CandidatesFor(string @namespace)
    {
        if (request.Cluster is null)
        {
            var used = known
                .Where(resource => resource is KafkaTopic or KafkaUser && resource.Metadata.Namespace == @namespace)
                .Select(resource => ResourceKinds.Of(resource).ParentOf(resource)!)
                .Distinct()
                .ToList();
            var keys =
                used.Count > 0
                    ? used
                    :
                    [
                        .. known
                            .Where(resource => resource is KafkaCluster or ExternalKafkaCluster)
                            .Select(cluster => cluster.Key),
                    ];
            return keys.Count == 1
                ? keys
                : throw new CommandException(
                    $"--cluster is required, because the manifests of namespace {@namespace} use "
                        + $"{Print.Count(keys.Count, "cluster")}"
                );
        }

        var candidates = LiveClusters.KindNames.Select(kind =>
            request.Cluster.Split('/') switch
            {
                [var name] => ResourceKey.TryOf(kind, @namespace, name),
                [var owner, var name] => ResourceKey.TryOf(kind, owner, name),
                [var given, var owner, var name] when given == kind => ResourceKey.TryOf(kind, owner, name),
                _ => null,
            }
        );
        return candidates.OfType<ResourceKey>().ToList() is { Count: > 0 } valid
            ? valid
            : throw new CommandException($"--cluster {request.Cluster}: expected NAME or NAMESPACE/NAME");
    }

    /// <returns>Null if no manifest has one of the clusters, and Kubernetes does not show one.</returns>
    public async Task<Resource?> FindAsync(List<ResourceKey> candidates, CancellationToken cancellationToken)
    {
        if (known.Find(resource => candidates.Contains(resource.Key)) is { } declared)
            return declared;

        foreach (var key in candidates)
        {
            if (
                await TryAsync((api, token) => api.GetAsync(ResourceKinds.ObjectOf(key), token), cancellationToken) is
                { } live
            )
                return ResourceJson.TryRead(ResourceKinds.Get(key.Kind), live.Json, out _);
            if (Failure is not null)
                break;
        }
        return null;
    }

    /// <summary>Applies a manifest as a dry run.</summary>
    /// <returns>
    /// The message with which admission denies it; null if it does not, or if <see cref="Failure"/> is set.
    /// </returns>
    public async Task<string?> FindDenialAsync(KubeObject manifest, CancellationToken cancellationToken)
    {
        try
        {
            var options = new ApplyOptions(MetadataKeys.CliManager, DryRun: true);
            await TryAsync<KubeObject?>(
                async (api, token) => await api.ApplyAsync(manifest, options, token),
                cancellationToken
            );
            return null;
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.UnprocessableEntity)
        {
            return denial.Message;
        }
    }

    public void Dispose() => _kubernetes?.Dispose();

    private async Task<T?> TryAsync<T>(
        Func<IKubernetesApi, CancellationToken, Task<T?>> call,
        CancellationToken cancellationToken
    )
    {
        Failure = request.Kubernetes is null ? "--offline is set" : null;
        if (request.Kubernetes is null)
            return default;

        using var timeout = new CancellationTokenSource(Timeout, services.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            _kubernetes ??= services.Kubernetes(request.Kubernetes);
            return await call(_kubernetes.Api, linked.Token);
        }
        catch (Exception failure)
            when (failure
                    is CommandException
                        or KubeConfigException
                        or YamlException
                        or KubernetesApiException { Status: not HttpStatusCode.UnprocessableEntity }
            )
        {
            Failure = FailureMessages.Describe(failure);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            Failure = "the API server did not respond";
        }
        return default;
    }
}
