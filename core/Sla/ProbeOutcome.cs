namespace GitOpsKafka.Core.Sla;

/// <summary>How a canary probe ended. Every outcome except <see cref="Succeeded"/> uses up error budget.</summary>
public enum ProbeOutcome
{
    /// <summary>The record was acknowledged and consumed within the timeout.</summary>
    Succeeded,

    /// <summary>Kafka did not acknowledge the record within the timeout.</summary>
    ProduceFailed,

    /// <summary>Kafka acknowledged the record, but it was not consumed within the timeout.</summary>
    ConsumeFailed,
}
