using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Reads the credentials for the managed event cluster from the Secrets of its users. Thread-safe.</summary>
public static class EventClusterAccess
{
    /// <summary>Returns the endpoint for a client that only reads the audit log.</summary>
    /// <param name="namespace">The namespace in which GitOpsKafka is installed.</param>
    /// <returns>Null if the Secret does not exist or has no certificate yet.</returns>
    /// <exception cref="KubernetesApiException">The API server did not respond, or denied access.</exception>
    public static Task<BusEndpoint?> FindReaderAsync(
        IKubernetesApi kubernetes,
        string @namespace,
        CancellationToken cancellationToken
    ) => FindAsync(kubernetes, @namespace, EventCluster.ReaderName, cancellationToken);

    /// <summary>Returns the endpoint for a process that publishes events.</summary>
    /// <inheritdoc cref="FindReaderAsync"/>
    public static Task<BusEndpoint?> FindWriterAsync(
        IKubernetesApi kubernetes,
        string @namespace,
        CancellationToken cancellationToken
    ) => FindAsync(kubernetes, @namespace, EventCluster.Name, cancellationToken);

    private static async Task<BusEndpoint?> FindAsync(
        IKubernetesApi kubernetes,
        string @namespace,
        string user,
        CancellationToken cancellationToken
    )
    {
        var secret = await kubernetes.GetAsync(
            new ObjectKey(ResourceType.Secrets, @namespace, user),
            cancellationToken
        );
        if (
            SecretText.Read(secret, "ca.crt") is not { Length: > 0 } trust
            || SecretText.Read(secret, "user.crt") is not { Length: > 0 } certificate
            || SecretText.Read(secret, "user.key") is not { Length: > 0 } privateKey
        )
            return null;
        var properties = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["security.protocol"] = "ssl",
            ["ssl.ca.pem"] = trust,
            ["ssl.certificate.pem"] = certificate,
            ["ssl.key.pem"] = privateKey,
        };
        return new BusEndpoint(EventCluster.BootstrapServersIn(@namespace), properties);
    }
}
