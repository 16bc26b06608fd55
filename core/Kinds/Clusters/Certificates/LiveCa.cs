using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>The live state of one CA of a cluster, as read from its Secrets. Immutable.</summary>
public sealed record LiveCa
{
    /// <summary>The issuing CA, or null if its Secret does not exist.</summary>
    public CaReadResult? Current { get; internal init; }

    /// <summary>The CA that takes over after every node trusts it. Null unless a rotation is in progress.</summary>
    public CertificateAuthority? Next { get; private init; }

    /// <summary>
    /// The certificate with which the previous CA cross-signed the current CA, or null if there is none.
    /// </summary>
    public Certificate? CrossSigned { get; private init; }

    /// <summary>The CA in the user-provided Secret, or null if that Secret does not exist.</summary>
    public CaReadResult? UserProvided { get; private init; }

    /// <summary>The published trusted CAs, or null if none are published.</summary>
    public ImmutableArray<Certificate>? Trust { get; private init; }

    /// <summary>
    /// The most recently trusted CAs. This is <see cref="Trust"/>, unless its Secret was deleted or edited manually, in
    /// which case it is the truststore that the nodes received.
    /// </summary>
    public ImmutableArray<Certificate> LastTrust { get; internal init; } = [];

    /// <summary>
    /// The valid certificates that depend on a CA whose key is lost: node certificates, or the certificates of clients
    /// CAs. Empty if the current CA can issue certificates, or if replacing the CA could not break anything.
    /// </summary>
    public ImmutableArray<Certificate> OrphanedCertificates { get; internal init; } = [];

    /// <summary>When a CA was last added to <see cref="Trust"/>.</summary>
    public DateTimeOffset TrustedSince { get; private init; }

    /// <summary>The last rotation request for which a key was generated. It is written together with that key.</summary>
    public string? HandledRequest { get; private init; }

    /// <summary>The resource version of the key Secret, or empty if the Secret does not exist.</summary>
    public string KeyVersion { get; private init; } = "";

    /// <summary>The resource version of the trust Secret, or empty if the Secret does not exist.</summary>
    public string TrustVersion { get; private init; } = "";

    public CertificateAuthority? UsableCa => (Current as CaReadResult.Usable)?.Ca;

    internal CertificateAuthority? ProvidedCa => (UserProvided as CaReadResult.Usable)?.Ca;

    /// <summary>
    /// The certificate of the current CA, even if the CA is unusable. Null if no certificate can be read.
    /// </summary>
    public Certificate? Certificate =>
        Current is CaReadResult.Unusable unusable ? unusable.Certificates.FirstOrDefault() : UsableCa?.Certificate;

    /// <summary>The current CA exactly as it appears in its Secret, even if it is unusable.</summary>
    internal string CertificateText { get; private init; } = "";

    /// <inheritdoc cref="CertificateText"/>
    internal PrivateKeyPem? Key { get; private init; }

    /// <summary>Whether another field manager wrote the published trusted CAs.</summary>
    internal bool IsTrustModifiedExternally { get; private init; }

    internal string TrustPem => string.Concat((Trust ?? []).Select(certificate => certificate.Pem));

    /// <param name="secret">Returns the Secret with the given name, or null if it does not exist.</param>
    internal static LiveCa FromSecrets(
        DesiredCertificates desired,
        CaKind kind,
        Func<string, KubeObject?> secret,
        DateTimeOffset now
    )
    {
        var keySecret = secret(CertificateSecrets.KeySecretName(desired.Cluster, kind));
        var trustSecret = secret(CertificateSecrets.TrustSecretName(desired.Cluster, kind));
        var provided = desired.UserProvidedCaSecrets.TryGetValue(kind, out var name) ? secret(name) : null;
        return new LiveCa
        {
            Current = Read(keySecret, CertificateSecrets.CertificateFile, CertificateSecrets.KeyFile, now),
            CertificateText = SecretText.Read(keySecret, CertificateSecrets.CertificateFile) ?? "",
            Key = SecretText.ReadPrivateKey(keySecret, CertificateSecrets.KeyFile),
            Next = (
                Read(keySecret, CertificateSecrets.NextCertificateFile, CertificateSecrets.NextKeyFile, now)
                as CaReadResult.Usable
            )?.Ca,
            CrossSigned = SecretText.ReadCertificates(keySecret, CertificateSecrets.CrossSignedFile).FirstOrDefault(),
            UserProvided = ReadUserProvided(provided, now),
            Trust = trustSecret is null
                ? null
                : SecretText.ReadCertificates(trustSecret, CertificateSecrets.CertificateFile),
            IsTrustModifiedExternally =
                trustSecret is not null
                && !FieldOwners.ManagersOf(trustSecret, $"data[{CertificateSecrets.CertificateFile}]").IsEmpty,
            TrustedSince = CertificateAnnotations.ReadTrustedSince(trustSecret),
            HandledRequest = keySecret?.Annotation(CertificateAnnotations.HandledRequests),
            KeyVersion = keySecret?.ResourceVersion ?? "",
            TrustVersion = trustSecret?.ResourceVersion ?? "",
        };
    }

    /// <summary>
    /// Also reads a Secret of the type <c>kubernetes.io/tls</c>, as cert-manager writes it. Its <c>ca.crt</c> is the
    /// root of the chain, which <c>tls.crt</c> omits and which clients need.
    /// </summary>
    private static CaReadResult? ReadUserProvided(KubeObject? secret, DateTimeOffset now)
    {
        const string TlsCertificate = "tls.crt";
        const string TlsKey = "tls.key";
        if (secret?.At("data", CertificateSecrets.KeyFile) is not null || secret?.At("data", TlsKey) is null)
            return Read(secret, CertificateSecrets.CertificateFile, CertificateSecrets.KeyFile, now);
        var text = SecretText.Read(secret, TlsCertificate);
        var chain = Certificate.ReadAllOrEmpty(text);
        var roots = SecretText
            .ReadCertificates(secret, CertificateSecrets.CertificateFile)
            .Where(root =>
                !chain.Contains(root) && chain.Any(issued => !issued.IsSelfIssued && issued.Issuer == root.Subject)
            );
        return CertificateAuthority.Read(
            $"{text}\n{string.Concat(roots.Select(root => root.Pem))}",
            SecretText.ReadPrivateKey(secret, TlsKey),
            now,
            fileName: "tls"
        );
    }

    private static CaReadResult? Read(KubeObject? secret, string certificates, string key, DateTimeOffset now) =>
        secret is null
            ? null
            : CertificateAuthority.Read(
                SecretText.Read(secret, certificates),
                SecretText.ReadPrivateKey(secret, key),
                now
            );
}
