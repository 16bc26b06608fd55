using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Connections;

namespace GitOpsKafka.Clients.Bus;

/// <summary>
/// Provides the current TLS and SASL properties of an external event topic, which change when a mounted Secret is
/// updated. Thread-safe. See decision 0057.
/// </summary>
internal sealed class BusCredentials(BusOptions options, ILogger logger)
{
    /// <summary>The TLS properties of librdkafka that a resolved connection has no equivalent for.</summary>
    public static readonly string[] TlsTuning =
    [
        "ssl.cipher.suites",
        "ssl.crl.location",
        "ssl.curves.list",
        "ssl.sigalgs.list",
    ];

    private volatile IReadOnlyDictionary<string, string>? _lastRead;
    private volatile ClientSecurity? _security;

    /// <summary>Whether the credentials have changed since <see cref="RunUntilChangedAsync"/> last started.</summary>
    public bool HaveChanged { get; private set; }

    /// <summary>Returns the configured properties, with the current values of those for TLS and SASL.</summary>
    public Dictionary<string, string> ReadProperties()
    {
        var current = Reload() ?? options.Kafka;
        return options
            .Kafka.Where(property => !SecurityProperties.Contains(property.Key))
            .Concat(current.Where(property => SecurityProperties.Contains(property.Key)))
            .ToDictionary(StringComparer.Ordinal);
    }

    /// <summary>Converts the properties that librdkafka does not know, such as those of Java clients and MSK IAM.</summary>
    /// <returns>The properties for librdkafka, and the source of its tokens if a conversion was needed.</returns>
    /// <exception cref="KafkaException">A property is invalid, or a file is unreadable.</exception>
    public (Dictionary<string, string> Properties, ClientSecurity? Security) Resolve(
        IEnumerable<KeyValuePair<string, string>> config
    )
    {
        var properties = new Dictionary<string, string>(config, StringComparer.Ordinal);
        if (!SecurityProperties.NeedResolver(properties))
            return (properties, null);
        try
        {
            var connection = ClientPropertiesResolver.Resolve(properties);
            if (_security is not { } security || security.Connection != connection)
                _security = security = new ClientSecurity(connection, TimeProvider.System);
            var others = properties.Where(property =>
                !SecurityProperties.Contains(property.Key) || TlsTuning.Contains(property.Key, StringComparer.Ordinal)
            );
            return (security.Configure(others), security);
        }
        catch (ConnectionException failure)
        {
            throw new KafkaException(new Error(ErrorCode.Local_InvalidArg, failure.Message), failure);
        }
    }

    /// <summary>Runs a long-lived client until it ends, or until the credentials change.</summary>
    /// <param name="run">Runs the client. Its token is also canceled when the credentials change.</param>
    public Task RunUntilChangedAsync(
        Func<CancellationToken, Task> run,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        HaveChanged = false;
        var fingerprint = ReadFingerprint();
        return ClientSession.RunAsync(run, token => WaitForChangeAsync(fingerprint, time, token), cancellationToken);
    }

    private async Task WaitForChangeAsync(string fingerprint, TimeProvider time, CancellationToken cancellationToken)
    {
        do
        {
            await Task.Delay(options.CredentialsInterval, time, cancellationToken);
        } while (ReadFingerprint() == fingerprint);
        HaveChanged = true;
        logger.BusCredentialsChanged();
    }

    /// <returns>Null if the properties cannot change, or have never been read.</returns>
    private IReadOnlyDictionary<string, string>? Reload()
    {
        try
        {
            return _lastRead = options.ReadCurrentKafka?.Invoke();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            logger.BusCredentialsUnreadable(failure.Message);
            return _lastRead;
        }
    }

    /// <summary>Returns a digest of the security properties and of the files that they name.</summary>
    private string ReadFingerprint()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var properties = ReadProperties().Where(property => SecurityProperties.Contains(property.Key));
        foreach (var (name, value) in properties.OrderBy(property => property.Key, StringComparer.Ordinal))
        {
            hash.AppendData(Encoding.UTF8.GetBytes($"\0{name}={value}\0"));
            try
            {
                if (name.EndsWith(".location", StringComparison.Ordinal) && File.Exists(value))
                    hash.AppendData(ConnectionFiles.Read(value, name));
            }
            catch (ConnectionException failure)
            {
                logger.BusCredentialsUnreadable(failure.Message);
            }
        }

        return Convert.ToHexString(hash.GetHashAndReset());
    }
}
