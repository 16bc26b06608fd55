using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Handles user-provided listener certificates, which are copied into the Secret of the nodes. Kafka needs the key and
/// the chain in one file, with the key in PKCS#8 format, which cert-manager does not write by default. The copy also
/// lets nodes restart after the user's Secret is deleted. Pure.
/// </summary>
internal static class ListenerCertificates
{
    /// <summary>
    /// Reads the current user-provided certificate of each listener, and omits those that nodes could not load.
    /// </summary>
    /// <param name="secret">Returns the Secret with the given name, or null if it does not exist.</param>
    public static ImmutableDictionary<string, IssuedCertificate> Read(
        DesiredCertificates desired,
        Func<string, KubeObject?> secret
    ) =>
        desired
            .Nodes.SelectMany(nodes => nodes.Listeners)
            .Select(listener => (listener.Key, Certificate: Read(secret(listener.Value.SecretName), listener.Value)))
            .Where(listener => listener.Certificate is not null)
            .ToImmutableDictionary(listener => listener.Key, listener => listener.Certificate!, StringComparer.Ordinal);

    /// <summary>
    /// Returns the certificate that nodes must serve on each listener: the user-provided certificate, or else its last
    /// copy.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, IssuedCertificate>> Effective(
        CertificateGroup nodes,
        CertificateState state
    ) =>
        from listener in nodes.Listeners.Keys
        let certificate = state.UserProvided.GetValueOrDefault(listener)
            ?? state.Leaves[nodes.StatefulSet].Listeners.GetValueOrDefault(listener)
        where certificate is not null
        select KeyValuePair.Create(listener, certificate!);

    /// <returns>
    /// Null if the copies are up to date. This step never changes a truststore: a new truststore is delivered only with
    /// new node certificates, which prove that the nodes have loaded it.
    /// </returns>
    public static CertificateStep.TakeCertificates? Next(DesiredCertificates desired, CertificateState state) =>
        desired
            .Nodes.Where(nodes =>
                !LeafPlanning.HasTrustChanged(state.Leaves[nodes.StatefulSet], state)
                && !ComparisonKeys(Effective(nodes, state))
                    .SequenceEqual(ComparisonKeys(state.Leaves[nodes.StatefulSet].Listeners), StringComparer.Ordinal)
            )
            .Select(nodes => new CertificateStep.TakeCertificates(nodes.StatefulSet))
            .FirstOrDefault();

    public static IEnumerable<CertificateProblem> Problems(DesiredCertificates desired, CertificateState state) =>
        from nodes in desired.Nodes
        from listener in nodes.Listeners
        where !state.UserProvided.ContainsKey(listener.Key)
        let source = listener.Value
        select new CertificateProblem(
            "CERT-013",
            $"Secret {source.SecretName} has no usable certificate for listener {listener.Key}: "
                + $"put the certificate, followed by its intermediates, in {source.Certificate} and the unencrypted "
                + $"key in {source.Key}, both in PEM format"
        );

    /// <summary>Returns the value for <see cref="CertificatePlan.WaitingFor"/>.</summary>
    public static string? DescribeMissing(DesiredCertificates desired, CertificateState state) =>
        (
            from nodes in desired.Nodes
            from name in nodes.Listeners.Keys
            where !Effective(nodes, state).Any(listener => listener.Key == name)
            select $"the certificate of listener {name} in Secret {nodes.Listeners[name].SecretName}"
        ).FirstOrDefault();

    /// <summary>
    /// Reads one certificate and its key. Java rejects a chain that has duplicates, or in which a certificate is not
    /// followed by its issuer.
    /// </summary>
    private static IssuedCertificate? Read(KubeObject? secret, CertificateAndKey source)
    {
        ImmutableArray<Certificate> chain = [.. SecretText.ReadCertificates(secret, source.Certificate).Distinct()];
        if (
            chain.IsEmpty
            || SecretText.ReadPrivateKey(secret, source.Key) is not { } pem
            || chain.Zip(chain.Skip(1)).Any(pair => pair.First.Issuer != pair.Second.Subject)
        )
            return null;
        using var key = SigningKey.TryRead(pem);
        return key is not null && key.PublicKey == chain[0].PublicKey
            ? new IssuedCertificate(key.ToPkcs8(), chain)
            : null;
    }

    private static IEnumerable<string> ComparisonKeys(
        IEnumerable<KeyValuePair<string, IssuedCertificate>> certificates
    ) => certificates.Select(listener => $"{listener.Key} {listener.Value.ChainPem}");
}
