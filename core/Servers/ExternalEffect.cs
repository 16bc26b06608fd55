namespace GitOpsKafka.Core.Servers;

/// <summary>
/// An effect that leaves an external server unchanged where a server of GitOpsKafka would be written to. The name of
/// each case is stored in events, so it must not change. A closed hierarchy. Immutable.
/// </summary>
public closed record ExternalEffect : Effect
{
    public sealed override RiskClass Risk => RiskClass.Safe;

    public sealed record KeepTopic(string Topic) : ExternalEffect, IRetainEffect
    {
        public override string Describe() => $"keep topic {Topic} and its records in Kafka";
    }

    public sealed record KeepUser(string User) : ExternalEffect, IRetainEffect
    {
        public override string Describe() => $"keep the password, ACLs and quotas of user {User} in Kafka";
    }

    public sealed record KeepSubject(string Subject) : ExternalEffect, IRetainEffect
    {
        public override string Describe() => $"keep subject {Subject} in the registry";
    }

    public sealed record KeepConnector(string Connector) : ExternalEffect, IRetainEffect
    {
        public override string Describe() => $"keep connector {Connector} in Kafka Connect";
    }

    /// <summary>States that settings or quotas stay in Kafka although they were removed from the manifest.</summary>
    public sealed record KeepSettings(string Names) : ExternalEffect
    {
        public override string Describe() =>
            $"keep the current value of {Names} in Kafka, because only declared values are managed; "
            + "to reset a value, use kafka-configs.sh";
    }

    /// <summary>Writes the Secret of a user whose password Kafka already has.</summary>
    public sealed record AdoptPassword(string User) : ExternalEffect
    {
        public override string Describe() => $"copy the password of user {User} to its Secret, and keep it in Kafka";
    }
}
