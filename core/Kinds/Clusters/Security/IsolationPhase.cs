namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>How well the names of the nodes and the operator are protected from an OAuth token.</summary>
public enum IsolationPhase
{
    /// <summary>The nodes use names that a token can have. The isolated names are super users too.</summary>
    Shared,

    /// <summary>The nodes use the isolated names. The shared names are still super users.</summary>
    Isolating,

    /// <summary>Only the isolated names are super users.</summary>
    Isolated,
}
