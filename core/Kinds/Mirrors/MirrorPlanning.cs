using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Plans one mirror: the KafkaMirror resource and its connectors. The connectors are planned only if the Connect
/// workers responded and the status describes the generated Secret.
/// </summary>
internal static class MirrorPlanning
{
    public static Change? Plan(ResourceDifference difference, KafkaMirror mirror, ObservedState observed)
    {
        if (
            !observed.ViewsOf<MirrorConnectorViews>().TryGetValue(mirror.ConnectKey, out var views)
            || MirrorStatus.Read(difference.Live).Connection is not { } connection
        )
        {
            return difference.MustApply ? difference.ToChange([], ExternalDifferences.None, null) : null;
        }

        var connectors = MirrorConnectors.Of(mirror, connection);
        var restartRequest = ConnectorRestarts.FindDue(difference.Desired, observed)?.Id;
        var effects = new List<Effect>();
        var external = ExternalDifferences.None;
        foreach (var connector in connectors)
        {
            var view = views.ByName.GetValueOrDefault(connector.ConnectorName);
            var planned = ConnectorPlanning.PlanEffects(difference, connector, view, restartRequest).ToList();
            effects.AddRange(planned);
            if (!ConnectorPlanning.IsSettled(difference) || (view is not null && HasOtherRevision(connector, view)))
                continue;
            var drift = planned.SelectMany(effect => ConnectorPlanning.DeltasOf(effect, connector, view));
            external = external.With(drift.Select(delta => Qualify(delta, connector)));
        }

        if (!difference.MustApply && effects.Count == 0 && !ApplyRejection.IsReportedInReady(difference.Live))
            return null;
        string?[] versions = [connection.Revision, difference.ClusterMissingSince, restartRequest];
        var change = difference.ToChange(effects, external with { Versions = [.. versions.OfType<string>()] }, null);
        return restartRequest is null
            ? change
            : difference.AttributeToAnnotation(change, NodeAnnotations.RestartReason);
    }

    /// <summary>Returns whether the connector uses an earlier Secret. A credential rotation is not drift.</summary>
    private static bool HasOtherRevision(KafkaConnector connector, ConnectorView view) =>
        view.Config.GetValueOrDefault(MirrorSettings.RevisionSetting) is { } reference
        && MirrorSettings.HasReference(reference)
        && reference != ConnectorConfig.Of(connector)[MirrorSettings.RevisionSetting];

    /// <summary>Adds the connector's name to a path such as <c>connect.state</c>.</summary>
    private static FieldDelta Qualify(FieldDelta delta, KafkaConnector connector) =>
        delta with
        {
            Path = delta.Path.Insert("connect".Length, $"[{connector.ConnectorName}]"),
        };
}
