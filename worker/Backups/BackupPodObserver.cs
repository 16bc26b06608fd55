using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Backups.Status;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Worker.Backups;

/// <summary>Polls the first pod of a backup or a restore, and finds out why it does not respond. Thread-safe.</summary>
internal sealed class BackupPodObserver(
    BackupPodClient client,
    WorkerImageReader images,
    WorkTracker workTracker,
    IKubernetesApi kubernetes,
    TimeProvider time
)
{
    /// <summary>
    /// The time for which the last report stands in for a failed request, so that Ready does not flap.
    /// </summary>
    private static readonly TimeSpan ReportLifetime = TimeSpan.FromSeconds(20);

    /// <summary>Observes the pods. The request to the pod of a terminating restore cancels that restore.</summary>
    /// <exception cref="KubernetesApiException">The API server did not respond.</exception>
    public async Task<PodObservation> ObserveAsync(
        KubeObject live,
        Resource resource,
        MonitorState state,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (resource is KafkaRestore { NeedsPod: false })
            return new PodObservation { Work = workTracker.Get(resource.Key) };

        var pods = new PodObservation
        {
            WorkerImage = await images.ReadAsync(cancellationToken),
            Work = workTracker.Get(resource.Key),
        };

        // The pod of a deleted resource with the same name may still be running, and its report is not about this one.
        var statefulSet = observed.Find(BackupRenderer.StatefulSetKeyOf(resource.Key));
        var pod = observed.Find(BackupRenderer.PodKeyOf(resource.Key));
        if (
            statefulSet?.IsOwnedBy(live.Uid) != true
            || pod?.IsOwnedBy(statefulSet.Uid) == false
            || resource is KafkaBackup { Spec.Suspend: true }
        )
            return pods;

        var request = new SyncRequest { Cancel = live.IsTerminating };
        if (resource is KafkaRestore restore)
        {
            request = request with
            {
                DeclaredTopics = RestoreTargets.DeclaredFor(restore, observed),
                Pause = Suspension.Find(live, observed)?.Message,
            };
        }
        else if (ResourceKinds.ParentOf(live) is { } cluster && ServerPolicy.ForKindOf(cluster).HasLimitedAccess)
        {
            var topics = new LiveRelatedResources(observed).ActiveTopicsOf(cluster);
            request = request with { ExpectedTopics = [.. topics.Select(topic => topic.TopicName)] };
        }

        string error;
        try
        {
            var report = await client.SyncAsync(live, request, cancellationToken);
            state.LastReport = (report, time.GetTimestamp());
            return pods with { Report = report };
        }
        catch (ServerApiException failure)
        {
            error = failure.Message;
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            error = rejection.Message;
        }

        if (!live.IsTerminating && state.LastReport is { } last && time.GetElapsedTime(last.At) < ReportLifetime)
            return pods with { Report = last.Report };
        return pods with
        {
            Error = error,
            MissingSecret = await FindMissingSecretAsync(resource, observed, cancellationToken),
        };
    }

    /// <summary>
    /// The status of a pod does not say which Secret keeps it from starting, so the Secrets are read.
    /// </summary>
    private async Task<string?> FindMissingSecretAsync(
        Resource resource,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        foreach (var references in BackupRenderer.SecretsOf(resource, observed).GroupBy(reference => reference.Name))
        {
            var key = new ObjectKey(ResourceType.Secrets, resource.Metadata.Namespace, references.Key);
            if (await kubernetes.GetAsync(key, cancellationToken) is not { } secret)
                return $"Secret {key.Name} does not exist in namespace {key.Namespace}; create it";
            if (references.FirstOrDefault(reference => secret.At("data", reference.Key) is null) is { } missing)
                return $"Secret {key.Name} has no key {missing.Key}; add the key, or correct the reference";
        }

        return null;
    }
}
