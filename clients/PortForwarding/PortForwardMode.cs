namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>Selects when connections to Services go through the API server.</summary>
public enum PortForwardMode
{
    /// <summary>Only outside a pod, and only if this machine cannot resolve the names of Services.</summary>
    Auto,

    Always,

    Never,
}
