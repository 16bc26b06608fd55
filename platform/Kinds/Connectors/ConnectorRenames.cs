using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Kinds.Connectors.Rules;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Connectors;

/// <summary>
/// Rates a new connector that replaces a removed one. Git records no renames, so a removed connector of the same class
/// counts as replaced. Offsets belong to the name, so the new connector repeats or skips records. Pure.
/// </summary>
internal static class ConnectorRenames
{
    private const string GroupKey = "consumer.override.group.id";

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
            .OrderBy(old =>
                new SettingComparison(ConnectorConfig.Of(old), ConnectorConfig.Of(created)).ChangedKeys.Count()
            )
            .ThenBy(old => old.Key)
            .FirstOrDefault();
    }

    private static bool HasSuccessor(KafkaConnector old, Revision revision) =>
        revision.Resources.Values.Any(desired =>
            desired.Value is KafkaConnector other
            && other.ConnectorName == old.ConnectorName
            && other.ConnectKey == old.ConnectKey
        );

    private static string ShortClassOf(KafkaConnector connector) =>
        ConnectorExtensions.SimpleName(connector.Spec.Class);

    private static string GroupOf(KafkaConnector sink) =>
        sink.Settings().Text(GroupKey) ?? $"connect-{sink.ConnectorName}";
}
