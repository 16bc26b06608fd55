using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;

namespace GitOpsKafka.Core.Kinds.Karapace;

/// <summary>Computes the status of a SchemaRegistry or RestProxy from the observed state. Pure.</summary>
public static class KarapaceStatus
{
    /// <summary>Returns the current status.</summary>
    /// <param name="work">The work that a worker is doing for the resource, or null if there is none.</param>
    /// <returns>Null if the resource cannot be deserialized.</returns>
    public static StatelessPodsStatus? Of(KubeObject live, ObservedState observed, Work? work, DateTimeOffset now) =>
        LiveRelatedResources.Read(live) is { } resource && KarapaceIdentity.Of(resource, live.Uid) is { } identity
            ? Of(live, identity, observed, work, now)
            : null;

    private static HttpServiceStatus Of(
        KubeObject live,
        KarapaceIdentity identity,
        ObservedState observed,
        Work? work,
        DateTimeOffset now
    )
    {
        var statefulSet = observed.Find(identity.StatefulSetKey);
        var ready = statefulSet?.Status.ReadyReplicas ?? 0;
        var previous = (identity.Resource as SchemaRegistry)?.Status?.Conditions
            ?? (identity.Resource as RestProxy)?.Status?.Conditions
            ?? [];
        var idleHealth = HealthWhenIdle(live, identity, observed, statefulSet, ready, previous);
        // The pods may become ready after a change has failed. The reconciler then has nothing to request, so the
        // failure must be cleared here.
        var arePodsReady = idleHealth is Health.Ready or Health.Retrying { IsRetryPending: true };
        var health = MissingParent.HealthOf(live, observed)
            ?? (work is null || (work.IsRetried && arePodsReady) ? idleHealth : work.ToHealth());
        HttpServiceStatus status = identity.Resource is SchemaRegistry registry
            ? new SchemaRegistryStatus
            {
                Subjects = CountSubjects(registry, observed),
                HighestIds = HighestSchemaId.Retain(live, observed),
                AcceptedIdLosses = IdLossAcceptances.Of(
                    live,
                    observed.ViewsOf<GrantedApproval>().GetValueOrDefault(registry.Key)
                ),
            }
            : new RestProxyStatus();
        return status with
        {
            ObservedGeneration = live.Generation,
            Conditions = Conditions.Next(previous, health, live.Generation, now),
            Commit = live.Annotation(MetadataKeys.Commit),
            Replicas = statefulSet?.Status.Replicas ?? 0,
            ReadyReplicas = ready,
            Selector = KarapaceRenderer.SelectorOf(identity.Resource),
            Url = identity.Url,
            LoadBalancerClass = FindDifferingClass(identity, observed),
        };
    }

    /// <summary>The webhook cannot read Services, so RP-133 needs the status to recognize a revert.</summary>
    private static string? FindDifferingClass(KarapaceIdentity identity, ObservedState observed)
    {
        var key = new ObjectKey(ResourceType.Services, identity.Namespace, identity.Name);
        if (
            identity.Spec.Expose is not { Type: HttpExposureType.LoadBalancer } exposure
            || observed.FindIfObserved(key)?.At("spec") is not { } service
            || service.Text("type") != "LoadBalancer"
        )
            return null;
        var current = service.Text("loadBalancerClass");
        return current == exposure.Class ? null : current ?? "";
    }

    /// <summary>
    /// Returns the health while no worker is known to be applying a change. A generation becomes ready only after all
    /// its generated objects were observed in the desired state. Any later difference is drift, which the reconciler
    /// detects.
    /// </summary>
    private static Health HealthWhenIdle(
        KubeObject live,
        KarapaceIdentity identity,
        ObservedState observed,
        KubeObject? statefulSet,
        int ready,
        IReadOnlyList<Condition> previous
    )
    {
        var wereObjectsApplied = previous.Any(condition =>
            condition.Status == "True"
            && condition.ObservedGeneration == live.Generation
            && (condition.Type == "Ready" || condition.Reason == ReconcileProgress.NodesNotReady)
        );
        if (!wereObjectsApplied && CheckGeneratedObjects(identity, observed) is { } pending)
            return
                previous.FirstOrDefault(condition =>
                    condition is { Type: "Stalled", Status: "True" } && condition.ObservedGeneration == live.Generation
                )
                    is { } stalled
                ? new Health.Stalled(stalled.Reason, stalled.MessageWithoutPods())
                : pending;
        var isRolledOut =
            statefulSet is not null
            && statefulSet.IsStatusCurrent
            && statefulSet.Status.UpdatedReplicas == identity.Spec.Replicas;
        if (!isRolledOut || ready != identity.Spec.Replicas)
            return new Health.Progressing(
                ReconcileProgress.NodesNotReady,
                $"{ready} of {identity.Spec.Replicas} pods are ready"
            );
        if (ready > 0 && PendingSettings.Exist(live))
            return new Health.Retrying(
                PendingSettings.Reason,
                "the registry has not applied its compatibility level yet"
            )
            {
                IsRetryPending = true,
            };
        return new Health.Ready("AllPodsReady", $"{ready} pods are ready");
    }

    /// <summary>
    /// Returns the health that explains why the generated objects do not match the spec, or null if they match.
    /// </summary>
    private static Health? CheckGeneratedObjects(KarapaceIdentity identity, ObservedState observed) =>
        KarapaceObjects.FindRelated(identity, observed) is not { } dependencies
            ? new Health.Retrying(
                ReconcileProgress.ClusterNotFound,
                "waiting for dependencies to exist; requires "
                    + $"{string.Join(", ", KarapaceRelatedResources.ReferencedKeys(identity))}"
            )
        : KarapaceGuards.Check(identity, dependencies) is { } blocked
            ? new Health.Stalled(blocked.Code, blocked.Explanation)
        : KarapaceObjects.Of(identity, dependencies, dependencies.ListenerFor(identity)!, observed).AreUpToDate ? null
        : new Health.Progressing(ReconcileProgress.NotMadeYet, "the generated objects do not match the spec yet");

    private static int CountSubjects(SchemaRegistry registry, ObservedState observed) =>
        ResourceKinds
            .AppliedIn(SchemaRegistry.KindName)
            .SelectMany(type => observed.OfType(type).Values)
            .Count(schema =>
                schema.Status.Number("version") is not null
                && ResourceKinds.ParentOf(schema)
                    == ResourceKey.TryOf(SchemaRegistry.KindName, registry.Metadata.Namespace, registry.Metadata.Name)
            );
}
