using System.Net;
using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Worker.Backups;

/// <summary>Reads and generates the tokens of backup pods and restore pods. Thread-safe.</summary>
internal sealed class BackupTokens(IKubernetesApi kubernetes)
{
    /// <summary>Returns the token of a resource, and creates its Secret if that is missing.</summary>
    /// <exception cref="KubernetesApiException">
    /// A request failed, the resource has been deleted, or a Secret of that name belongs to something else.
    /// </exception>
    public async Task<Password> EnsureAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var resource = ResourceKinds.ResourceOf(live.Key);
        var secret = await kubernetes.GetAsync(BackupToken.KeyOf(resource), cancellationToken);
        if (secret is not null && !BackupToken.BelongsTo(secret, resource))
        {
            throw new KubernetesApiException(
                HttpStatusCode.Forbidden,
                "NameTaken",
                $"{secret.Key} already exists and does not belong to {resource}; delete it or rename the resource"
            );
        }

        var token = BackupToken.Read(secret);
        if (token is not null && secret!.IsOwnedBy(live.Uid))
            return token;

        // The caller's cache may be outdated. A Secret whose owner is gone is garbage collected, even if a new resource
        // of the same name uses it.
        if ((await kubernetes.GetAsync(live.Key, cancellationToken))?.Uid != live.Uid)
            throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", $"{resource} has been deleted");

        // The precondition keeps a concurrent caller from replacing a token that a pod has already mounted.
        token ??= Password.Create();
        var typed = ResourceJson.Read(ResourceKinds.Get(resource.Kind), live.Json);
        var desired = Preconditions.Require(BackupToken.Render(typed, token), secret);
        await kubernetes.ApplyAsync(desired, ObjectWriter.Options, cancellationToken);
        return token;
    }
}
