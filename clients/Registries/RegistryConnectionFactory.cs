using System.Net.Http.Headers;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;

namespace GitOpsKafka.Clients.Registries;

/// <summary>
/// Creates HTTP clients for schema registries. A client connects to the registry's Service or to a configured address,
/// and authenticates as the first admin if the registry has users. With TLS, the certificate is pinned to the one in
/// the registry's Secret, so its issuer need not be trusted and it need not name the Service. Thread-safe.
/// </summary>
internal sealed class RegistryConnectionFactory(
    IKubernetesApi kubernetes,
    KafkaAdminOptions options,
    PortForwarder? forwarder = null
)
{
    /// <summary>Creates a client from the live SchemaRegistry and its Secrets.</summary>
    /// <exception cref="ServerApiException">
    /// The registry or its credentials do not exist yet or cannot be read.
    /// </exception>
    public async Task<HttpClient> ConnectAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        var reader = new ServerResourceReader(kubernetes, key, ISchemaRegistry.Server);
        var registry = reader.Parse<SchemaRegistry>(await reader.FindAsync(cancellationToken));
        string? thumbprint = null;
        if (registry.Spec.Tls is { } tls)
        {
            var pem = SecretText.Read(await reader.FindSecretAsync(tls.SecretName, cancellationToken), tls.Certificate);
            thumbprint = Certificate.ReadAllOrEmpty(pem).FirstOrDefault()?.Thumbprint;
        }

        return new HttpClient(CreateHandler(thumbprint))
        {
            BaseAddress = options.Registries.TryGetValue(key.ToString(), out var address)
                ? new Uri(address)
                : KarapaceRenderer.AddressOf(registry),
            Timeout = options.Timeout,
            DefaultRequestHeaders =
            {
                Authorization = await CreateAuthorizationAsync(reader, registry, cancellationToken),
            },
        };
    }

    private static async Task<AuthenticationHeaderValue?> CreateAuthorizationAsync(
        ServerResourceReader reader,
        SchemaRegistry registry,
        CancellationToken cancellationToken
    )
    {
        if (registry.Spec.Authentication?.Users?.SecretKeyRef is not { } users)
            return null;
        var secret = await reader.FindSecretAsync(users.Name, cancellationToken);
        var admin = RegistryUsers.FindAdmin(SecretText.Read(secret, users.Key))
            ?? throw reader.Failure(
                $"key {users.Key} of Secret {users.Name} has no user with the role {RegistryUsers.AdminRole}"
            );
        var pair = Encoding.UTF8.GetBytes($"{admin.Name}:{admin.Password.Reveal()}");
        return new AuthenticationHeaderValue("Basic", Convert.ToBase64String(pair));
    }

    private SocketsHttpHandler CreateHandler(string? thumbprint)
    {
        var handler = HttpHandlers.ForPods(forwarder);
        // The compatibility level takes one request per subject, so the concurrency is limited.
        handler.MaxConnectionsPerServer = 4;
        handler.SslOptions.RemoteCertificateValidationCallback = (_, presented, _, _) =>
            thumbprint is not null && presented?.GetCertHashString(HashAlgorithmName.SHA256) == thumbprint;
        return handler;
    }
}
