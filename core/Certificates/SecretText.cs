namespace GitOpsKafka.Core.Certificates;

/// <summary>Reads the data of a Secret as text. Pure.</summary>
public static class SecretText
{
    /// <returns>Null if the entry is missing or is not valid base64.</returns>
    public static string? Read(KubeObject? secret, string file)
    {
        var encoded = secret?.At("data")?.Text(file);
        var bytes = new byte[encoded?.Length ?? 0];
        return encoded is not null && Convert.TryFromBase64String(encoded, bytes, out var length)
            ? Encoding.UTF8.GetString(bytes, 0, length)
            : null;
    }

    /// <inheritdoc cref="Certificate.ReadAllOrEmpty"/>
    public static ImmutableArray<Certificate> ReadCertificates(KubeObject? secret, string file) =>
        Certificate.ReadAllOrEmpty(Read(secret, file));

    public static PrivateKeyPem? ReadPrivateKey(KubeObject? secret, string file) =>
        Read(secret, file) is { } pem ? new PrivateKeyPem(pem) : null;
}
