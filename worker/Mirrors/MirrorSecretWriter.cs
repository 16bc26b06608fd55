using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>Writes the <see cref="MirrorSecret"/>. Thread-safe.</summary>
internal sealed class MirrorSecretWriter(IKubernetesApi kubernetes, MirrorConnectionReader connections)
{
    /// <summary>Updates the Secret if an address, a certificate or a credential has changed.</summary>
    /// <returns>The description of the Secret, or the reason why it was not updated.</returns>
    /// <exception cref="KubernetesApiException">A request failed, or the Secret changed concurrently.</exception>
    public async Task<Observed<MirrorConnection>> WriteAsync(KafkaMirror mirror, CancellationToken cancellationToken)
    {
        var name = mirror.Metadata.Name;
        var liveConnect = await kubernetes.GetAsync(ResourceKinds.ObjectOf(mirror.ConnectKey), cancellationToken);
        if (
            liveConnect is not { IsTerminating: false }
            || ResourceJson.TryRead<KafkaConnect>(liveConnect.Json) is not { } connect
        )
            return Failure($"{mirror.ConnectKey} does not exist or is being deleted");
        var secret = await kubernetes.GetAsync(MirrorSecret.KeyOf(mirror.Metadata.Namespace, name), cancellationToken);
        if (secret is not null && !MirrorSecret.IsGenerated(secret))
            return Failure($"Secret {secret.Key.Name} does not belong to this mirror; rename the Secret or the mirror");

        MirrorEndpoints endpoints;
        try
        {
            endpoints = await connections.ReadAsync(mirror, connect, cancellationToken);
        }
        catch (Exception failure) when (failure is ConnectionException or ServerApiException)
        {
            // The Connect workers cannot start without the Secret, and they may run other connectors.
            if (secret is null)
                await kubernetes.ApplyAsync(
                    MirrorSecret.Render(name, liveConnect, [], null),
                    Options,
                    cancellationToken
                );
            return Failure(failure.Message);
        }

        if (MirrorSecret.FindRevision(mirror, secret, endpoints.Settings) is not { } revision)
        {
            // The cached mirror may be outdated, and its teardown may just have cleared the Secret.
            var liveMirror = await kubernetes.GetAsync(ResourceKinds.ObjectOf(mirror.Key), cancellationToken);
            if (liveMirror is not { IsTerminating: false })
                return Failure($"{mirror.Key} is being deleted");
            revision = MirrorSecret.NextRevision(mirror, secret);
            var data = endpoints.Settings.Append(KeyValuePair.Create(MirrorSecret.RevisionKeyOf(revision), "true"));
            var desired = MirrorSecret.Render(name, liveConnect, data, secret?.ResourceVersion);
            await kubernetes.ApplyAsync(desired, Options, cancellationToken);
        }

        return new Observed<MirrorConnection>.Known(MirrorSecret.Describe(mirror, connect, revision, endpoints));
    }

    /// <summary>Removes the credentials. The empty Secret remains while the Connect workers need it to start.</summary>
    public async Task ClearAsync(string mirror, ResourceKey connect, CancellationToken cancellationToken)
    {
        var key = MirrorSecret.KeyOf(connect.Namespace, mirror);
        var secret = await kubernetes.GetAsync(key, cancellationToken);
        if (
            (secret is not null && !MirrorSecret.IsGenerated(secret))
            || await kubernetes.GetAsync(ResourceKinds.ObjectOf(connect), cancellationToken) is not { } owner
        )
            return;
        var workers = await kubernetes.GetAsync(ConnectRenderer.StatefulSetKeyOf(connect), cancellationToken);
        var listed = ResourceJson.TryRead<KafkaConnect>(owner.Json)?.Spec.Secrets;
        if (listed?.Any(entry => entry.Name == key.Name) != false || MirrorSecret.MountedBy(workers).Contains(key))
        {
            var empty = MirrorSecret.Render(mirror, owner, [], secret?.ResourceVersion);
            await kubernetes.ApplyAsync(empty, Options, cancellationToken);
        }
        else if (secret is not null)
            await kubernetes.DeleteAsync(key, secret.Uid, cancellationToken);
    }

    private static ApplyOptions Options => ObjectWriter.Options;

    private static Observed<MirrorConnection>.Unknown Failure(string message) => new(message);
}
