using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// Plans one connector: the KafkaConnector resource and, if the Connect workers responded, the connector in Kafka
/// Connect.
/// </summary>
internal static class ConnectorPlanning
{
    private const int MaxListedKeys = 10;
    private const string Redacted = "<redacted>";

    public static Change? Plan(ResourceDifference difference, KafkaConnector connector, ObservedState observed)
    {
        var policy = ServerPolicy.Of(connector.ConnectKey, observed);
        var foreign = policy.CheckOwnership(connector);
        if (
            !policy.IsKnown
            || foreign is not null
            || !observed.Connectors.TryGetValue(connector.ConnectKey, out var connectors)
        )
            return policy.Plan(difference, Comparison.Unknown with { Exclusion = foreign });
        var view = connectors.GetValueOrDefault(connector.ConnectorName);
        var offsets = policy.IsReadOnly ? null : OffsetRequests.FindDue(connector, difference.Live, observed);
        var isSettled =
            IsSettled(difference)
            && (view is null || !ConnectorConfig.MayHideChange(difference.Live!, connector, view));
        // A change of the manifest writes the masked values, because it may have changed them. An offset request waits
        // until nothing differs, so the same change writes them after that request.
        if (view is not null && (policy.IsReadOnly || offsets is not null || isSettled))
            view = ConnectorConfig.Unmask(connector, view);
        if (policy.IsReadOnly)
            return policy.Plan(difference, Observe(difference, connector, view));

        var restartRequest = ConnectorRestarts.FindDue(difference.Desired, observed)?.Id;
        ImmutableArray<Effect> effects = offsets is null
            ? [.. PlanEffects(difference, connector, view, restartRequest)]
            : [.. PlanOffsetChange(difference, connector, view, offsets)];
        var drift = offsets is null && isSettled ? effects.SelectMany(effect => DeltasOf(effect, connector, view)) : [];
        var comparison = new Comparison(effects, [.. drift])
        {
            Block = PreservedConfig.CheckAvailable(connector, view)
                ?? (policy.HasOtherOwners ? CheckAdoption(difference, connector, view) : null),
            AccurateStall = ConnectorStatus.ConnectorFailed,
            IsStatusOutdated = ApplyRejection.IsReportedInReady(difference.Live),
            Rotation = restartRequest,
        };
        var change = policy.Plan(difference, comparison);
        return restartRequest is null
            ? change
            : difference.AttributeToAnnotation(change, NodeAnnotations.RestartReason);
    }

    /// <summary>The connector stays stopped until the request is recorded, so that a retry changes nothing.</summary>
    private static IEnumerable<Effect> PlanOffsetChange(
        ResourceDifference difference,
        KafkaConnector connector,
        ConnectorView? view,
        OffsetRequest request
    )
    {
        var name = connector.ConnectorName;
        if (view is { TargetState: not ConnectorState.Stopped })
            yield return new ConnectorEffect.SetConnectorState(name, ConnectorState.Stopped);
        var stopped = connector with { Spec = connector.Spec with { State = ConnectorState.Stopped } };
        foreach (var effect in PlanEffects(difference, stopped, view, restartRequest: null))
        {
            if (effect is not ConnectorEffect.SetConnectorState)
                yield return effect;
        }

        yield return OffsetRequests.EffectOf(connector, request);
        if (connector.Spec.State != ConnectorState.Stopped)
            yield return new ConnectorEffect.SetConnectorState(name, connector.Spec.State);
    }

    private static Comparison Observe(ResourceDifference difference, KafkaConnector connector, ConnectorView? view)
    {
        if (view is null)
        {
            var missing = Comparison.Delta("connect.connector", null, connector.ConnectorName);
            return new Comparison([], [missing]) { AccurateStall = ServiceReasons.ConnectorNotFound };
        }

        var deltas = PlanEffects(difference, connector, view, restartRequest: null)
            .SelectMany(effect => DeltasOf(effect, connector, view));
        var failed = ObservedConnectors.ReportsFailure(difference.Live)
            ? ExternalReasons.ObservedFailure
            : ConnectorStatus.ConnectorFailed;
        return new Comparison([], [.. deltas]) { AccurateStall = failed };
    }

    /// <summary>
    /// Connect replaces the whole configuration, so the first write would drop the keys that the manifest omits. The
    /// status has a state only after Connect has matched the manifest.
    /// </summary>
    private static BlockReason? CheckAdoption(
        ResourceDifference difference,
        KafkaConnector connector,
        ConnectorView? view
    )
    {
        if (view is null || difference.Live?.Status.ConnectorState is not null)
            return null;

        var declared = ConnectorConfig.Of(connector);
        var omitted = ConnectorConfig.ChangedKeys(connector, view).RemoveAll(declared.ContainsKey);
        if (omitted.IsEmpty)
            return null;

        var keys = Print.List(omitted.Select(key => Print.Value(key)), MaxListedKeys);
        return new BlockReason(
            ServiceReasons.UndeclaredConfig,
            $"connector {connector.ConnectorName} already exists with configuration that the manifest omits: "
                + $"{keys}; "
                + "add the keys to spec.config or spec.preservedConfig, or remove them in Kafka Connect"
        );
    }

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

    /// <summary>Returns whether the manifest was applied, so that every difference is drift.</summary>
    public static bool IsSettled(ResourceDifference difference) =>
        difference is { IsManifestApplied: true, HasUnfinishedWork: false, ClusterMissingSince: null, Live: { } live }
        && live.Status.ConnectorState is not null
        && !IsRejected(live);

    /// <summary>Returns whether Kafka Connect rejected the last configuration and kept the previous one.</summary>
    private static bool IsRejected(KubeObject live) =>
        live.FindTrueCondition("Stalled") is { Reason: "RefusedByKafka" };

    /// <summary>Returns the differences that an effect removes, without values that may be secrets.</summary>
    public static IEnumerable<FieldDelta> DeltasOf(Effect effect, KafkaConnector connector, ConnectorView? view) =>
        effect switch
        {
            ConnectorEffect.CreateConnector create =>
            [
                Comparison.Delta(
                    "connect.connector",
                    null,
                    $"{create.Connector} is recreated because it was deleted in Kafka Connect"
                ),
            ],
            ConnectorEffect.ConfigureConnector configure => configure.Changed.Select(name =>
                Comparison.Delta(
                    $"connect.config[{name}]",
                    Redact(connector, name, view!.Config.GetValueOrDefault(name)),
                    configure.Config.GetValueOrDefault(name)
                )
            ),
            ConnectorEffect.SetConnectorState =>
            [
                Comparison.Delta("connect.state", view!.State, Core.Rules.Print.EnumValue(connector.Spec.State)),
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
        var isUnknown = connector.Policy.HasOtherOwners && declared?.Contains("${", StringComparison.Ordinal) != false;
        return value is not null && (isUnknown || LiteralSecrets.IsLikely(name, value)) ? Redacted : value;
    }
}
