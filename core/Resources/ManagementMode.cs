namespace GitOpsKafka.Core.Resources;

/// <summary>Whether GitOpsKafka writes to a server that it does not run.</summary>
public enum ManagementMode
{
    /// <summary>Applies the manifests and corrects drift.</summary>
    Manage,

    /// <summary>Reports the differences from the manifests, and writes nothing.</summary>
    Observe,
}
