namespace GitOpsKafka.Core.Certificates;

/// <summary>
/// A certificate with its private key and intermediate certificates. Immutable. Its string form never contains the key.
/// </summary>
/// <param name="Chain">The chain, with the leaf certificate first.</param>
public sealed record IssuedCertificate(PrivateKeyPem Key, ImmutableArray<Certificate> Chain)
{
    public Certificate Certificate => Chain[0];

    public string ChainPem => string.Concat(Chain.Select(certificate => certificate.Pem));

    /// <returns>Null unless the key is readable and belongs to the first certificate.</returns>
    internal static IssuedCertificate? TryCreate(PrivateKeyPem? key, ImmutableArray<Certificate> chain)
    {
        if (key is null || chain.IsEmpty)
            return null;
        using var signingKey = SigningKey.TryRead(key);
        return signingKey?.PublicKey == chain[0].PublicKey ? new IssuedCertificate(key, chain) : null;
    }

    /// <summary>
    /// Returns the key and the chain as one text, which is a Kafka keystore of type PEM. Source:
    /// https://cwiki.apache.org/confluence/display/KAFKA/KIP-651+-+Support+PEM+format+for+SSL+certificates+and+private+key.
    /// </summary>
    public string RevealKeystore() => Key.Reveal() + ChainPem;

    public override string ToString() => Certificate.ToString();
}
