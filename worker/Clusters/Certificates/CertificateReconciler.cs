using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Issues and renews the certificates of a cluster. It writes one Secret at a time and plans each write from the live
/// Secrets. Several workers may reconcile the same cluster, because a worker whose write conflicts reads the Secrets
/// again. Thread-safe.
/// </summary>
internal sealed class CertificateReconciler(
    IKubernetesApi kubernetes,
    IEventPublisher publisher,
    WriteRecorder recorder,
    KubernetesEventRecorder events,
    CertificateTimes times,
    TimeProvider time,
    ILogger<CertificateReconciler> logger,
    NameConflicts? conflicts = null
)
{
    /// <summary>
    /// The maximum number of steps per call. A new cluster takes six. Reaching the limit means that the plan does not
    /// converge, and the next call continues.
    /// </summary>
    private const int MaxSteps = 50;

    /// <summary>
    /// How long to wait for the garbage collector, which normally removes the Secrets of a deleted cluster within
    /// seconds.
    /// </summary>
    private static readonly TimeSpan GarbageCollectionTimeout = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Issues the certificates for a spec that may not be stored yet. It writes nothing while a listener's Secret is
    /// missing, because the nodes keep running with the stored spec, which needs its own names and keystores.
    /// </summary>
    /// <returns>What the user must provide first; null if nothing is missing.</returns>
    public async Task<string?> PrepareChangeAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (await ReadLiveAsync(cluster, observed, cancellationToken) is not var (live, annotatedCluster))
            return null;
        var desired = ClusterCertificates.Desired(annotatedCluster, observed, times)!;
        if (desired.Nodes.Any(nodes => !nodes.Listeners.IsEmpty))
        {
            var secrets = await ReadSecretsAsync(desired, live.Uid, cancellationToken);
            var state = CertificateState.Of(desired, secrets, served: [], time.GetUtcNow());
            if (CertificatePlan.Next(desired, state, time.GetUtcNow()).WaitingFor is { } missing)
                return missing;
        }

        var result = await RunStepsAsync(live, annotatedCluster, observed, served: [], cancellationToken);
        return result.Plan.WaitingFor;
    }

    /// <param name="generation">The generation of a cached spec, which must still be that of the cluster.</param>
    /// <param name="observed">Contains the Services and pods. A requested rotation also needs its record.</param>
    /// <param name="served">
    /// See <see cref="CertificateState.ServedThumbprints"/>. If it is empty, the steps that depend on it are omitted.
    /// </param>
    /// <returns>
    /// The resulting state; null if the cluster does not exist yet, has changed, cannot be parsed or does not use TLS.
    /// </returns>
    public async Task<CertificateReconcileResult?> ReconcileAsync(
        KafkaCluster cluster,
        long? generation,
        ObservedState observed,
        ImmutableDictionary<string, string> served,
        CancellationToken cancellationToken
    )
    {
        if (await ReadLiveAsync(cluster, observed, cancellationToken) is not var (live, annotatedCluster))
            return null;
        if (generation is not null && generation != live.Generation)
            return null;
        return await RunStepsAsync(live, annotatedCluster, observed, served, cancellationToken);
    }

    /// <returns>
    /// The live resource, and the given spec with the live metadata. Null if there are no certificates to reconcile.
    /// </returns>
    private async Task<(KubeObject Live, KafkaCluster Cluster)?> ReadLiveAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        cluster = ClusterLayout.AddTo(cluster, observed);
        if (
            ClusterCertificates.TlsNodes(cluster).IsEmpty
            || await kubernetes.GetAsync(ResourceKinds.ObjectOf(cluster.Key), cancellationToken)
                is not { IsTerminating: false } live
            || ResourceJson.TryRead<KafkaCluster>(live.Json) is not { } liveCluster
        )
            return null;
        // A rotation annotation may exist only on the live resource, and must not be treated as withdrawn.
        return (live, cluster with { Metadata = liveCluster.Metadata });
    }

    private async Task<CertificateReconcileResult> RunStepsAsync(
        KubeObject live,
        KafkaCluster cluster,
        ObservedState observed,
        ImmutableDictionary<string, string> served,
        CancellationToken cancellationToken
    )
    {
        var desired = ClusterCertificates.Desired(cluster, observed, times)! with
        {
            DefersRotations = Suspension.Find(live, observed) is not null,
        };
        var writeBuilder = new CertificateSecretRenderer(cluster, live.Uid, desired);
        var started = ClusterCertificates.StartTimes(cluster, observed);
        var retainer = new SecretRetainer(kubernetes, cluster, live.Uid);
        var secrets = await ReadOwnSecretsAsync(cluster, desired, live.Uid, cancellationToken);
        secrets = await retainer.DisownAsync(secrets, cancellationToken);
        for (var steps = 0; ; steps++)
        {
            var state = CertificateState.Of(desired, secrets, served, time.GetUtcNow()) with { StartTimes = started };
            var rotations = CaRotationOperation.Instance.FindStarted(live, state, observed);
            var plan = CertificatePlan.Next(desired with { Rotations = rotations }, state, time.GetUtcNow());
            if (plan.Step is not { } step || steps == MaxSteps)
                return new CertificateReconcileResult(live, plan, state, desired);
            var write = writeBuilder.Render(step, state, time.GetUtcNow());
            var previous = secrets.GetValueOrDefault(write.Secret.Key);
            write = retainer.KeepDisowned(write, previous);
            if (SecretDrift.Detect(cluster.Key, step, state, write.Secret, previous) is { } drift)
                await PublishDriftAsync(cluster.Key, drift, cancellationToken);
            KubeObject? written = null;
            await recorder.RecordAsync(
                new ServerWrite(cluster.Key, ServerWrite.UpdateCertificates, step.Describe()),
                async () => (written = await TryWriteAsync(write, cancellationToken)) is not null,
                cancellationToken
            );
            // The write changed nothing, so another field manager, such as a backup restore, owns what this step
            // removes. Repeating the step would loop forever.
            if (written is not null && written.ResourceVersion == previous?.ResourceVersion)
                return new CertificateReconcileResult(live, plan, state, desired);
            secrets = written is null
                ? await ReadOwnSecretsAsync(cluster, desired, live.Uid, cancellationToken)
                : secrets.SetItem(written.Key, written);
            if (written is null)
                continue;
            logger.CertificateStepDone(cluster.Key, step.Describe());
            await events.RecordAsync(live, step.GetType().Name, step.Describe(), isWarning: false, cancellationToken);
        }
    }

    /// <returns>The written Secret; null if another worker wrote it first.</returns>
    private async Task<KubeObject?> TryWriteAsync(SecretWrite write, CancellationToken cancellationToken)
    {
        try
        {
            if (!write.IsNew)
                return await kubernetes.ApplyAsync(write.Secret, ObjectWriter.Options, cancellationToken);
            await kubernetes.CreateAsync(write.Secret, cancellationToken);
            return await kubernetes.GetAsync(write.Secret.Key, cancellationToken);
        }
        catch (KubernetesApiException conflict) when (conflict.IsConflict)
        {
            return null;
        }
    }

    /// <summary>
    /// Publishes the drift of a Secret. The Secret is repaired even if publishing fails, because it may belong to the
    /// cluster that hosts the event topic.
    /// </summary>
    private async Task PublishDriftAsync(ResourceKey cluster, PlatformEvent drift, CancellationToken cancellationToken)
    {
        try
        {
            await publisher.PublishAsync([drift], cancellationToken);
        }
        catch (SpoolException failure)
        {
            logger.SecretDriftPublishFailed(failure, cluster);
        }
    }

    /// <summary>Fails before the plan reads a foreign Secret, whose CA the nodes would otherwise trust.</summary>
    private async Task<ImmutableDictionary<ObjectKey, KubeObject>> ReadOwnSecretsAsync(
        KafkaCluster cluster,
        DesiredCertificates desired,
        string uid,
        CancellationToken cancellationToken
    )
    {
        var secrets = await ReadSecretsAsync(desired, uid, cancellationToken);
        var ownership = new SecretOwnership(cluster, uid);
        if (ownership.FindForeign(desired, secrets) is { } foreign)
            throw new OwnershipCheck(kubernetes, conflicts).Reject(foreign, ownership.Expected(foreign.Key));
        return secrets;
    }

    /// <summary>
    /// Reads the Secrets. It first waits for those of a deleted cluster with the same name to be garbage collected.
    /// Otherwise their contents would be adopted by the new cluster and then reported as lost.
    /// </summary>
    private async Task<ImmutableDictionary<ObjectKey, KubeObject>> ReadSecretsAsync(
        DesiredCertificates desired,
        string uid,
        CancellationToken cancellationToken
    )
    {
        for (var startedAt = time.GetTimestamp(); ; await Task.Delay(PollInterval, time, cancellationToken))
        {
            var found = (
                await Task.WhenAll(
                    CertificateSecrets.ObjectKeys(desired).Select(key => kubernetes.GetAsync(key, cancellationToken))
                )
            )
                .OfType<KubeObject>()
                .ToImmutableDictionary(secret => secret.Key);
            if (
                !found.Values.Any(secret => HasOtherOwner(secret, uid))
                || time.GetElapsedTime(startedAt) > GarbageCollectionTimeout
            )
                return found;
        }
    }

    private static bool HasOtherOwner(KubeObject secret, string uid) =>
        secret.Label(MetadataKeys.Cluster) is not null
        && OwnerReference.AllOf(secret).Any(owner => owner.IsResource)
        && !secret.IsOwnedBy(uid);
}
