using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Rates what a change of a connector means for the records that it copies. Pure.</summary>
public static class ConnectorRisks
{
    private const string OffsetChange = "the change of its offsets";

    public static IEnumerable<Hazard> Between(KafkaConnector previous, KafkaConnector connector, ObservedState observed)
    {
        foreach (var hazard in RateState(previous.Spec.State, connector.Spec.State))
            yield return hazard;

        if (
            connector.Spec.Offsets is { } request
            && request.Id != previous.Spec.Offsets?.Id
            && OffsetRequests.FindRecord(connector, observed) is not { IsFinal: true }
        )
            yield return new Hazard(RiskClass.SkippedRecords, OffsetChange);

        var settings = new SettingComparison(ConnectorConfig.Of(previous), ConnectorConfig.Of(connector));
        foreach (
            var hazard in ConnectorSettingRisks.Of(
                settings,
                settings.ChangedKeys.Where(key =>
                    !connector.Preserves(key) && (key != ConnectorSettingRisks.GroupKey || !previous.Preserves(key))
                )
            )
        )
            yield return hazard;

        // Kafka Connect replaces the whole configuration, which drops a key that is no longer preserved.
        foreach (var key in previous.Spec.PreservedConfig ?? [])
        {
            if (!connector.Preserves(key) && !settings.After.ContainsKey(key))
                yield return Hazard.Loss($"the removal of the only copy of {key}", Approval.OfSetting("remove", key));
        }
    }

    public static IEnumerable<Hazard> OfNew(KafkaConnector connector, ObservedState observed)
    {
        if (connector.Spec.Offsets is null)
            return [];

        var isContinued = OffsetRequests.FindRecord(connector, observed) is { IsFinal: false };
        var cause = isContinued ? OffsetChange : "an offset request that a new resource does not apply";
        return [new Hazard(RiskClass.SkippedRecords, cause)];
    }

    /// <summary>Rates a new configuration against the one that Kafka Connect reports.</summary>
    public static IEnumerable<Hazard> Of(
        ConnectorEffect.ConfigureConnector effect,
        KafkaConnector connector,
        ObservedState observed
    ) =>
        observed.Connectors.GetValueOrDefault(connector.ConnectKey)?.GetValueOrDefault(effect.Connector) is { } view
            ? ConnectorSettingRisks.Of(new SettingComparison(view.Config, effect.Config), effect.Changed)
            : [];

    public static IEnumerable<Hazard> RateState(ConnectorState previous, ConnectorState state) =>
        previous == ConnectorState.Running && state != ConnectorState.Running
            ? [new Hazard(RiskClass.Availability, $"the state {Print.EnumValue(state)}")]
            : [];
}
