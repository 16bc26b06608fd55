using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.PortForwarding;
using GitOpsKafka.Contracts;
using GitOpsKafka.Network;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Adapters.Registries;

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
        try
        {
            var live = await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken)
                ?? throw ConnectFailure(key, "the resource does not exist");
            var registry = ResourceJson.TryRead<SchemaRegistry>(live.Json)
                ?? throw ConnectFailure(key, "the live resource does not match the schema of its kind");
            var thumbprint = registry.Spec.Tls is { } tls
                ? Certificate
                    .ReadAllOrEmpty(await ReadSecretAsync(key, tls.SecretName, tls.Certificate, cancellationToken))
                    .FirstOrDefault()
                    ?.Thumbprint
                : null;
            return new HttpClient(CreateHandler(thumbprint))
            {
                BaseAddress = options.Registries.TryGetValue(key.ToString(), out var address)
                    ? new Uri(address)
                    : KarapaceRenderer.AddressOf(registry),
                Timeout = options.Timeout,
                DefaultRequestHeaders =
                {
                    Authorization = await CreateAuthorizationAsync(key, registry, cancellationToken),
                },
            };
        }
        catch (KubernetesApiException failure)
        {
            throw ConnectFailure(key, failure.Message, failure);
        }
    }

    private async Task<AuthenticationHeaderValue?> CreateAuthorizationAsync(
        ResourceKey key,
        SchemaRegistry registry,
        CancellationToken cancellationToken
    )
    {
        if (registry.Spec.Authentication?.Users?.SecretKeyRef is not { } users)
            return null;
        return
            RegistryUsers.FindAdmin(await ReadSecretAsync(key, users.Name, users.Key, cancellationToken)) is { } admin
            ? new AuthenticationHeaderValue(
                "Basic",
                Convert.ToBase64String(Encoding.UTF8.GetBytes($"{admin.Name}:{admin.Password.Reveal()}"))
            )
            : throw ConnectFailure(
                key,
                $"key {users.Key} of Secret {users.Name} has no user with the role {RegistryUsers.AdminRole}"
            );
    }

    private async Task<string?> ReadSecretAsync(
        ResourceKey key,
        string secretName,
        string secretKey,
        CancellationToken cancellationToken
    ) =>
        SecretText.Read(
            await kubernetes.GetAsync(
                new ObjectKey(ResourceType.Secrets, key.Namespace, secretName),
                cancellationToken
            ),
            secretKey
        );

    private SocketsHttpHandler CreateHandler(string? thumbprint)
    {
        var handler = HttpHandlers.ForPods(forwarder);
        // The compatibility level takes one request per subject, so the concurrency is limited.
        handler.MaxConnectionsPerServer = 4;
        handler.SslOptions.RemoteCertificateValidationCallback = (_, presented, _, _) =>
            thumbprint is not null && presented?.GetCertHashString(HashAlgorithmName.SHA256) == thumbprint;
        return handler;
    }

    private static ServerApiException ConnectFailure(ResourceKey key, string reason, Exception? cause = null) =>
        new(isRejection: false, $"connect to {key}: {reason}", cause) { Server = ISchemaRegistry.Server };
}
