using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>The live node certificates of one StatefulSet, as read from their Secret. Immutable.</summary>
public sealed record LiveLeafCertificates
{
    public static LiveLeafCertificates None { get; } = new();

    /// <summary>
    /// The certificate of each pod. A certificate that is unreadable or does not match its key is omitted, so that it
    /// is reissued.
    /// </summary>
    public ImmutableSortedDictionary<string, IssuedCertificate> Pods { get; private init; } =
        ImmutableSortedDictionary.Create<string, IssuedCertificate>(StringComparer.Ordinal);

    /// <summary>The previous certificates of each pod, newest first.</summary>
    public ImmutableDictionary<string, ImmutableArray<Certificate>> Previous { get; private init; } = [];

    /// <summary>The copy of the user-provided certificate of each listener that has one.</summary>
    public ImmutableSortedDictionary<string, IssuedCertificate> Listeners { get; private init; } =
        ImmutableSortedDictionary.Create<string, IssuedCertificate>(StringComparer.Ordinal);

    /// <summary>The truststore for authenticating nodes, as the PEM text in the Secret.</summary>
    public string? ClusterTrust { get; private init; }

    /// <summary>The truststore for authenticating clients, as the PEM text in the Secret.</summary>
    public string? ClientsTrust { get; private init; }

    /// <summary>When <see cref="ClusterTrust"/> last changed.</summary>
    public DateTimeOffset TrustedSince { get; private init; } = DateTimeOffset.MinValue;

    public string Version { get; private init; } = "";

    internal static LiveLeafCertificates FromSecret(KubeObject? secret)
    {
        if (secret is null)
            return None;
        var pods = ReadAll(secret, CertificateSecrets.KeystoreFile(""));
        return new LiveLeafCertificates
        {
            Pods = pods,
            Previous = pods.Keys.ToImmutableDictionary(
                pod => pod,
                pod => SecretText.ReadCertificates(secret, CertificateSecrets.PreviousCertificatesFile(pod)),
                StringComparer.Ordinal
            ),
            Listeners = ReadAll(secret, CertificateSecrets.ListenerFile("")),
            ClusterTrust = SecretText.Read(secret, CertificateSecrets.ClusterTrustFile),
            ClientsTrust = SecretText.Read(secret, CertificateSecrets.ClientsTrustFile),
            TrustedSince = CertificateAnnotations.ReadTrustedSince(secret),
            Version = secret.ResourceVersion,
        };
    }

    /// <returns>The certificates, keyed by file name without the suffix.</returns>
    private static ImmutableSortedDictionary<string, IssuedCertificate> ReadAll(KubeObject secret, string suffix)
    {
        var files = secret.At("data") is { ValueKind: System.Text.Json.JsonValueKind.Object } data
            ? data.EnumerateObject().Select(file => file.Name)
            : [];
        return files
            .Where(file => file.EndsWith(suffix, StringComparison.Ordinal))
            .Select(file => (Name: file[..^suffix.Length], Leaf: Read(SecretText.Read(secret, file))))
            .Where(entry => entry.Leaf is not null)
            .ToImmutableSortedDictionary(entry => entry.Name, entry => entry.Leaf!, StringComparer.Ordinal);
    }

    private static IssuedCertificate? Read(string? keystore) =>
        keystore?.Split("-----BEGIN CERTIFICATE") is [var key, ..]
            ? IssuedCertificate.TryCreate(new PrivateKeyPem(key), Certificate.ReadAllOrEmpty(keystore))
            : null;
}
