using System.Text.RegularExpressions;
using System.Text.Unicode;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Tests.Support.Generated.Model.Comparison;

/// <summary>
/// Masks the values that differ between any two installations of the same manifests: times, generated IDs, commits and
/// generated credentials. Annotations and conditions are kept, because they record the progress of a change. Immutable.
/// </summary>
internal sealed partial class VolatileValues
{
    private const string Mask = "<volatile>";

    private readonly PlatformSnapshot _snapshot;

    /// <summary>The cluster IDs and passwords of this installation, which also appear inside other texts.</summary>
    private readonly List<string> _generated;

    public VolatileValues(PlatformSnapshot snapshot)
    {
        _snapshot = snapshot;
        var clusterIds = snapshot
            .Under("kubernetes/KafkaCluster/")
            .Concat(snapshot.Under("kubernetes/ExternalKafkaCluster/"))
            .Select(cluster => cluster.Value.TextAt("status", "clusterId"));
        var secrets = snapshot
            .Under("kubernetes/Secret/")
            .ToLookup(
                secret => secret.Value.Field("metadata", "ownerReferences").Exists(),
                secret => secret.Value.Entries("data")
            );
        var provided = secrets[false].SelectMany(data => data.Values).ToHashSet();
        var passwords = secrets[true]
            .SelectMany(data => data)
            .Where(entry =>
                (entry.Key == "token" || entry.Key.EndsWith("password", StringComparison.Ordinal))
                && !provided.Contains(entry.Value)
            )
            .Select(entry => Decode(entry.Value!));
        _generated = [.. clusterIds.Concat(passwords).OfType<string>().Where(value => value.Length > 0).Distinct()];
    }

    /// <summary>Returns the values of an object without those that every write or the passing of time changes.</summary>
    public static Dictionary<string, string> WithoutBookkeeping(string name, JsonElement json)
    {
        var leaves = JsonLeaves.Of(json);
        var generation = leaves.GetValueOrDefault("metadata.generation");
        // An empty map can have a meaning in Kubernetes, as in an empty selector.
        var isKubernetes = ObjectName.Parse(name).IsKubernetes;
        var isSecret = name.StartsWith("kubernetes/Secret/", StringComparison.Ordinal);
        foreach (var (path, value) in leaves.ToList())
        {
            if (BookkeepingPath().IsMatch(path) || (value is "{}" or "[]" && !isKubernetes))
                leaves.Remove(path);
            else if (path.EndsWith(".observedGeneration", StringComparison.Ordinal))
                leaves[path] = value == generation ? "<current>" : "<outdated>";
            else if (isSecret && path.StartsWith("data.", StringComparison.Ordinal))
                leaves[path] = Decode(value);
            else
                leaves[path] = Time().Replace(value, "<time>");
        }

        return leaves;
    }

    /// <summary>Returns the values of an object with all masks.</summary>
    public Dictionary<string, string> Masked(string name)
    {
        var json = _snapshot.Get(name);
        var leaves = WithoutBookkeeping(name, json);
        var sort = ObjectName.Parse(name).Sort;
        foreach (var (path, value) in leaves.ToList())
        {
            var field = $"{sort} {path}";
            if (HistoryField().IsMatch(field))
                leaves.Remove(path);
            else if (field.StartsWith("ConfigMap data.formed-", StringComparison.Ordinal) && leaves.Remove(path))
                leaves[MaskText(path)] = value;
            else if (path == "data.status" && name.EndsWith("/gitopskafka-repository", StringComparison.Ordinal))
                leaves[path] = MaskText(WithoutRequest(value));
            else if (field == "Pod metadata.labels.controller-revision-hash")
                leaves[path] = IsNewestRevision(value, json) ? "<current>" : "<outdated>";
            else if (path == "status.lastApplied.repository" && value.Length > 0)
                leaves[path] = Mask;
            else if (HashesToken(json) && path.EndsWith("/config-hash", StringComparison.Ordinal))
                leaves[path] = Mask;
            else
                leaves[path] = AssignedField().IsMatch(field) ? Mask : MaskText(value);
        }

        return leaves;
    }

