using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Deletes the Secrets with node certificates that no pod mounts anymore. The CAs stay, because clients trust them and
/// a revert needs them.
/// </summary>
internal sealed class CertificateCleanupStep(IKubernetesApi kubernetes) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.RestartNodes>() is null)
        {
            var cluster = ClusterLayout.AddTo(run.Cluster, run.Observed);
            foreach (var group in ClusterCertificates.GroupsWithoutTls(cluster))
                await DeleteAsync(run, group, cancellationToken);
        }

        return new ClusterStepResult.Continue();
    }

    /// <summary>Deletes the certificates of a StatefulSet, unless their Secret has other owners.</summary>
    public async Task DeleteAsync(ClusterRun run, string statefulSet, CancellationToken cancellationToken)
    {
        var name = CertificateSecrets.LeafSecretName(statefulSet);
        var key = new ObjectKey(ResourceType.Secrets, run.Desired.Key.Namespace, name);
        if (
            run.Live is { } live
            && await kubernetes.GetAsync(key, cancellationToken) is { } secret
            && OwnerReference.AllOf(secret).Count() == 1
            && secret.IsOwnedBy(live.Uid)
            && await kubernetes.DeleteAsync(key, secret.Uid, cancellationToken)
        )
            run.RecordOnce($"delete {key}");
    }
}
