using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Servers;

/// <summary>
/// An effect that leaves an external service unchanged. The name of each case is stored in events, so it must not
/// change. A closed hierarchy. Immutable.
/// </summary>
public abstract record ExternalServiceEffect : Effect
{
    private ExternalServiceEffect() { }

    public sealed override RiskClass Risk => RiskClass.Safe;

    public sealed record KeepSubject(string Subject) : ExternalServiceEffect, IRetainEffect
    {
        public override string Describe() => $"keep subject {Subject} in the registry";
    }

    public sealed record KeepConnector(string Connector) : ExternalServiceEffect, IRetainEffect
    {
        public override string Describe() => $"keep connector {Connector} in Kafka Connect";
    }
}
