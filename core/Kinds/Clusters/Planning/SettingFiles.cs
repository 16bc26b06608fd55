using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Compares the dynamic settings in the live <c>server.properties</c> files with the desired ones. A node reads its
/// file at every start, so a value that Kafka rejects must not be in it. Pure.
/// </summary>
public static class SettingFiles
{
    /// <summary>
    /// The field of the status with the lines that Kafka last rejected. It keeps them out of the files if the same change
    /// is requested again while Kafka is unavailable.
    /// </summary>
    public const string RejectedField = "rejectedConfig";

    /// <summary>Returns the live ConfigMap of the brokers, if it exists.</summary>
    public static KubeObject? BrokerConfigMap(KafkaCluster cluster, ObservedState observed) =>
        ConfigMapOf(new ClusterIdentity(cluster, "").Brokers, observed);

    /// <summary>Returns the value of <see cref="RejectedField"/> for the desired values of the settings.</summary>
    public static string[] RejectedLines(KafkaCluster cluster, IEnumerable<string> names) =>
        [.. names.Select(name => Line(name, cluster.Settings().Text(name))).OfType<string>()];

    /// <summary>Returns the lines that Kafka rejected earlier and that the desired cluster would write.</summary>
    public static string[] RejectedEarlier(KafkaCluster cluster, ObservedState observed)
    {
        var rejected = cluster.FindLiveIn(observed)?.Status.Read<string[]>(RejectedField) ?? [];
        return
        [
            .. rejected
                .Except(Lines(BrokerConfigMap(cluster, observed)), StringComparer.Ordinal)
                .Where(line => line == Line(NameOf(line), cluster.Settings().Text(NameOf(line)))),
        ];
    }

    /// <summary>Returns whether a live ConfigMap is missing or differs in a dynamic setting.</summary>
    public static bool HaveDynamicChanges(KafkaCluster cluster, ObservedState observed)
    {
        var identity = new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), "");
        var names = DynamicSettings.Of(cluster.VersionOrNewest()).Select(definition => definition.Name).ToArray();
        return identity
            .Roles.Where(role => !role.IsZooKeeper && !role.IsUndeclared)
            .Select(role => Lines(ConfigMapOf(role, observed)))
            .Any(lines => names.Any(name => LineOf(lines, name) != Line(name, cluster.Settings().Text(name))));
    }

    /// <summary>
    /// Returns the changes that every running broker can apply. During an upgrade, a setting may be dynamic only in the
    /// new release. The old brokers would reject it, and they read it from their file when they restart.
    /// </summary>
    public static ClusterEffect.Reconfigure? ForRunningBrokers(ClusterEffect.Reconfigure? effect, ClusterNodes nodes)
    {
        if (effect is null)
            return null;
        var running = nodes
            .Nodes.Where(node => node.IsBroker)
            .Select(node => KafkaVersions.Find(node.Pod.Version))
            .OfType<KafkaVersion>()
            .ToArray();
        return new ClusterEffect.Reconfigure(
            effect.Changes.RemoveAll(change => running.Any(version => !DynamicSettings.IsDynamic(version, change.Name)))
        );
    }

    /// <summary>
    /// Returns the ConfigMaps that hold a rejected value, with the value that the running brokers use in its place.
    /// Everything else in them stays as it is.
    /// </summary>
    /// <param name="cluster">The desired cluster, whose values Kafka rejected.</param>
    /// <param name="uid">The uid of the live cluster.</param>
    /// <param name="names">The settings in the rejected request.</param>
    /// <param name="observed">Includes the settings of the running brokers.</param>
    public static IEnumerable<KubeObject> Reverted(
        KafkaCluster cluster,
        string uid,
        IReadOnlyCollection<string> names,
        ObservedState observed
    )
    {
        var identity = new ClusterIdentity(ClusterLayout.AddTo(cluster, observed), uid);
        var brokers = observed.Settings[cluster.Key].Brokers.Values.ToArray();
        foreach (var role in identity.Roles.Where(role => !role.IsZooKeeper && !role.IsUndeclared))
        {
            if (ConfigMapOf(role, observed) is not { } live)
                continue;
            var lines = Lines(live);
            foreach (var name in names)
            {
                var desired = cluster.Settings().Text(name);
                if (LineOf(lines, name) == Line(name, desired))
                    lines = Replace(lines, name, Line(name, ActiveValue(brokers, name, desired)));
            }

            if (!lines.SequenceEqual(Lines(live), StringComparer.Ordinal))
                yield return WithProperties(ConfigMapRenderer.Render(role), live, uid, lines);
        }
    }

    /// <summary>Returns the line of a setting in the live file of a role, or null.</summary>
    internal static string? FindLiveLine(NodeRoleView role, string name, ObservedState observed) =>
        LineOf(Lines(ConfigMapOf(role, observed)), name);

    /// <summary>Returns the settings in the file of a ConfigMap; empty if it has no such file.</summary>
    internal static Dictionary<string, string> SettingsIn(KubeObject? configMap)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var line in Lines(configMap))
        {
            if (line.Split('=', 2) is [var name, var value])
                settings[name] = value;
        }

        return settings;
    }

    /// <summary>Returns a value other than the desired one that a broker runs with; null for Kafka's default.</summary>
    private static string? ActiveValue(
        ImmutableSortedDictionary<string, BrokerSetting>[] brokers,
        string name,
        string? desired
    ) =>
        brokers
            .Select(settings => settings.GetValueOrDefault(name, BrokerSetting.None))
            .Select(setting => setting.ClusterWide ?? setting.Static)
            .Where(value => value != desired)
            .DefaultIfEmpty(desired)
            .First();

    private static KubeObject WithProperties(KubeObject rendered, KubeObject live, string uid, string[] lines)
    {
        var data = live.ToNode()["data"]!.DeepClone().AsObject();
        // Another field manager owns this key. Applying it here would make the next regular apply delete it.
        data.Remove(FormedQuorum.FileOf(uid));
        data[ConfigMapRenderer.PropertiesFile] = string.Concat(lines.Select(line => $"{line}\n"));
        var json = rendered.ToNode();
        json["data"] = data;
        return KubeObject.Of(rendered.Key.Type, json);
    }

    private static KubeObject? ConfigMapOf(NodeRoleView role, ObservedState observed) =>
        observed.Find(role.ConfigMapKey);

    private static string[] Lines(KubeObject? configMap) =>
        configMap
            ?.At("data", ConfigMapRenderer.PropertiesFile)
            ?.GetString()
            ?.Split('\n', StringSplitOptions.RemoveEmptyEntries)
        ?? [];

    /// <summary>Keeps the order of a rendered file, so that a revert in Git finds nothing to write.</summary>
    private static string[] Replace(string[] lines, string name, string? line) =>
        [
            .. lines
                .Where(other => NameOf(other) != name)
                .Append(line)
                .OfType<string>()
                .OrderBy(other => other.StartsWith('#') ? "" : NameOf(other), StringComparer.Ordinal),
        ];

    private static string? LineOf(string[] lines, string name) =>
        Array.Find(lines, line => line.StartsWith($"{name}=", StringComparison.Ordinal));

    private static string NameOf(string line) => line.Split('=', 2)[0];

    private static string? Line(string name, string? value) =>
        value is null ? null : $"{name}={PropertiesTemplate.Escape(value)}";
}
