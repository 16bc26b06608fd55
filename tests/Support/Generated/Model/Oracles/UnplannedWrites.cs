using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>The writes that a plan does not list one by one, each with the reason.</summary>
internal static class UnplannedWrites
{
    /// <summary>Returns why the plan of a step need not list a write, or null if it must.</summary>
    /// <param name="owners">The resources that declare or own the written object.</param>
    public static string? Explain(StepRecord step, PlatformWrite write, HashSet<ResourceKey> owners)
    {
        var name = ObjectName.Parse(write.Target);
        var changes = PlannedWork.Possible(step.Preview!).Where(change => owners.Contains(change.Key)).ToList();
        if (BackgroundWrites.Explain(step, write) is { } reason)
            return reason;
        if (AutomaticRebalances.Contain(step, write, owners))
            return "An automatic rebalance is a change of its own, which follows from the load.";
        if (
            WriteMatching.OperationOf(write) is "configure-connector" or "create-connector"
            && owners.Any(owner => HasNewMirrorSecret(step, owner))
        )
            return "A plan reads no Secrets, and the connectors of a mirror refer to the revision of its Secret.";
        if (
            WriteMatching.OperationOf(write) == "set-password"
            && changes.Exists(change => ReplacesPassword(step, change))
        )
            return "A plan names a new password only as a risk, and does not read a referenced password.";
        if (
            (name.Name, WriteMatching.OperationOf(write)) is ("*", "remove-acls")
            && changes.Exists(change => change.Hazards.Any(hazard => $"{hazard}".Contains("enforcement of the ACLs")))
        )
            return "The enforcement is a change of its own, which the plan of its approval names as a risk.";
        if (WorkerRecords.IsBudgetLock(write.Target) && changes.Exists(change => change.Key.Kind == "KafkaTopic"))
            return "A worker holds the lock of the storage budgets while it applies a topic.";
        if (write.Verb != "delete" && WriteMatching.OutstandingFor(step, write.Target).Any())
            return "The plan shows that an earlier change is outstanding.";
        if (write.Verb != "delete" && changes.Exists(change => change.Blocked?.Code == "NotGranted"))
            return "A topic that waits for the partitions of a deleted topic is planned after that deletion.";
        if (!name.IsKubernetes && write.Verb != "delete" && changes.Exists(change => IsNotChecked(step, change)))
            return "The plan says that it could not query the server about this resource.";
        if (!name.IsKubernetes)
            return write.Verb != "delete" && changes.Count > 0 && IsServerUnknown(step, name)
                ? "The plan cannot query a server whose resource is not applied yet, or that is unavailable."
                : null;
        if (write.Verb == "update" && name.Resource is { } moved && IsOnlyMoved(step, moved))
            return "The resource of a manifest that moves only records its new file.";
        if (
            name.Resource is { } key
            && PlannedWork.IsDenied(step.Preview!, key)
            && IsRefusedByServer(step, write.Target)
        )
            return "The resource is applied, and its server then rejects the change as the plan predicted.";
        if (
            write.Verb == "update"
            && step.Preview!.Plan.ResolvedBlocks.Any(block => block.Key == name.Resource)
            && write.Detail.EndsWith("/delete-at", StringComparison.Ordinal)
        )
            return "A manifest that is restored during its deletion delay only cancels the deadline.";
        if (name.Resource is not null)
            return
                write.Verb == "update"
                && step.Preview!.Plan.Changes.Any(change =>
                    change.Key == name.Resource && change.Operation == ChangeOperation.Delete
                )
                ? "A deletion marks its resource and removes the finalizer."
                : null;
        if (
            write.Verb == "update"
            && owners.Any(owner => owner.Kind == "KafkaBackup")
            && step.Preview!.Plan.Changes.Any(change => change.Key.Kind == "SchemaRegistry")
        )
            return "A backup finds the registries of its cluster without a reference.";
        if (
            write.Verb == "update"
            && owners.Any(owner => owner.Kind is "KafkaBackup" or "KafkaRestore")
            && PlannedWork
                .Allowed(step.Preview!)
                .SelectMany(change => change.Effects)
                .Any(effect => effect.Describe().Contains("backups, restores and the canary follow"))
        )
            return "The plan of the cluster says that its backups and restores follow the ports.";
        if (name.Sort is "Pod" or "PersistentVolumeClaim" && IsWorkOfStatefulSet(step, write, changes))
            return "The worker creates and deletes the pods after a retired broker, as a StatefulSet would.";
        if (
            (name.Sort, write.Verb) == ("PersistentVolumeClaim", "create")
            && changes
                .SelectMany(change => change.Effects)
                .OfType<Effect.ReplaceObject>()
                .Any(replace => name.Name.Contains($"-{replace.Desired.Key.Name}-", StringComparison.Ordinal))
        )
            return "The worker creates the new PVCs of a replaced StatefulSet while its controller is stuck.";
        if (changes.Exists(change => change.Operation == ChangeOperation.Delete))
            return "The generated objects are deleted with their resource.";
        if (write.Verb == "delete" && owners.Any(owner => HasCompleted(step, owner)))
            return "The generated objects of a restore are deleted when it completes.";
        if (write.Verb != "delete" && changes.Exists(change => RefersToNewResource(step, change.Key)))
            return "The generated objects cannot be rendered before the resources that they depend on exist.";
        if (
            write.Verb != "delete"
            && WriteMatching.IsCertificate(write)
            && (step.IsImpaired || changes.Exists(change => change.Key.Kind == "KafkaCluster"))
        )
            return "A plan reads no Secrets, so it names only the change of the cluster that needs the certificates.";
        if (
            (name.Sort, write.Verb) is ("Secret", "delete")
            && name.Name.Split('-') is [.., "certs" or "mirror"]
            && changes.Exists(change => change.Key.Kind is "KafkaCluster" or "KafkaConnect")
        )
            return "A plan reads no Secrets, so it names only the change of the pods that mounted this one.";
        if (
            name.Sort == "Secret"
            && changes.Exists(change =>
                change.Key.Kind == "KafkaMirror"
                || (change.Key.Kind is "KafkaUser" or "KafkaBackup" or "KafkaRestore" && write.Verb != "delete")
            )
        )
            return "A plan reads no Secrets, so it names only the change of their owner.";
        return null;
    }

