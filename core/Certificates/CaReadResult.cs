namespace GitOpsKafka.Core.Certificates;

/// <summary>The result of reading a CA. A closed hierarchy. Immutable.</summary>
public closed record CaReadResult
{
    public sealed record Usable(CertificateAuthority Ca) : CaReadResult;

    /// <param name="Problems">Every problem that was found, at least one.</param>
    /// <param name="Certificates">The certificates that could be read. May be empty.</param>
    public sealed record Unusable(ImmutableArray<CertificateProblem> Problems, ImmutableArray<Certificate> Certificates)
        : CaReadResult;
}
