using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Rules.KafkaSettings;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Connectors;

/// <summary>
/// Plans one connector: the KafkaConnector resource and, if the Connect workers responded, the connector in Kafka
/// Connect. Offsets are never changed.
/// </summary>
internal static class ConnectorPlanning
{
    private const string RestartPath = $"metadata.annotations[{NodeAnnotations.RestartReason}]";

    private const string Redacted = "<redacted>";

    public static Change? Plan(ResourceDifference difference, KafkaConnector connector, ObservedState observed)
    {
        if (!observed.Connectors.TryGetValue(connector.ConnectKey, out var connectors))
            return difference.MustApply ? difference.ToChange([], ExternalDifferences.None, null) : null;
        var view = connectors.GetValueOrDefault(connector.ConnectorName);
        var restartRequest = PendingRestartRequest(difference, connector);
        var effects = PlanEffects(difference, connector, view, restartRequest).ToList();
        if (!difference.MustApply && effects.Count == 0 && !ApplyRejection.IsReportedInReady(difference.Live))
            return null;
        var change = difference.ToChange(
            effects,
            FindExternalDifferences(difference, connector, view, effects, restartRequest),
            PreservedConfig.CheckAvailable(connector, view)
        );
        return AttributeRestart(change, difference, connector, restartRequest);
    }

    /// <summary>Names kubectl as the cause of a change that a restart annotation outside Git requests.</summary>
    public static Change AttributeRestart(
        Change change,
        ResourceDifference difference,
        KafkaConnector connector,
        string? restartRequest
    ) =>
        restartRequest is not null
        && !difference.MustApply
        && !connector.Metadata.Annotations.ContainsKey(NodeAnnotations.RestartReason)
            ? change with
            {
                Cause = difference.KubectlCause(RestartPath),
            }
            : change;

    /// <summary>Returns the writes that give the connector its desired configuration and state, in order.</summary>
    public static IEnumerable<Effect> PlanEffects(
        ResourceDifference difference,
        KafkaConnector connector,
        ConnectorView? view,
        string? restartRequest
    )
    {
        var (name, state, config) = (connector.ConnectorName, connector.Spec.State, ConnectorConfig.Of(connector));
        if (view is null)
            return [new ConnectorEffect.CreateConnector(name, state, config)];
        var changed = ConnectorConfig.ChangedKeys(connector, view);
        // A connector that has failed or is moving to another worker does not report its target state. A new desired
        // state is then sent unconditionally.
        var hasDesiredState = view.TargetState is { } targetState
            ? targetState == state
            : !difference.MustApply && !difference.IsUnsettled;
        var configure = changed.IsEmpty ? null : new ConnectorEffect.ConfigureConnector(name, config, changed);
        var setState = hasDesiredState ? null : new ConnectorEffect.SetConnectorState(name, state);
        var restart = restartRequest is null ? null : new ConnectorEffect.RestartConnector(name);
        // A connector that should be paused or stopped changes its state first, so that it copies no data with the new
        // configuration.
        Effect?[] effects =
            state == ConnectorState.Running ? [configure, setState, restart] : [setState, configure, restart];
        return effects.OfType<Effect>();
    }

    /// <summary>
    /// Returns the value of the restart annotation, from Git or set with kubectl. Returns null if there is none or a
    /// worker has already handled it.
    /// </summary>
    public static string? PendingRestartRequest(ResourceDifference difference, KafkaConnector connector) =>
        (
            connector.Metadata.Annotations.GetValueOrDefault(NodeAnnotations.RestartReason)
            ?? difference.Live?.Annotation(NodeAnnotations.RestartReason)
        )
            is { } restartRequest
        && restartRequest != difference.Live?.At("status", "restartedFor")?.GetString()
            ? restartRequest
            : null;

    /// <summary>
    /// Returns the drift, which is everything that differs although the manifest was applied. Each restart request and
    /// each period without Connect workers counts as a separate occurrence.
    /// </summary>
    public static ExternalDifferences FindExternalDifferences(
        ResourceDifference difference,
        KafkaConnector connector,
        ConnectorView? view,
        IEnumerable<Effect> effects,
        string? restartRequest
    )
    {
        var isSettled =
            difference
                is { IsManifestApplied: true, HasUnfinishedWork: false, ClusterMissingSince: null, Live: { } live }
            && live.At("status", "state") is not null
            && !IsRejected(live);
        var deltas = isSettled ? effects.SelectMany(effect => DeltasOf(effect, connector, view)) : [];
        return ExternalDifferences.None.With(deltas) with
        {
            Versions = [.. new[] { difference.ClusterMissingSince, restartRequest }.OfType<string>()],
        };
    }

    /// <summary>Returns whether Kafka Connect rejected the last configuration and kept the previous one.</summary>
    private static bool IsRejected(KubeObject live) =>
        ReconcileProgress.FindTrueCondition(live, "Stalled") is { } stalled
        && stalled.GetProperty("reason").ValueEquals("RefusedByKafka");

    /// <summary>Returns the differences that an effect removes, without values that may be secrets.</summary>
    public static IEnumerable<FieldDelta> DeltasOf(Effect effect, KafkaConnector connector, ConnectorView? view) =>
        effect switch
        {
            ConnectorEffect.CreateConnector create =>
            [
                new FieldDelta(
                    "connect.connector",
                    null,
                    ToJson($"{create.Connector} is recreated because it was deleted in Kafka Connect")
                ),
            ],
            ConnectorEffect.ConfigureConnector configure => configure.Changed.Select(name => new FieldDelta(
                $"connect.config[{name}]",
                ToJson(Redact(connector, name, view!.Config.GetValueOrDefault(name))),
                ToJson(configure.Config.GetValueOrDefault(name))
            )),
            ConnectorEffect.SetConnectorState =>
            [
                new FieldDelta(
                    "connect.state",
                    ToJson(view!.State),
                    ToJson(GitOpsKafka.Platform.Rules.Print.EnumValue(connector.Spec.State))
                ),
            ],
            _ => [],
        };

    /// <summary>
    /// Redacts a value that looks like a secret. Values that were set directly in Kafka Connect were never validated.
    /// On an external cluster, where others write literal passwords under any name, it shows a value only if the
    /// manifest has a literal value for the same key.
    /// </summary>
    private static string? Redact(KafkaConnector connector, string name, string? value)
    {
        var declared = ConnectorConfig.Of(connector).GetValueOrDefault(name);
        var isUnknown = connector.IsExternal && declared?.Contains("${", StringComparison.Ordinal) != false;
        return value is not null && (isUnknown || LiteralSecrets.IsLikely(name, value)) ? Redacted : value;
    }

    private static JsonElement? ToJson(string? value) =>
        value is null ? null : JsonSerializer.SerializeToElement(value);
}