    /// <summary>Only some installations have been requested to reconcile.</summary>
    private static string WithoutRequest(string sourceStatus)
    {
        var status = JsonNode.Parse(sourceStatus)!.AsObject();
        status.Remove("lastHandledRequest");
        return status.ToJsonString();
    }

    /// <summary>The configuration of the pods of a backup or a restore includes a generated token.</summary>
    private static bool HashesToken(JsonElement json) =>
        json.TextAt("metadata", "labels", "gitopskafka.io/cluster")?.Split('.') is ["backup" or "restore", _, ..];

    /// <summary>
    /// The worker uses a hash of the template if it creates a pod before Kubernetes names the revision.
    /// </summary>
    private bool IsNewestRevision(string revision, JsonElement pod)
    {
        var name = pod.TextAt("metadata", "name")!;
        var statefulSet = _snapshot.Get(
            $"kubernetes/StatefulSet/{pod.TextAt("metadata", "namespace")}/{name[..name.LastIndexOf('-')]}"
        );
        return revision == statefulSet.TextAt("status", "updateRevision")
            || (
                statefulSet.Exists()
                && StatefulSetPods.IsSubstituteRevision(revision, KubeObject.Of(ResourceType.StatefulSets, statefulSet))
            );
    }

    private string MaskText(string text)
    {
        foreach (var value in _generated)
            text = text.Replace(value, Mask, StringComparison.Ordinal);
        return GeneratedText().Replace(text, Mask);
    }

    /// <summary>Returns the content of a Secret's key, with a prefix that the masks recognize if it is binary.</summary>
    private static string Decode(string base64)
    {
        var bytes = Convert.FromBase64String(base64);
        return Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : $"binary:{base64}";
    }

    [GeneratedRegex(
        @"^(metadata\.(resourceVersion|generation|selfLink|annotations|labels|finalizers)|status\.accepted)$"
    )]
    private static partial Regex BookkeepingPath();

    /// <summary>Matches what depends on the number of commits and restarts, and may also be absent.</summary>
    [GeneratedRegex(
        """
            ^(\w+\ metadata\.annotations\.gitopskafka\.io/(commit|sequence)
            |\w+\ status\.lastApplied\.(changeId|changedIn|fileCommit)
            |ConfigMap\ metadata\.annotations\.gitopskafka\.io/reconcile-requested-at
            |KafkaBackup\ status\.lastRecoverablePoint\.(checkpoint|commit|hash)
            |Secret\ data\.revision-\w+
            |StatefulSet\ status\.(currentRevision|currentReplicas|collisionCount)
            |(KafkaCluster|ExternalKafkaCluster)\ status\.sla\..*
            )$
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex HistoryField();

    /// <summary>Matches the values that a server assigns, or that identify a commit.</summary>
    [GeneratedRegex(
        """
            ^(\w+\ (metadata\.uid|metadata\.ownerReferences\[.*\]\.uid|status\.(commit|appliedCommit|head))
            |StatefulSet\ status\.updateRevision
            |Service\ spec\.clusterIPs?(\[\d+\])?
            |Pod\ (spec\.nodeName|status\.(podIP|hostIP).*)
            |PersistentVolumeClaim\ spec\.volumeName
            |KafkaMirror\ status\.connection\.revision
            |KafkaTopic\ status\.topicId
            |(topic|cluster)\ id
            )$
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex AssignedField();

    [GeneratedRegex(@"\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|\+00:00| UTC)?")]
    private static partial Regex Time();

    /// <summary>Matches certificates, keys, key stores, UIDs, and commits in messages.</summary>
    [GeneratedRegex(
        """
            (?<=-----BEGIN\ [A-Z\ ]+-----)[A-Za-z0-9+/=\s\\]+(?=-----END)
            |^binary:.*
            |(?<=\brevision-)[0-9a-f]{8,}\b
            |\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b
            |(?<=[Cc]ommit\ |"(head|appliedCommit|commit)":")[0-9a-f]{7,40}\b
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex GeneratedText();
}
