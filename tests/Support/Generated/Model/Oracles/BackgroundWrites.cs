using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>The writes that the worker's loops make outside any change, each with the reason.</summary>
internal static class BackgroundWrites
{
    /// <summary>Returns why a write belongs to no change, or null if it must belong to one.</summary>
    public static string? Explain(StepRecord step, PlatformWrite write)
    {
        var name = ObjectName.Parse(write.Target);
        return (name.Sort, write.Verb) switch
        {
            ("Pod", "update") when IsOwnedBy("KafkaCluster") =>
                "Annotations give a scheduled pod its rack, its addresses and its restart requests.",
            ("Pod" or "PersistentVolumeClaim", "create") when IsOwnedBy("KafkaCluster") && FollowsRetiredBroker() =>
                "The worker recreates a detached pod and its PVCs, as a StatefulSet would.",
            ("PersistentVolumeClaim", "update") when IsNewBackupClaim() =>
                "The PVC that a user provides for a backup gets the label that protects its namespace.",
            ("PersistentVolumeClaim", "update") when HasMark(step.Before) && !HasMark(step.After) =>
                "The PVC of a cluster that has returned loses the mark of its deletion.",
            ("Secret", "update")
                when (IsOwnedBy("KafkaUser") || IsOwnedBy("KafkaMirror")) && KeepsPassword() && FollowsChange() =>
                "The Secret of a user or a mirror follows the listeners and the CAs of its cluster.",
            _ when write.Detail == "release" && name.Resource is { } key && step.WasDeletedByAdministrator(key) =>
                "Removing a finalizer only completes the deletion that an administrator requested.",
            ("PodDisruptionBudget", "update") when IsOwnedBy("KafkaCluster") =>
                "The eviction guard follows the health of the partitions.",
            ("topic", _) when IsCanaryTopic(write.Target) => "The canary manages its own topic.",
            _ => null,
        };

        bool IsOwnedBy(string kind) => WriteMatching.OwnersOf(step, write.Target).Any(owner => owner.Kind == kind);

        bool HasMark(PlatformSnapshot snapshot) =>
            snapshot.Get(write.Target).Text("metadata", "annotations", "gitopskafka.io/retained-config") is not null;

        bool IsNewBackupClaim() =>
            step.Before.Get(write.Target).Text("metadata", "labels", "gitopskafka.io/cluster") is null
            && step.After.Under($"kubernetes/KafkaBackup/{name.Scope}/")
                .Any(backup => backup.Value.Text("spec", "storage", "volume", "claimName") == name.Name);

        bool FollowsRetiredBroker() =>
            step.Before.Get(write.Target).Exists()
            && WriteMatching
                .OwnersOf(step, write.Target)
                .SelectMany(owner => step.Before.Get(ObjectName.Of(owner)).Items("spec", "retiredBrokers"))
                .Any();

        // Only the plan of a commit that is applied shows which resources change.
        bool FollowsChange() =>
            step is not { IsRejected: false, IsImpaired: false, Preview: { } preview }
            || WriteMatching
                .OwnersOf(step, write.Target)
                .SelectMany(owner =>
                    step.Active.ReferencesOf(owner).Concat(step.PreviousActive.ReferencesOf(owner)).Append(owner)
                )
                .Any(key =>
                    PlannedWork.Possible(preview).Any(change => change.Key == key)
                    || preview.Plan.Outstanding.Any(work => work.Key == key)
                );

        bool KeepsPassword() =>
            step.Before.Get(write.Target).Text("data", "password") is not { } old
            || old == step.After.Get(write.Target).Text("data", "password");
    }

    public static bool IsCanaryTopic(string objectName) =>
        ObjectName.Parse(objectName) is { Sort: "topic", Name: "__gitopskafka_canary" };
}
