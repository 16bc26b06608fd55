using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Compares the retention times of the topics of each mirror that a plan affects. Records keep their timestamps, so a
/// target with a shorter retention deletes records that the source still has. Immutable.
/// </summary>
public sealed class MirrorRetention(Plan plan, Revision revision, ObservedState observed)
{
    private const string RetentionKey = "retention.ms";
    private const string SizeKey = "retention.bytes";
    private const string PolicyKey = "cleanup.policy";

    private static readonly long KafkaDefault = MillisecondsOf(
        TopicDefaults.Of(new Dictionary<string, string>())
    )!.Value;

    private readonly LiveRelatedResources _live = new(observed);
    private readonly HashSet<ResourceKey> _changed = KeysOf(plan, areDeleted: false);
    private readonly HashSet<ResourceKey> _deleted = KeysOf(plan, areDeleted: true);

    /// <summary>Returns the live clusters whose <see cref="RetentionView"/> the comparison can use.</summary>
    public IEnumerable<ResourceKey> FindClusters() =>
        FindAffectedMirrors()
            .SelectMany(affected => new[] { affected.Mirror.SourceKey, affected.Target })
            .Distinct()
            .Where(cluster => _live.Find(cluster) is not null);

    /// <summary>Returns one sentence for each mirror that has a topic with a shorter retention in the target.</summary>
    public IEnumerable<string> FindWarnings()
    {
        foreach (var (mirror, target) in FindAffectedMirrors())
        {
            var shorter = FindShorter(mirror, target).ToList();
            if (shorter.Count > 0)
                yield return $"{mirror.Key}: {Describe(shorter)}";
        }
    }

    /// <summary>Returns one sentence for each new mirror whose source was not queried.</summary>
    public IEnumerable<string> FindUnchecked() =>
        from change in plan.Changes
        where change.Operation == ChangeOperation.Create
        let mirror = change.Desired?.Value as KafkaMirror
        where mirror is not null && !observed.ViewsOf<RetentionView>().ContainsKey(mirror.SourceKey)
        where mirror!.SourceKey.Kind != KafkaCluster.KindName || _live.Find(mirror.SourceKey) is not null
        select $"{mirror!.SourceKey} may have topics with a longer retention than the target of {mirror.Key}";

    /// <summary>
    /// Describes a selected topic that would get a shorter retention than in the source, although nothing that the user
    /// wrote for that topic or mirror asks for it. MirrorMaker does not copy the static defaults of the brokers.
    /// </summary>
    /// <param name="running">The connector that copies records today, whose topics are skipped; null for none.</param>
    /// <returns>Null if there is no such topic.</returns>
    public static string? FindInheritedLoss(
        KafkaMirror mirror,
        MirrorConnection connection,
        KafkaCluster target,
        RetentionView inSource,
        RetentionView inTarget,
        ConnectorView? running
    )
    {
        var selection = MirrorSelection.TopicsOf(mirror, connection);
        var defaults = TopicDefaults.Of(SettingComparison.ConfigOf(target.Spec.Config));
        var added = (
            from topic in inSource.Topics.OrderBy(topic => topic.Key, StringComparer.Ordinal)
            where selection.Matches(topic.Key) && (running is null || !MirrorSelection.IsCopiedBy(running, topic.Key))
            let existing = inTarget.Topics.GetValueOrDefault(MirrorSelection.TargetNameOf(mirror, topic.Key))
            select (Name: topic.Key, Source: topic.Value, Target: existing)
        ).ToList();
        var shorter = (
            from topic in added
            where topic.Target?.IsOwn != true
            let retention = topic.Target?.Milliseconds ?? PredictRetention(mirror, topic.Source, defaults)
            where retention < topic.Source.Milliseconds
            select (topic.Name, topic.Source.Milliseconds, retention.Value)
        ).ToList();
        if (shorter.Count > 0)
            return Describe([.. shorter]);

        var reported = DefaultsIn(inTarget);
        foreach (var (name, source, existing) in added)
        {
            if (FindInheritedSetting(source, existing, reported, defaults) is var (key, value))
                return $"topic {name} would inherit {key}={value} in the target, which then deletes records "
                    + $"that the source may keep, so set {key} in a KafkaTopic of the target";
        }

        return running is null ? FindLossOfLaterTopics(mirror, selection, inSource, reported, defaults) : null;
    }

    /// <summary>Returns whether <c>spec.config</c> asks for the defaults of the target, whatever they are.</summary>
    public static bool UsesTargetDefaults(KafkaMirror mirror) =>
        SettingComparison.Has(
            SettingComparison.ConfigOf(mirror.Spec.Config),
            MirrorSettings.TopicDefaultsSetting,
            "target"
        );

