namespace GitOpsKafka.Core.Planning.Risks;

/// <summary>The risk of a change, in increasing order of severity.</summary>
public enum RiskClass
{
    Safe,

    /// <summary>Nodes restart, and clients may see a brief stall.</summary>
    Restart,

    /// <summary>A service stops, or requests that succeed today may be rejected or slowed down.</summary>
    Availability,

    /// <summary>A client loses a credential, a permission or the listener that it uses.</summary>
    AccessLoss,

    /// <summary>Clients that are rejected today get in, or traffic is no longer encrypted.</summary>
    OpenAccess,

    /// <summary>A consumer or a connector may skip records that Kafka keeps.</summary>
    SkippedRecords,

    /// <summary>Nothing is deleted, but the failure of a broker or a disk can lose acknowledged records.</summary>
    Durability,

    /// <summary>Data is deleted, or Kafka may delete it sooner than before.</summary>
    DataLoss,
}
