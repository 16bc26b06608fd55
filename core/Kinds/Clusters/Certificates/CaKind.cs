namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// The two CAs of a cluster. Clients trust the cluster CA, and nodes trust the clients CA to authenticate clients.
/// </summary>
public enum CaKind
{
    /// <summary>Issues the node certificates.</summary>
    Cluster,

    /// <summary>Issues the client certificates.</summary>
    Clients,
}
