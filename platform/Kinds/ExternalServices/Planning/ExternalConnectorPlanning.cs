using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.ExternalServices.Planning;

/// <summary>Plans a connector of an external Connect cluster.</summary>
internal static class ExternalConnectorPlanning
{
    private const int MaxListedKeys = 10;

    /// <summary>Returns everything that the plan reads besides the resource, or null without a live cluster.</summary>
    public static ConnectState? StateOf(KafkaConnector connector, ObservedState observed) =>
        observed.FindExternalService(connector.ConnectKey) is { } connect
            ? new ConnectState(connect, observed.Connectors.GetValueOrDefault(connector.ConnectKey))
            : null;

    public static Change? Plan(ResourceDifference difference, KafkaConnector connector, ObservedState observed)
    {
        if (StateOf(connector, observed) is not { } state)
            return ExternalPlanning.PlanUnobserved(difference);

        var planning = new ExternalPlanning(difference, state.Connect.ToServer());
        if (state.Connect.CheckOwnership(connector) is { } foreign)
            return planning.Exclude(foreign);
        if (state.Connectors is null)
            return ExternalPlanning.PlanUnobserved(difference);

        var view = state.Connectors.GetValueOrDefault(connector.ConnectorName);
        if (state.Connect.Common.Mode == ManagementMode.Observe)
            return planning.Plan(Observe(difference, connector, view));

        var restartRequest = ConnectorPlanning.PendingRestartRequest(difference, connector);
        return planning.Plan(Compare(difference, connector, view, restartRequest)) is { } change
            ? ConnectorPlanning.AttributeRestart(change, difference, connector, restartRequest)
            : null;
    }

    private static Comparison Observe(ResourceDifference difference, KafkaConnector connector, ConnectorView? view)
    {
        if (view is null)
        {
            var missing = new FieldDelta(
                "connect.connector",
                null,
                JsonSerializer.SerializeToElement(connector.ConnectorName)
            );
            return new Comparison([], [missing]) { AccurateStall = ServiceReasons.ConnectorNotFound };
        }

        var deltas = ConnectorPlanning
            .PlanEffects(difference, connector, view, restartRequest: null)
            .SelectMany(effect => ConnectorPlanning.DeltasOf(effect, connector, view));
        var failed = ObservedConnectors.ReportsFailure(difference.Live)
            ? ExternalReasons.ObservedFailure
            : ConnectorStatus.ConnectorFailed;
        return new Comparison([], [.. deltas]) { AccurateStall = failed };
    }

    private static Comparison Compare(
        ResourceDifference difference,
        KafkaConnector connector,
        ConnectorView? view,
        string? restartRequest
    )
    {
        ImmutableArray<Effect> effects =
        [
            .. ConnectorPlanning.PlanEffects(difference, connector, view, restartRequest),
        ];
        var drift = ConnectorPlanning.FindExternalDifferences(difference, connector, view, effects, restartRequest);
        return new Comparison(effects, drift.Deltas)
        {
            Block = PreservedConfig.CheckAvailable(connector, view) ?? CheckAdoption(difference, connector, view),
            AccurateStall = ConnectorStatus.ConnectorFailed,
            Rotation = restartRequest,
        };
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
        if (view is null || difference.Live?.At("status", "state") is not null)
            return null;

        var declared = ConnectorConfig.Of(connector);
        var omitted = ConnectorConfig.ChangedKeys(connector, view).RemoveAll(declared.ContainsKey);
        if (omitted.IsEmpty)
            return null;

        var keys = string.Join(", ", omitted.Take(MaxListedKeys).Select(key => Print.Value(key)));
        var more = omitted.Length > MaxListedKeys ? $" and {omitted.Length - MaxListedKeys} more" : "";
        return new BlockReason(
            ServiceReasons.UndeclaredConfig,
            $"connector {connector.ConnectorName} already exists with configuration that the manifest omits: "
                + $"{keys}{more}; "
                + "add the keys to spec.config or spec.preservedConfig, or remove them in Kafka Connect"
        );
    }

    /// <param name="Connectors">Null if the Connect cluster was not observed.</param>
    internal sealed record ConnectState(
        ExternalService Connect,
        ImmutableSortedDictionary<string, ConnectorView>? Connectors
    );
}
