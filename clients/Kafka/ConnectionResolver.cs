using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// Resolves the connection of a resource with the Secrets in the resource's own namespace. It caches nothing, so every
/// call returns the current credentials. Thread-safe.
/// </summary>
public sealed class ConnectionResolver(IKubernetesApi kubernetes, KafkaAdminOptions options)
{
    /// <param name="namespace">The namespace of the resource that contains the spec.</param>
    /// <exception cref="ServerApiException">
    /// The spec is invalid, or a Secret is missing, unreadable or malformed.
    /// <see cref="ServerApiException.ConnectionFailure"/> names the cause.
    /// </exception>
    public async Task<ResolvedConnection> ResolveAsync(
        string @namespace,
        KafkaConnectionSpec spec,
        CancellationToken cancellationToken
    )
    {
        var secrets = await ReadSecretsAsync(@namespace, spec.SecretNames(), cancellationToken);
        try
        {
            return secrets.Resolve(spec, options.AllowsAmbientIdentity(@namespace));
        }
        catch (ConnectionException failure)
        {
            throw ToAdminException(failure);
        }
    }

    /// <summary>Reads Secrets from one namespace. The result reports a missing Secret when it is used.</summary>
    /// <exception cref="ServerApiException">The API server did not respond, or denied access.</exception>
    public async Task<ConnectionSecrets> ReadSecretsAsync(
        string @namespace,
        IEnumerable<string> names,
        CancellationToken cancellationToken
    )
    {
        var secrets = new Dictionary<string, IReadOnlyDictionary<string, string>>(StringComparer.Ordinal);
        foreach (var name in names.Where(IsObjectName).Distinct(StringComparer.Ordinal))
        {
            try
            {
                var key = new ObjectKey(ResourceType.Secrets, @namespace, name);
                if (await kubernetes.GetAsync(key, cancellationToken) is { } secret)
                    secrets[name] = ReadData(secret);
            }
            catch (KubernetesApiException failure)
            {
                var message = $"cannot read Secret {name}: {failure.Message}";
                throw ToAdminException(new ConnectionException(ConnectionFailure.SecretNotFound, message, failure));
            }
        }

        return new ConnectionSecrets(name => secrets.GetValueOrDefault(name));
    }

    /// <summary>The name becomes part of a URL path, where it must not lead out of the namespace.</summary>
    private static bool IsObjectName(string name) =>
        name.Length > 0
        && char.IsAsciiLetterOrDigit(name[0])
        && name.All(character => char.IsAsciiLetterOrDigit(character) || character is '.' or '-');

    private static Dictionary<string, string> ReadData(KubeObject secret) =>
        secret.At("data") is { ValueKind: JsonValueKind.Object } data
            ? data.EnumerateObject()
                .Where(entry => entry.Value.ValueKind == JsonValueKind.String)
                .ToDictionary(
                    entry => entry.Name,
                    entry => Encoding.UTF8.GetString(entry.Value.GetBytesFromBase64()),
                    StringComparer.Ordinal
                )
            : [];

    private static ServerApiException ToAdminException(ConnectionException failure) =>
        new(isRejection: false, failure.Message, failure);
}
