using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>Decides from the settings at the time of a removal whether an object may outlive its declaration.</summary>
internal static class Leftovers
{
    /// <summary>Returns whether the last resource of a topic had the deletion policy Retain.</summary>
    public static bool HadPolicyRetain(string topic, StepRecord step) =>
        FindRemoval(topic, step) is { } removal
        && OwnersBefore(removal, topic)
            .Any(key => removal.Before.Get(ObjectName.Of(key)).TextAt("spec", "deletionPolicy") == "Retain");

    /// <summary>Returns whether a PVC was not under the reclaim policy Delete when its pod was removed.</summary>
    public static bool IsRetainedVolume(string claim, StepRecord step)
    {
        var name = ObjectName.Parse(claim);
        var owner = WriteMatching.OwnersInKubernetes(step.After, claim).FirstOrDefault();
        if (owner is not { Kind: "KafkaCluster" } || name.Name.Split('-') is not [.., var role, var ordinal])
            return false;
        var pod = $"kubernetes/Pod/{name.Scope}/{owner.Name}-{role}-{ordinal}";
        var removal = step.History.FirstOrDefault(earlier => earlier.Before.Get(pod).Exists()) ?? step;
        var remaining = removal.After.Get(ObjectName.Of(owner));
        var cluster = remaining.Exists() ? remaining : removal.Before.Get(ObjectName.Of(owner));
        return cluster.TextAt("spec", role, "storage", "reclaimPolicy") != "Delete";
    }

    /// <summary>
    /// Returns whether a Secret has the CA of a cluster that is declared or has PVCs, or the credential of a user whose
    /// removal waits for such a cluster.
    /// </summary>
    public static bool IsRetainedSecret(string secret, StepRecord step)
    {
        if (secret.Split('-') is [.., "ca"] or [.., "ca", "key"])
            return WriteMatching
                .OwnersInKubernetes(step.After, secret)
                .Any(cluster => step.Active.Contains(cluster) || HasVolumes($"{cluster}"));
        var user = step.After.Get(secret).TextAt("metadata", "annotations", "gitopskafka.io/retained-for");
        return step
            .After.Under("kubernetes/KafkaOperation/")
            .Select(record => record.Value)
            .Any(record =>
                record.TextAt("spec", "type") == "user-removal"
                && record.TextAt("status", "phase") == "Waiting"
                && record.TextAt("spec", "resource") == $"KafkaUser/{ObjectName.Parse(secret).Scope}/{user}"
                && HasVolumes(record.TextAt("spec", "parent"))
            );

        bool HasVolumes(string? cluster) =>
            step
                .After.Under("kubernetes/PersistentVolumeClaim/")
                .SelectMany(claim => WriteMatching.OwnersInKubernetes(step.After, claim.Key))
                .Any(owner => $"{owner}" == cluster);
    }

    /// <summary>
    /// Returns whether a topic, group or connector still exists although a commit removed its ready resource from an
    /// external server that allowed it. A principal keeps a foreign password, and a subject stays by default.
    /// </summary>
    public static bool WasDueForDeletion(string name, StepRecord step) =>
        ObjectName.Parse(name).Sort is "topic" or "group" or "connector"
        && step.After.Get(name).Exists()
        && !HadPolicyRetain(name, step)
        && FindRemoval(name, step) is { Commit: not null } removal
        && OwnersBefore(removal, name).All(key => WasDeletable(key, removal));

    private static bool WasDeletable(ResourceKey key, StepRecord removal)
    {
        var live = ResourceSet.Of(removal.Before);
        var server = live.ParentOf(key);
        return live[key].HasCondition("Ready")
            && new[] { live[server], removal.Active[server] }.All(version =>
                version.TextAt("spec", "allowDeletion") == "true"
                && version.TextAt("spec", "mode") != "Observe"
                && !version.Field("spec", "ownership").Exists()
            );
    }

    /// <summary>Returns the newest record at whose start a live resource declared the object.</summary>
    private static StepRecord? FindRemoval(string name, StepRecord step) =>
        step.History.FirstOrDefault(earlier => OwnersBefore(earlier, name).Any());

    private static IEnumerable<ResourceKey> OwnersBefore(StepRecord step, string name) =>
        ResourceSet.Of(step.Before).Declaring(name);
}