    /// <returns>Null if the configuration does not determine the size limit.</returns>
    internal static long? BytesOf(IReadOnlyDictionary<string, string> config) =>
        SettingComparison.Items(config, PolicyKey)?.Contains("delete") == false
            ? TopicRetention.Unlimited
            : (long?)SettingComparison.Limit(config, SizeKey);

    /// <returns>Null if the configuration has no cleanup policy.</returns>
    internal static bool? Compacts(IReadOnlyDictionary<string, string> config) =>
        SettingComparison.Items(config, PolicyKey)?.Contains("compact");

    /// <summary>Returns a size limit or a compaction that only the copy would inherit, as a key and a value; or null.</summary>
    /// <param name="existing">Null if MirrorMaker creates the copy, with the settings that the source's topic overrides.</param>
    /// <param name="reported">The defaults that Kafka reports for the target, which someone may have set by hand.</param>
    private static (string Key, string Value)? FindInheritedSetting(
        TopicRetention source,
        TopicRetention? existing,
        TopicRetention reported,
        Dictionary<string, string> defaults
    )
    {
        var (copy, inherited) = (existing ?? source, existing ?? reported);
        if (!copy.HasOwnPolicy && !source.Compacts && (inherited.Compacts || Compacts(defaults) == true))
            return (PolicyKey, "compact");

        var bytes = Math.Min(inherited.Bytes, SettingComparison.Limit(defaults, SizeKey) ?? TopicRetention.Unlimited);
        return !copy.HasOwnBytes && bytes < source.Bytes ? (SizeKey, $"{bytes}") : null;
    }

    /// <summary>Returns a topic that shows the default size limit and policy. Without one, they count as unlimited.</summary>
    private static TopicRetention DefaultsIn(RetentionView cluster) =>
        cluster.Topics.Values.FirstOrDefault(topic => topic is { HasOwnBytes: false, HasOwnPolicy: false })
        ?? new TopicRetention(TopicRetention.Unlimited, IsOwn: false);

    /// <summary>
    /// A pattern also selects topics that do not exist yet, and MirrorMaker copies them without another change. A selected
    /// topic that inherits its retention shows the default of the source. <see cref="ShortLivedCopies"/> covers a mirror
    /// that runs already.
    /// </summary>
    private static string? FindLossOfLaterTopics(
        KafkaMirror mirror,
        NameSelection selection,
        RetentionView inSource,
        TopicRetention reported,
        Dictionary<string, string> defaults
    )
    {
        if (selection.Include.Count > 0 && !selection.Include.Any(name => name.Contains('*', StringComparison.Ordinal)))
            return null;

        const string Remedy =
            "list the topics by name, change that default of the target, or accept it with use.defaults.from: target";
        var inherited = inSource
            .Topics.FirstOrDefault(topic => !topic.Value.IsOwn && selection.Matches(topic.Key))
            .Value;
        if (
            inherited is not null
            && PredictRetention(mirror, inherited, defaults) is { } retention
            && retention < inherited.Milliseconds
        )
            return $"a later topic would inherit the retention {Format(retention)} in the target but "
                + $"{Format(inherited.Milliseconds)} in the source; {Remedy}";

        return FindInheritedSetting(DefaultsIn(inSource), existing: null, reported, defaults) is var (key, value)
            ? $"a later topic would inherit {key}={value} in the target; {Remedy}"
            : null;
    }

    private static string Describe(List<(string Topic, long Source, long Target)> shorter)
    {
        var first = shorter[0];
        var others = shorter.Count > 1 ? $", and likewise for {Print.Count(shorter.Count - 1, "other topic")}" : "";
        return $"the retention of topic {first.Topic} is {Format(first.Target)} in the target "
            + $"but {Format(first.Source)} in the source{others}; the target deletes older records as soon as they "
            + $"are copied, so set {RetentionKey} in a KafkaTopic of the target";
    }

    private static string Format(long milliseconds) =>
        milliseconds == TopicRetention.Unlimited ? "unlimited" : Print.Duration(milliseconds);

    private static HashSet<ResourceKey> KeysOf(Plan planned, bool areDeleted) =>
        [
            .. from change in planned.Changes
            where (change.Operation == ChangeOperation.Delete) == areDeleted
            select change.Key,
        ];

    /// <returns>Null if the configuration does not determine the retention.</returns>
    internal static long? MillisecondsOf(IReadOnlyDictionary<string, string> config)
    {
        if (SettingComparison.Items(config, PolicyKey) is { } policy && !policy.Contains("delete"))
            return TopicRetention.Unlimited;
        if (SettingComparison.Limit(config, RetentionKey) is not { } limit)
            return null;
        return limit >= TopicRetention.MaxMilliseconds ? TopicRetention.Unlimited : (long)limit;
    }

