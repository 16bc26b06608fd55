using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Worker.Connect;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>Deletes the Secrets of removed mirrors when the Connect workers no longer need them. Thread-safe.</summary>
internal sealed class MirrorSecretCleaner(IKubernetesApi kubernetes) : IMountCleaner
{
    public async Task CleanAsync(
        ChangeRun run,
        KubeObject? live,
        KubeObject desired,
        CancellationToken cancellationToken
    )
    {
        foreach (var key in MirrorSecret.MountedBy(live).Except(MirrorSecret.MountedBy(desired)))
        {
            if (
                await kubernetes.GetAsync(key, cancellationToken) is { } secret
                && MirrorSecret.IsGenerated(secret)
                && OwnerReference.AllOf(secret).Any(owner => owner.Name == run.Desired.Key.Name)
                && await kubernetes.GetAsync(MirrorSecret.MirrorOf(key), cancellationToken)
                    is not { IsTerminating: false }
                && await kubernetes.DeleteAsync(key, secret.Uid, cancellationToken)
            )
                run.RecordOnce($"delete {key}");
        }
    }
}
