namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>
/// The configurations between a plaintext cluster and one that enforces ACLs, in order. Nodes of adjacent phases work
/// together, so a cluster can move in both directions. The names are stored, so they must not change. See decision 0080.
/// </summary>
public enum SecurityPhase
{
    Plaintext,

    /// <summary>The nodes also listen on temporary ports with TLS.</summary>
    AddingTemporaryPorts,

    /// <summary>The nodes connect to the temporary ports.</summary>
    UsingTemporaryPorts,

    /// <summary>The regular ports, which no node uses, require TLS.</summary>
    SecuringRegularPorts,

    /// <summary>The nodes connect to the regular ports again.</summary>
    UsingRegularPorts,

    /// <summary>The temporary ports are closed, and no node has an authorizer.</summary>
    InternalTls,

    /// <summary>The voters have an authorizer that allows what no ACL mentions.</summary>
    StartingAuthorizer,

    /// <summary>The nodes are as in the previous phase, and the <see cref="OpenAcls"/> may exist.</summary>
    AllowingEveryone,

    /// <summary>All nodes have their final configuration, and the <see cref="OpenAcls"/> allow everything.</summary>
    Permissive,

    /// <summary>In a record, the <see cref="OpenAcls"/> may exist already, because the authorizer is to be removed.</summary>
    Enforced,
}