    /// <summary>A restart does not count, because the pod exists both before and after it.</summary>
    private static bool IsWorkOfStatefulSet(StepRecord step, PlatformWrite write, List<Change> changes) =>
        changes.Exists(change =>
            new[] { step.Active, step.PreviousActive }.Any(set =>
                set[change.Key].Items("spec", "retiredBrokers").Count > 0
            )
        )
        && (
            write.Verb == "create"
                ? !step.Before.Get(write.Target).Exists()
                : ObjectName.Parse(write.Target).Sort == "Pod" && !step.After.Get(write.Target).Exists()
        );

    private static bool ReplacesPassword(StepRecord step, Change change) =>
        change.Key.Kind == "KafkaUser"
        && (
            change.Hazards.Any(hazard => hazard.Risk == RiskClass.AccessLoss)
            || step.Active[change.Key].Field("spec", "authentication", "password").Exists()
        );

    private static bool IsNotChecked(StepRecord step, Change change) =>
        step.Preview!.Unchecked.Any(line =>
            line.Contains(change.Key.Kind, StringComparison.Ordinal)
            && line.Split(' ', '(', ')', ',', '/', ':').Contains(change.Key.Name)
        );

    private static bool IsOnlyMoved(StepRecord step, ResourceKey key)
    {
        var (before, after) = (step.Before.Get(ObjectName.Of(key)), step.After.Get(ObjectName.Of(key)));
        return Differs("file") && !Differs("desired-hash") && before.Text("spec") == after.Text("spec");

        bool Differs(string annotation) =>
            before.Text("metadata", "annotations", $"gitopskafka.io/{annotation}")
            != after.Text("metadata", "annotations", $"gitopskafka.io/{annotation}");
    }

    private static bool HasCompleted(StepRecord step, ResourceKey key) =>
        key.Kind == "KafkaRestore" && step.After.Get(ObjectName.Of(key)).Text("status", "phase") == "Completed";

    private static bool RefersToNewResource(StepRecord step, ResourceKey key) =>
        step.Active.ReferencesOf(key).Any(other => !step.Before.Get(ObjectName.Of(other)).Exists());

    private static bool IsRefusedByServer(StepRecord step, string resource) =>
        RestOracle.LacksReferencedSchema(step.After.Get(resource))
        || step.After.Get(resource)
            .Items("status", "conditions")
            .Exists(condition => condition.Text("reason") is "RefusedByRegistry" or "RefusedByKafka" or "InvalidReset");

    /// <summary>Returns whether no ready resource connected the plan to a server.</summary>
    private static bool IsServerUnknown(StepRecord step, ObjectName name)
    {
        var live = ResourceSet.Of(step.Before);
        return !step
            .Active.Keys.Where(key => step.Active.ServerOf(key) == $"{name.System}/{name.Scope}")
            .All(key => live.ServerOf(key) == step.Active.ServerOf(key) && live[key].HasCondition("Ready"));
    }

    private static bool HasNewMirrorSecret(StepRecord step, ResourceKey key) =>
        key.Kind == "KafkaMirror"
        && step.Writes.Any(write =>
            write.HadEffect && write.Target == $"kubernetes/Secret/{key.Namespace}/{key.Name}-mirror"
        );
}
