using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>Relates a write that a server recorded to the resources and the effects that can account for it.</summary>
internal static class WriteMatching
{
    private const string Moves = "move |change replication factor|drain|rebalance|copy ";

    /// <summary>The words for the ACLs that keep a cluster open while its authorizer is added or removed.</summary>
    private static readonly Dictionary<string, string> OpenAcls = new()
    {
        ["add-acls"] = "^allow every client everything|every client may do everything",
        ["remove-acls"] = "^remove the ACLs that allow every|^enforce the ACLs|every client may do everything",
    };

    /// <summary>For each operation, the words with which a plan or an event describes it. NAME is its object.</summary>
    private static readonly Dictionary<string, string> Descriptions = new()
    {
        ["create-topic"] = "create topic NAME",
        ["alter-topic"] = "set on topic NAME",
        ["add-partitions"] = "add partitions to topic NAME",
        ["delete-topic"] = "delete topic NAME",
        ["reassign"] = Moves,
        ["cancel-reassignments"] = Moves,
        ["move-to-log-dirs"] = $"{Moves}|retire volume|empty volume|balance the volumes",
        ["elect-leaders"] = $"{Moves}|restart ",
        ["alter-settings"] = "reconfigure ",
        ["add-voter"] = "add to the quorum",
        ["remove-voter"] = "remove from the quorum",
        ["unregister-broker"] = "remove broker|scale brokers",
        ["raise-features"] = "finalize the upgrade",
        ["refresh-controllers"] = "finalize the upgrade",
        ["set-password"] = "password (for|of) user",
        ["remove-password"] = "revoke the (password|previous credential) of user|remove from user",
        ["add-acls"] = "ACLs of user .*add ",
        ["remove-acls"] = "ACLs of user .*remove |remove from user|revoke the previous credential",
        ["set-quota"] = "set quotas of user|remove from user|revoke the previous credential",
        ["alter-group-config"] = "configure group NAME",
        ["set-group-offsets"] = "offsets of group NAME",
        ["create-connector"] = "create connector NAME",
        ["configure-connector"] = "configure connector NAME",
        ["set-connector-state"] = "set connector NAME|create connector NAME",
        ["restart-connector"] = "restart .* connector NAME",
        ["change-offsets"] = "offsets? of connector NAME",
        ["delete-connector"] = "delete connector NAME",
        ["register-schema"] = "schema of subject NAME",
        ["set-compatibility"] = "set compatibility of (the registry|subject NAME)",
        ["delete-subject"] = "delete subject NAME",
    };

    /// <summary>Returns the first word of the request, such as <c>add-voter</c>.</summary>
    public static string OperationOf(PlatformWrite write) => write.Detail.Split(' ')[0];

    /// <summary>Returns the sort of a write, such as <c>update Service</c> or <c>add-voter</c>.</summary>
    public static string CategoryOf(PlatformWrite write) =>
        ObjectName.Parse(write.Target) is { IsKubernetes: true } name
            ? $"{write.Verb} {name.Sort}"
            : OperationOf(write);

    /// <summary>Returns whether a write is to a Secret with the CAs or the certificates of a cluster.</summary>
    public static bool IsCertificate(PlatformWrite write) =>
        ObjectName.Parse(write.Target) is { Sort: "Secret" } secret
        && secret.Name.Split('-') is [.., "certs" or "ca"] or [.., "ca", "key"];

    /// <summary>Returns whether an object is the canary's topic, which has no records of users.</summary>
    public static bool IsCanaryTopic(string objectName) =>
        ObjectName.Parse(objectName) is { Sort: "topic", Name: "__gitopskafka_canary" };

    /// <summary>Returns whether the one-line description of an effect accounts for a write to a server.</summary>
    public static bool IsDescribedBy(PlatformWrite write, string effect)
    {
        if (ObjectName.Parse(write.Target) is { Sort: "quota" } quota)
            return Regex.IsMatch(effect, $"(set|remove) the quotas of {Regex.Escape(ClientsOf(quota.Name))}(?! with)");

        if (
            ObjectName.Parse(write.Target) is { Sort: "principal", Name: "*" }
            && OpenAcls.TryGetValue(OperationOf(write), out var words)
            && Regex.IsMatch(effect, words)
        )
            return true;

        // The manual counts a replication throttle as a part of the moves.
        var pattern =
            write.Detail.Contains("replication.throttled", StringComparison.Ordinal)
            || write.Detail.Contains("replica.alter.log.dirs.io", StringComparison.Ordinal)
                ? Moves
                : Descriptions.GetValueOrDefault(OperationOf(write));
        var name = Regex.Escape(ObjectName.Parse(write.Target).Name) + @"(?![\w.-])";
        return pattern is not null && Regex.IsMatch(effect, pattern.Replace("NAME", name, StringComparison.Ordinal));
    }

