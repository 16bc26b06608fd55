using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Opens connections to an external cluster. For each one, it reads the mounted Secrets again, so that a rotation needs
/// no restart, and it checks the cluster ID. Thread-safe.
/// </summary>
internal sealed class ExternalConnector(ExternalTarget target, TimeProvider time)
{
    private readonly ClusterPin _pin = new(target.Resource, target.ClusterId);

    public ConnectionSecurity Security { get; } = new(() => Resolve(target), time);

    /// <exception cref="ConnectionException">A Secret is missing or malformed, or the connection failed.</exception>
    /// <exception cref="ServerApiException">The broker belongs to another cluster.</exception>
    public async Task<BrokerSession> OpenAsync(BrokerView broker, CancellationToken cancellationToken) =>
        await _pin.AdmitAsync(broker, await Security.OpenAsync(broker, cancellationToken), cancellationToken);

    /// <summary>The ambient identity is that of this pod, which runs in the namespace of its resource.</summary>
    private static ResolvedConnection Resolve(ExternalTarget target) =>
        new ConnectionSecrets(name => ReadSecret(target.SecretsFolder, name)).Resolve(
            target.Connection,
            allowsAmbientIdentity: true
        );

    private static Dictionary<string, string>? ReadSecret(string root, string name)
    {
        var folder = new DirectoryInfo(Path.Combine(root, name));
        try
        {
            return folder.Exists
                ? folder
                    .EnumerateFiles()
                    .ToDictionary(file => file.Name, file => File.ReadAllText(file.FullName), StringComparer.Ordinal)
                : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ConnectionException(
                ConnectionFailure.SecretNotFound,
                $"cannot read Secret {name}: {failure.Message}",
                failure
            );
        }
    }
}
