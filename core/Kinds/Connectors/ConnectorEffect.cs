namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// An effect on a connector. The name of each case is stored in events, so it must not change. A closed hierarchy.
/// Immutable.
/// </summary>
public abstract record ConnectorEffect : Effect
{
    private ConnectorEffect() { }

    /// <summary>Creates a connector that Kafka Connect does not have yet.</summary>
    /// <param name="Config">The whole configuration, with references in place of secrets.</param>
    public sealed record CreateConnector(
        string Connector,
        ConnectorState State,
        ImmutableSortedDictionary<string, string> Config
    ) : ConnectorEffect
    {
        public override string Describe() => $"create connector {Connector}, {Print.EnumValue(State)}";

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Changes the configuration of a connector. Its tasks restart and resume from their offsets.</summary>
    /// <param name="Config">The whole configuration after the change.</param>
    /// <param name="Changed">
    /// The names of the differing settings. Values are omitted because they may be secrets.
    /// </param>
    public sealed record ConfigureConnector(
        string Connector,
        ImmutableSortedDictionary<string, string> Config,
        ImmutableArray<string> Changed
    ) : ConnectorEffect
    {
        public override string Describe() => $"configure connector {Connector}: {string.Join(", ", Changed)}";

        public override RiskClass Risk => RiskClass.Safe;
    }

    public sealed record SetConnectorState(string Connector, ConnectorState State) : ConnectorEffect
    {
        public override string Describe() => $"set connector {Connector} to {Print.EnumValue(State)}";

        public override RiskClass Risk => State == ConnectorState.Running ? RiskClass.Safe : RiskClass.Availability;
    }

    /// <summary>Changes the offsets of a stopped connector.</summary>
    /// <param name="Request">The ID of the request.</param>
    /// <param name="Partitions">The number of offsets to alter; null to delete all offsets.</param>
    public sealed record ChangeConnectorOffsets(string Connector, string Request, int? Partitions) : ConnectorEffect
    {
        public override string Describe() =>
            (Partitions is { } count ? $"alter {Print.Count(count, "offset")}" : "reset all offsets")
            + $" of connector {Connector} for request {Print.Value(Request)}; records may be skipped or copied again";

        public override RiskClass Risk => RiskClass.SkippedRecords;
    }

    /// <summary>Names what the finalizer of a deleted KafkaConnector removes from Kafka Connect.</summary>
    /// <param name="Preserved">The keys whose values exist only in Kafka Connect.</param>
    public sealed record DeleteConnector(string Connector, ImmutableArray<string> Preserved) : ConnectorEffect
    {
        public override string Describe() =>
            $"delete connector {Connector}"
            + (Preserved.IsEmpty ? "" : $" and the only copy of {string.Join(", ", Preserved)}")
            + "; its offsets remain, but only a connector with the same name resumes from them";

        public override RiskClass Risk => Preserved.IsEmpty ? RiskClass.Availability : RiskClass.DataLoss;
    }

    /// <summary>
    /// Restarts the failed instance and the failed tasks of a connector. Running ones are not affected.
    /// </summary>
    public sealed record RestartConnector(string Connector) : ConnectorEffect
    {
        public override string Describe() => $"restart the failed instance and tasks of connector {Connector}";

        public override RiskClass Risk => RiskClass.Safe;
    }
}
