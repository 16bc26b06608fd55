namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>A TCP port of a pod. Immutable.</summary>
internal sealed record PodPort(string Namespace, string Pod, int Port)
{
    public override string ToString() => $"port {Port} of pod {Namespace}/{Pod}";
}
