using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// Selects the pod for a new connection to a Service, as kube-proxy does. It reads the Service and its pods for every
/// connection, so it never selects a pod that a rolling restart has already deleted. Thread-safe.
/// </summary>
internal sealed class PodSelector
{
    private readonly ConcurrentDictionary<ServiceHost, uint> _turns = new();

    /// <summary>
    /// Returns the ready pods in turn, so that a retry avoids a pod whose node has failed but is still reported ready.
    /// </summary>
    /// <exception cref="PortForwardException">The Service does not exist, or has no such port or ready pod.</exception>
    /// <exception cref="KubernetesApiException">The Service or its pods cannot be read.</exception>
    public async Task<PodPort> SelectAsync(
        IKubernetesApi kubernetes,
        ServiceHost host,
        int port,
        CancellationToken cancellationToken
    )
    {
        if (host.Pod is not null)
            return new PodPort(host.Namespace, host.Pod, port);
        var service = await kubernetes.GetAsync(KeyOf(host), cancellationToken)
            ?? throw Failure(host, "does not exist");
        var selector = SelectorOf(service) ?? throw Failure(host, "has no selector, so it has no pod to forward to");
        var pods = await kubernetes.ListAsync(ResourceType.Pods, host.Namespace, selector, cancellationToken);
        var candidates = Candidates(service, pods.Items);
        if (candidates.Count == 0)
            throw Failure(host, "has no ready pod");
        var turn = _turns.AddOrUpdate(host, 0, (_, previous) => previous + 1);
        var pod = candidates[(int)(turn % (uint)candidates.Count)];
        var targetPort = TargetPort(service, port, pod) ?? throw Failure(host, $"has no port {port}");
        return new PodPort(host.Namespace, pod.Key.Name, targetPort);
    }

    public static ObjectKey KeyOf(ServiceHost host) => new(ResourceType.Services, host.Namespace, host.Service);

    private static string? SelectorOf(KubeObject service)
    {
        if (service.At("spec", "selector") is not { ValueKind: JsonValueKind.Object } selector)
            return null;
        var terms = selector.EnumerateObject().Select(label => $"{label.Name}={label.Value.GetString()}").ToList();
        return terms.Count == 0 ? null : string.Join(',', terms);
    }

    /// <summary>Returns the ready pods, or else the running ones if the Service also publishes those.</summary>
    private static List<KubeObject> Candidates(KubeObject service, IReadOnlyList<KubeObject> pods)
    {
        var ready = pods.Where(pod => !pod.IsTerminating && pod.IsConditionTrue("Ready")).ToList();
        if (ready.Count > 0 || service.At("spec", "publishNotReadyAddresses")?.GetBoolean() != true)
            return ready;
        return [.. pods.Where(pod => pod.Status.Phase == "Running")];
    }

    private static int? TargetPort(KubeObject service, int port, KubeObject pod)
    {
        // A headless Service resolves to the addresses of its pods, so it does not translate ports.
        if (service.At("spec", "clusterIP")?.GetString() == "None")
            return port;
        foreach (var entry in service.At("spec", "ports").Items())
        {
            if (entry.At("port")?.GetInt32() != port || entry.Text("protocol") is not (null or "TCP"))
                continue;
            return entry.At("targetPort") switch
            {
                { ValueKind: JsonValueKind.Number } number => number.GetInt32(),
                { ValueKind: JsonValueKind.String } name => NamedPort(pod, name.GetString()),
                _ => port,
            };
        }

        return null;
    }

    private static int? NamedPort(KubeObject pod, string? name) =>
        pod.At("spec", "containers")
            .Items()
            .SelectMany(container => container.At("ports").Items())
            .Where(port => port.Text("name") == name)
            .Select(port => port.At("containerPort")?.GetInt32())
            .FirstOrDefault();

    private static PortForwardException Failure(ServiceHost host, string problem) =>
        new($"Service {host.Namespace}/{host.Service} {problem}");
}
