using System.Text.Json;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Clusters.Planning;

/// <summary>Decides for a worker whether a change of a cluster would delete records. Pure. See decision 0091.</summary>
public static class ClusterLosses
{
    /// <summary>The result that lets a new cluster start on volumes that may have records.</summary>
    public const string ReuseVolumes = "reuse-volumes";

    /// <summary>The annotation on the retained PVCs of a deleted cluster with the result of <see cref="MarkOf"/>.</summary>
    public const string RetainedConfig = MetadataKeys.Prefix + "retained-config";

    /// <returns>Null if the change deletes no records.</returns>
    public static NeededApproval? Find(Change change, ObservedState observed)
    {
        var rated = ManifestRisks.Rate(change, predecessor: null, new RiskContext(observed, Revision: null));
        return NeededApproval.ForUpdate(rated.Hazards, change.Desired!);
    }

    /// <summary>Returns whether a loss is harmless if it <see cref="Affects"/> only empty topics.</summary>
    public static bool DependsOnTopics(string result) =>
        SettingsIn(result)
            .All(setting => setting.Key == ThrowawayClusters.Field || CleanupChange.IsInherited(setting.Key));

    /// <summary>Returns whether a topic inherits a new default that can delete its records.</summary>
    public static bool Affects(string result, TopicView topic)
    {
        var after = new Dictionary<string, string>(topic.Config, StringComparer.Ordinal);
        foreach (var (key, value) in SettingsIn(result))
            after.TryAdd(key, value);
        return after.ContainsKey(ThrowawayClusters.Field)
            || new CleanupChange(new SettingComparison(topic.Config, after), areDefaults: false)
                .FindHarmfulKeys()
                .Any();
    }

    /// <summary>Identifies the part of a spec that decides how long a cluster keeps its records.</summary>
    public static string MarkOf(KafkaCluster cluster) =>
        cluster.Spec.AllowDataLoss == true
            ? ThrowawayClusters.Field
            : CanonicalJson.Hash(
                JsonSerializer.SerializeToElement(
                    new { cluster.Spec.Config, cluster.Spec.TieredStorage },
                    ResourceJson.Options
                )
            )[..16];

    /// <summary>Returns whether a cluster keeps the records on a PVC for as long as the last user of that PVC did.</summary>
    public static bool KeepsRecordsOf(KubeObject claim, KafkaCluster cluster) =>
        claim.Annotation(RetainedConfig) is { } mark && (mark == ThrowawayClusters.Field || mark == MarkOf(cluster));

    private static IEnumerable<(string Key, string Value)> SettingsIn(string result) =>
        from part in result.Split(' ')
        let setting = part.Split('=', 2)
        select (setting[0], setting[^1]);
}
