using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// Rates and guards a new connector that replaces a removed one. Git records no renames, so a removed connector of the
/// same class counts as replaced. Offsets belong to the name, so the new connector repeats or skips records. Pure.
/// </summary>
internal static class ConnectorRenames
{
    public static IEnumerable<Hazard> Rate(KafkaConnector created, RiskContext context)
    {
        var existing = context.Observed.Connectors.GetValueOrDefault(created.ConnectKey);
        if (existing?.ContainsKey(created.ConnectorName) == true || FindReplaced(created, context) is not { } old)
            yield break;

        var isSink = created.IsSink(new LiveRelatedResources(context.Observed));
        if (isSink && GroupOf(old) == GroupOf(created))
            yield break;

        var consequence = isSink
            ? $"the sink reads with the new consumer group {GroupOf(created)}"
            : $"{created.ConnectorName} starts over without its offsets";
        var remedy =
            old.ConnectKey == created.ConnectKey ? $"; set spec.connectorName to {old.ConnectorName} to resume" : "";
        yield return new Hazard(
            RiskClass.SkippedRecords,
            $"replacing connector {old.ConnectorName} ({consequence}{remedy})"
        );
    }

    /// <summary>Returns why the removal of a connector needs an approval, or null if it is not a rename.</summary>
    public static string? ExplainRemoval(KafkaConnector old, Revision revision, ObservedState observed)
    {
        var renamed = revision
            .Resources.Values.Select(desired => desired.Value)
            .OfType<KafkaConnector>()
            .Where(created => IsRename(old, created, observed))
            .MinBy(created => ChangedKeys(old, created).Count());
        return renamed is null || HasSuccessor(old, revision)
            ? null
            : $"{renamed.Key} replaces connector {old.ConnectorName} without its offsets, so it may repeat or skip records";
    }

    /// <summary>Blocks the start of a renamed connector until the removal of the old one is approved.</summary>
    public static Change AwaitRemoval(Change change, IReadOnlyList<Change> deletions, ObservedState observed)
    {
        if (
            change
            is not {
                Operation: ChangeOperation.Create or ChangeOperation.Update,
                Blocked: null,
                Desired: { IsUnmanaged: false, Value: KafkaConnector { Spec.State: ConnectorState.Running } created }
            }
        )
            return change;

        var waiting = deletions.FirstOrDefault(deletion =>
            deletion is { Key.Kind: KafkaConnector.KindName, Blocked: not null, Approval: null }
            && !Handovers.IsHandover(deletion)
            && LiveRelatedResources.Read(observed.Find(ResourceKinds.ObjectOf(deletion.Key))!) is KafkaConnector old
            && IsRename(old, created, observed)
        );
        return waiting is null
            ? change
            : change with
            {
                Blocked = new BlockReason(
                    OrderingBlocks.DependentDeletionPending,
                    $"the connector would start without the offsets of {waiting.Key}; approve that deletion, or "
                        + "keep the old name in spec.connectorName"
                ),
            };
    }

    /// <summary>
    /// Returns whether a new connector may do the same work as one that has run, but without its offsets. Only the plugin
    /// knows which settings select the records of a source.
    /// </summary>
    private static bool IsRename(KafkaConnector old, KafkaConnector created, ObservedState observed) =>
        old.Status?.State is not null
        && (old.ConnectKey, old.ConnectorName) != (created.ConnectKey, created.ConnectorName)
        && ShortClassOf(old) == ShortClassOf(created)
        && AreRelated(old, created)
        && !(
            created.IsSink(new LiveRelatedResources(observed))
            && (GroupOf(old) == GroupOf(created) || ReadOtherTopics(old, created))
        )
        && IsYetToRun(created, observed)
        && !ServerPolicy.Of(created.ConnectKey, observed).IsReadOnly;

    /// <summary>An earlier commit may have declared the replacement as stopped or paused.</summary>
    private static bool IsYetToRun(KafkaConnector connector, ObservedState observed) =>
        observed.Find(connector.Key) is { } live
            ? LiveRelatedResources.Read(live) is KafkaConnector { Spec.State: not ConnectorState.Running }
            : observed.Connectors.GetValueOrDefault(connector.ConnectKey)?.ContainsKey(connector.ConnectorName) != true;

    /// <summary>Another team may add a connector of the same class elsewhere, which must not wait.</summary>
    private static bool AreRelated(KafkaConnector old, KafkaConnector created) =>
        old.Key.Namespace == created.Key.Namespace
        || old.ConnectKey == created.ConnectKey
        || ChangedKeys(old, created).All(key => key is "name" or "tasks.max" or "connector.class");

    /// <summary>A sink with <c>topics.regex</c> may read any topic.</summary>
    private static bool ReadOtherTopics(KafkaConnector first, KafkaConnector second) =>
        first.Settings().Items(SinkTopicRules.TopicsKey) is { Length: > 0 } topics
        && second.Settings().Items(SinkTopicRules.TopicsKey) is { Length: > 0 } others
        && !topics.Intersect(others).Any();

    /// <summary>Returns the most similar connector of the same class that the revision removes, or null.</summary>
    private static KafkaConnector? FindReplaced(KafkaConnector created, RiskContext context)
    {
        if (context.Revision is not { } revision)
            return null;

        return context
            .Observed.OfType(ResourceKinds.Connectors)
            .Values.Where(live => !revision.Resources.ContainsKey(ResourceKinds.ResourceOf(live.Key)))
            .Select(LiveRelatedResources.Read)
            .OfType<KafkaConnector>()
            .Where(old =>
                ShortClassOf(old) == ShortClassOf(created) && Handovers.IsPruned(old, revision, context.Observed)
            )
            .Where(old => !HasSuccessor(old, revision))
            .OrderBy(old => ChangedKeys(old, created).Count())
            .ThenBy(old => old.Key)
            .FirstOrDefault();
    }

    private static IEnumerable<string> ChangedKeys(KafkaConnector old, KafkaConnector created) =>
        new SettingComparison(ConnectorConfig.Of(old), ConnectorConfig.Of(created)).ChangedKeys;

    private static bool HasSuccessor(KafkaConnector old, Revision revision) =>
        revision.Resources.Values.Any(desired =>
            desired.Value is KafkaConnector other
            && other.ConnectorName == old.ConnectorName
            && other.ConnectKey == old.ConnectKey
        );

    /// <summary>Kafka Connect accepts a class without its package, and also without this suffix.</summary>
    private static string ShortClassOf(KafkaConnector connector)
    {
        const string Suffix = "Connector";
        var name = ConnectorExtensions.SimpleName(connector.Spec.Class);
        return name.EndsWith(Suffix, StringComparison.Ordinal) ? name[..^Suffix.Length] : name;
    }

    private static string GroupOf(KafkaConnector sink) =>
        sink.Settings().Text(ConnectorSettingRisks.GroupKey) ?? $"connect-{sink.ConnectorName}";
}
