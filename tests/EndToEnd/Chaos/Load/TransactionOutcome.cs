namespace GitOpsKafka.Tests.EndToEnd.Chaos.Load;

/// <summary>What a producer knows about one of its transactions.</summary>
internal enum TransactionOutcome
{
    /// <summary>Kafka acknowledged the commit.</summary>
    Committed,

    /// <summary>The producer never requested a commit.</summary>
    Aborted,

    /// <summary>The producer requested a commit and received an error, so Kafka may have committed.</summary>
    Unknown,
}