    private IEnumerable<(KafkaMirror Mirror, ResourceKey Target)> FindAffectedMirrors()
    {
        foreach (var mirror in All<KafkaMirror>())
        {
            if (Find(mirror.ConnectKey) is not KafkaConnect { Spec.ClusterRef: { } reference })
                continue;
            var target = ResourceKey.Of(KafkaCluster.KindName, mirror.Metadata.Namespace, reference.Name);
            var changesTopic = plan.Changes.Any(change =>
                change.Desired?.Value is KafkaTopic topic
                && (topic.ClusterKey == target || topic.ClusterKey == mirror.SourceKey)
            );
            if (changesTopic || AffectsAllTopics(mirror, target))
                yield return (mirror, target);
        }
    }

    private bool AffectsAllTopics(KafkaMirror mirror, ResourceKey target) =>
        _changed.Overlaps([mirror.Key, mirror.SourceKey, target]);

    private IEnumerable<(string Topic, long Source, long Target)> FindShorter(KafkaMirror mirror, ResourceKey target)
    {
        var source = RetentionIn(mirror.SourceKey);
        var existing = RetentionIn(target);
        var selection = MirrorSelection.TopicsOf(mirror, new MirrorConnection { Target = target.Name });
        foreach (var (topic, inSource) in source.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        {
            var inTarget = existing.GetValueOrDefault(MirrorSelection.TargetNameOf(mirror, topic));
            var isAffected = AffectsAllTopics(mirror, target) || inSource.IsChanged || inTarget?.IsChanged == true;
            if (!isAffected || !selection.Matches(topic))
                continue;
            var retention = inTarget?.Milliseconds ?? PredictRetention(mirror, inSource, DefaultsOf(target));
            if (retention < inSource.Milliseconds)
                yield return (topic, inSource.Milliseconds, retention.Value);
        }
    }

    /// <summary>
    /// Returns the retention of a topic that MirrorMaker creates. It copies what the topic itself sets.
    /// </summary>
    private static long? PredictRetention(
        KafkaMirror mirror,
        TopicRetention inSource,
        Dictionary<string, string> defaults
    )
    {
        var config = SettingComparison.ConfigOf(mirror.Spec.Config);
        var copiesDefaults = SettingComparison.Has(config, MirrorSettings.TopicDefaultsSetting, "source");
        return inSource.IsOwn || (copiesDefaults && inSource.Milliseconds == KafkaDefault)
            ? inSource.Milliseconds
            : MillisecondsOf(defaults);
    }

    /// <summary>Returns the retention after the plan. What Kafka reports applies unless the plan changes it.</summary>
    private Dictionary<string, TopicRetention> RetentionIn(ResourceKey cluster)
    {
        var view = observed.ViewsOf<RetentionView>().GetValueOrDefault(cluster);
        var topics = view?.Topics.ToDictionary(StringComparer.Ordinal) ?? new(StringComparer.Ordinal);
        var defaults = DefaultsOf(cluster);
        foreach (var topic in All<KafkaTopic>().Where(topic => topic.ClusterKey == cluster))
        {
            var isChanged = _changed.Contains(topic.Key);
            if (!isChanged && !_changed.Contains(cluster) && topics.ContainsKey(topic.TopicName))
                continue;
            var own = SettingComparison.ConfigOf(topic.Spec.Config);
            var effective = own.UnionBy(defaults, setting => setting.Key).ToDictionary(StringComparer.Ordinal);
            if (MillisecondsOf(effective) is { } milliseconds)
                topics[topic.TopicName] = new TopicRetention(milliseconds, MillisecondsOf(own) is not null)
                {
                    IsChanged = isChanged,
                };
        }

        return topics;
    }

    /// <summary>The defaults of an external cluster are unknown.</summary>
    private Dictionary<string, string> DefaultsOf(ResourceKey cluster) =>
        Find(cluster) is KafkaCluster managed ? TopicDefaults.Of(SettingComparison.ConfigOf(managed.Spec.Config)) : [];

    private Resource? Find(ResourceKey key) => revision.Resources.GetValueOrDefault(key)?.Value ?? _live.Find(key);

    private IEnumerable<T> All<T>()
        where T : Resource =>
        revision
            .Resources.Values.Select(desired => desired.Value)
            .OfType<T>()
            .UnionBy(_live.InAllNamespaces(typeof(T).Name).OfType<T>(), resource => resource.Key)
            .Where(resource => !_deleted.Contains(resource.Key));
}