    /// <summary>Puts an entity such as <c>user=anna,client-id=etl</c> into words.</summary>
    private static string ClientsOf(string entity) =>
        string.Join(
            " with ",
            from part in Regex.Split(entity, ",(?=client-id=)")
            let pair = part.Split('=', 2)
            let noun = pair[0] switch
            {
                "client-id" => "client ID",
                "ip" => "IP",
                _ => "user",
            }
            select pair[1] == "<default>" ? $"the default {noun}" : $"{noun} \"{pair[1]}\""
        );

    /// <summary>Returns the resources that declare or own an object, before or after a step.</summary>
    public static HashSet<ResourceKey> OwnersOf(StepRecord step, string target)
    {
        var name = ObjectName.Parse(target);
        if (name.IsKubernetes)
        {
            // The objects of a restore that completes within one step are in neither snapshot.
            var restores = step.Active.Keys.Where(key =>
                key.Kind == "KafkaRestore"
                && key.Namespace == name.Scope
                && (name.Name == $"{key.Name}-restore" || name.Name == $"{key.Name}-restore-kafka")
            );
            return
            [
                .. OwnersInKubernetes(step.Before, target),
                .. OwnersInKubernetes(step.After, target),
                .. restores,
                .. WorkerRecords.WritersOf(step, target),
            ];
        }

        ResourceSet[] sets = [step.Active, step.PreviousActive, ResourceSet.Of(step.Before)];
        // A change of a topic's replication factor throttles the brokers.
        var throttling = step.Active.Keys.Where(key =>
            name.Sort == "broker"
            && key.Kind == "KafkaTopic"
            && step.Active.ServerOf(step.Active.ParentOf(key)) == $"kafka/{name.Scope}"
        );
        return
        [
            .. throttling,
            .. sets.SelectMany(set => set.Declaring(target)),
            .. sets.SelectMany(set => set.Keys.Where(key => set.ServerOf(key) == $"{name.System}/{name.Scope}")),
        ];
    }

    /// <summary>
    /// Returns the work of earlier commits that may affect an object. That of its server counts only if no resource
    /// declares the object, or if the work has a risk.
    /// </summary>
    public static IEnumerable<OutstandingWork> OutstandingFor(StepRecord step, string target)
    {
        ResourceSet[] sets = [step.Active, step.PreviousActive, ResourceSet.Of(step.Before)];
        var declaring = sets.SelectMany(set => set.Declaring(target)).ToList();
        var owners = OwnersOf(step, target);
        return step.Preview!.Plan.Outstanding.Where(work =>
            declaring.Count == 0
                ? owners.Contains(work.Key)
                : declaring.Contains(work.Key)
                    || (owners.Contains(work.Key) && work.Effects.Any(effect => effect.Hazards.Length > 0))
        );
    }

    /// <summary>Returns the resources that own a Kubernetes object, directly or through other objects.</summary>
    public static IEnumerable<ResourceKey> OwnersInKubernetes(PlatformSnapshot snapshot, string target)
    {
        var name = ObjectName.Parse(target);
        if (name.Resource is { } resource)
            return [resource];
        var metadata = snapshot.Get(target).Field("metadata");
        var owners = metadata
            .Items("ownerReferences")
            .Select(owner => $"kubernetes/{owner.TextAt("kind")}/{name.Scope}/{owner.TextAt("name")}")
            .SelectMany(owner => OwnersInKubernetes(snapshot, owner));
        // The Secret of a mirror is owned by the Connect cluster that mounts it.
        if (name.Sort == "Secret" && name.Name.EndsWith("-mirror", StringComparison.Ordinal))
            owners = owners.Append(ResourceKey.Of("KafkaMirror", name.Scope, name.Name[..^"-mirror".Length]));
        // A PVC outlives its cluster, so it has only the label.
        return metadata.TextAt("labels", "gitopskafka.io/cluster") is { } cluster
            ? owners.Append(ResourceKey.Of("KafkaCluster", name.Scope, cluster))
            : owners;
    }
}
