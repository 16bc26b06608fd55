namespace GitOpsKafka.Clients.Kubernetes.Access;

/// <summary>The parts of the process environment that select an API server. Immutable.</summary>
/// <param name="Variable">Reads an environment variable.</param>
/// <param name="ServiceAccountDirectory">Where the kubelet mounts the token, CA and namespace of a pod.</param>
internal sealed record ClientEnvironment(Func<string, string?> Variable, string ServiceAccountDirectory)
{
    public static ClientEnvironment Current { get; } =
        new(Environment.GetEnvironmentVariable, "/var/run/secrets/kubernetes.io/serviceaccount");

    /// <summary>The address of the API server inside a pod; null outside a cluster.</summary>
    public Uri? InClusterServer =>
        Variable("KUBERNETES_SERVICE_HOST") is { Length: > 0 } host
        && ushort.TryParse(Variable("KUBERNETES_SERVICE_PORT"), out var port)
            ? new UriBuilder(Uri.UriSchemeHttps, host, port).Uri
            : null;
}
