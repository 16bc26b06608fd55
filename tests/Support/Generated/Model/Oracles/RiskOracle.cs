using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks that the plan named the risk of everything that was lost, and that nothing is ever deleted that Git declares
/// both before and after a step.
/// </summary>
internal static partial class RiskOracle
{
    public static IEnumerable<Failure> Check(StepRecord step) =>
        [.. CheckRisks(step), .. CheckVolumes(step), .. CheckDeclaredObjects(step)];

    private static IEnumerable<Failure> CheckRisks(StepRecord step)
    {
        if (step.Preview is not { } preview || step.IsRejected)
            yield break;
        foreach (var name in step.Before.Objects.Keys)
        {
            foreach (var loss in Losses.Of(step, name))
            {
                if (!IsNamed(step, preview, name, loss.Risk))
                    yield return new Failure(
                        $"risk: {loss.What} without the risk {loss.Risk}",
                        $"{name} {loss.Detail}; the plan said {preview.Risk}"
                    );
            }
        }
    }

    /// <summary>
    /// Returns whether the plan names a risk for the resource of an object, or for one that it refers to.
    /// <c>--fail-on</c> matches a class, so a more severe one counts only for the deletion of a whole resource.
    /// </summary>
    private static bool IsNamed(StepRecord step, PlanPreview preview, string name, RiskClass risk)
    {
        var owners = WriteMatching.OwnersOf(step, name);
        // The plan of an earlier commit named the risks of the work that it left outstanding.
        if (WriteMatching.OutstandingFor(step, name).Any())
            return true;
        var causes = owners.Concat(owners.SelectMany(step.Active.ReferencesOf)).ToHashSet();
        // A released object is lost only with its server, so the deletion of that server must name the risk.
        var parents = owners.Select(ResourceSet.Of(step.Before).ParentOf).OfType<ResourceKey>();
        causes.UnionWith(parents.Where(parent => !step.After.Get(ObjectName.Of(parent)).Exists()));
        if (preview.Unchecked.Any(line => owners.Any(owner => DeclaresUnchecked(line, owner))))
            return true;
        // A group belongs to no resource, and a mirrored topic follows its source.
        var hasAnyCause = ObjectName.Parse(name).Sort == "group" || step.Before.Get(name).Field("isMirrored").Exists();
        return preview.Risk != "safe"
            && PlannedWork
                .Possible(preview)
                .Where(change => hasAnyCause || causes.Contains(change.Key))
                .Any(change =>
                    change.Hazards.Any(hazard =>
                        hazard.Risk == risk || (hazard.Risk > risk && change.Operation == ChangeOperation.Delete)
                    )
                );
    }

    /// <summary>
    /// Returns whether a notice says that the plan could not query the server about a resource. A notice that lists
    /// resources also names their server, but it says nothing about the other objects of that server.
    /// </summary>
    private static bool DeclaresUnchecked(string notice, ResourceKey key) =>
        ListedResources().Match(notice) is { Success: true } listed
            ? listed.Groups["kind"].Value == key.Kind && listed.Groups["names"].Value.Split(',', ' ').Contains(key.Name)
            : StepRecord.Mentions(notice, key);

    [GeneratedRegex(@" of a (new )?(?<kind>\w+) \((?<names>[^)]+)\)")]
    private static partial Regex ListedResources();

    /// <summary>Checks that volumes follow the reclaim policy of their cluster.</summary>
    private static IEnumerable<Failure> CheckVolumes(StepRecord step)
    {
        foreach (var (name, _) in step.Commit is null ? [] : step.Before.Under("kubernetes/PersistentVolumeClaim/"))
        {
            var owner = WriteMatching.OwnersOf(step, name).FirstOrDefault(key => key.Kind == "KafkaCluster");
            if (owner is null || !step.Before.Get(ObjectName.Of(owner)).Exists())
                continue;
            var remaining = step.After.Get(ObjectName.Of(owner));
            var cluster = remaining.Exists() ? remaining : step.Before.Get(ObjectName.Of(owner));
            var role = ObjectName.Parse(name).Name.Split('-')[^2];
            var deletes = cluster.TextAt("spec", role, "storage", "reclaimPolicy") == "Delete";
            if (!deletes && !step.After.Get(name).Exists())
                yield return new Failure("risk: a retained volume was deleted", name);
            if (deletes && !remaining.Exists() && step.After.Get(name).Exists())
                yield return new Failure("risk: a volume outlived its cluster despite the policy Delete", name);
        }
    }

    private static IEnumerable<Failure> CheckDeclaredObjects(StepRecord step)
    {
        foreach (var name in step.Active.Keys.SelectMany(step.Active.ObjectsOf).Distinct())
        {
            var owners = step.Active.Declaring(name).ToList();
            var earlierOwners = step.PreviousActive.Declaring(name).ToList();
            var (before, after) = (step.Before.Get(name), step.After.Get(name));
            if (
                earlierOwners.Count == 0
                || !before.Exists()
                || owners.Exists(owner => WasDestroyedByIncident(step, owner))
            )
                continue;
            var sort = ObjectName.Parse(name).Sort;
            var writes = step.Writes.Where(write => write.Target == name && write.HadEffect).ToList();

            // A group exists only through its offsets and its configuration, and Losses checks the offsets.
            if (sort == "group")
                continue;
            if (sort != "principal")
            {
                if (
                    writes.Exists(write => write.Verb == "delete")
                    || !after.Exists()
                    || after.TextAt("id") != before.TextAt("id")
                )
                    yield return new Failure($"risk: a declared {sort} was deleted", name);
                continue;
            }

            // A removal whose result is not in the snapshot was undone, so the principal lacked access in between.
            var keepsAcls = !Losses.AclsOf(before).Except(Losses.AclsOf(after)).Any();
            var keepsPassword = after.Items("mechanisms").Count > 0;
            var undone = writes.Find(write =>
                WriteMatching.OperationOf(write) is var operation
                && ((operation == "remove-acls" && keepsAcls) || (operation == "remove-password" && keepsPassword))
            );
            if (undone is not null)
                yield return new Failure("risk: a declared principal briefly lost access", $"{undone}");
            var declaredAcls = step.Active[owners[0]].Items("spec", "acls");
            if (
                declaredAcls.Count > 0
                && Losses.AclsOf(before).Count > 0
                && Losses.AclsOf(after).Count == 0
                && owners.Count == 1
            )
                yield return new Failure("risk: a declared principal lost all its ACLs", name);
        }
    }

    /// <summary>
    /// Returns whether an administrator deleted the resource itself, or the server that it belongs to.
    /// </summary>
    private static bool WasDestroyedByIncident(StepRecord step, ResourceKey owner) =>
        step
            .Active.ReferencesOf(owner)
            .Where(key => !key.Kind.StartsWith("External", StringComparison.Ordinal))
            .Append(owner)
            .Any(step.WasDeletedByAdministrator);
}
