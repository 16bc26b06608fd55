using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// One step for the certificates of a cluster, which writes one Secret. A closed hierarchy. Immutable.
/// </summary>
/// <remarks>
/// The names of the nested types are published as the reasons of Kubernetes events, so they must not change.
/// </remarks>
public abstract record CertificateStep
{
    private CertificateStep() { }

    /// <summary>Returns a one-line description for logs and events.</summary>
    public abstract string Describe();

    /// <summary>Creates the first CA of its kind.</summary>
    /// <param name="UserProvided">The user-provided CA to adopt, or null to generate a CA.</param>
    public sealed record MakeAuthority(CaKind Kind, CertificateAuthority? UserProvided) : CertificateStep
    {
        public override string Describe() =>
            UserProvided is null
                ? $"generate the {CaName(Kind)}"
                : $"adopt the user-provided {CaName(Kind)} {UserProvided}";
    }

    /// <summary>
    /// Recreates the deleted key Secret of a CA whose certificates are still in use, without a key, so that a rotation
    /// can begin.
    /// </summary>
    /// <param name="Certificate">The certificate of the lost CA.</param>
    public sealed record NoteLostKey(CaKind Kind, Certificate Certificate) : CertificateStep
    {
        public override string Describe() =>
            $"the key of the {CaName(Kind)} {Certificate} is lost: rotating to a new CA";
    }

    /// <summary>
    /// Starts a rotation by adding the next CA, which will be trusted but does not issue certificates yet.
    /// </summary>
    /// <param name="UserProvided">The user-provided CA to adopt, or null to generate a CA.</param>
    /// <param name="Request">The rotation request that this step handles, if any.</param>
    public sealed record PrepareAuthority(
        CaKind Kind,
        CertificateAuthority? UserProvided,
        string? Request,
        string Reason
    ) : CertificateStep
    {
        public override string Describe() => $"prepare a new {CaName(Kind)}: {Reason}";
    }

    /// <summary>Makes the next CA the issuing CA.</summary>
    public sealed record PromoteAuthority(CaKind Kind) : CertificateStep
    {
        public override string Describe() => $"switch to the new {CaName(Kind)} for issuing certificates";
    }

    /// <summary>Publishes the trusted CAs.</summary>
    public sealed record PublishTrust(CaKind Kind, ImmutableArray<Certificate> Certificates) : CertificateStep
    {
        public override string Describe() =>
            $"publish the trusted {CaName(Kind)} certificates: {string.Join("; ", Certificates)}";
    }

    /// <summary>
    /// Issues certificates for the nodes of one StatefulSet or for the operator, and updates their truststores.
    /// </summary>
    public sealed record IssueLeaves(string StatefulSet, ImmutableArray<LeafRequest> Leaves) : CertificateStep
    {
        public override string Describe() =>
            $"issue certificates: {string.Join(", ", Leaves.Select(leaf => $"{leaf.Node.Pod} ({leaf.Reason})"))}";
    }

    /// <summary>
    /// Updates only the truststores of one StatefulSet or of the operator. The certificates stay, because the key that
    /// could issue new ones is lost, or because the issuing CAs are unchanged.
    /// </summary>
    public sealed record HandOutTrust(string StatefulSet) : CertificateStep
    {
        public override string Describe() => $"update the truststores of {StatefulSet} and keep its certificates";
    }

    /// <summary>
    /// Copies the current user-provided listener certificates into the Secret of one StatefulSet. The nodes keep their
    /// own certificates.
    /// </summary>
    public sealed record TakeCertificates(string StatefulSet) : CertificateStep
    {
        public override string Describe() => $"copy the user-provided listener certificates to {StatefulSet}";
    }

    private static string CaName(CaKind kind) => $"{CertificateSecrets.KindName(kind)} CA";
}

/// <summary>A request for a new leaf certificate.</summary>
/// <param name="Reason">Why the certificate must be issued or replaced.</param>
public sealed record LeafRequest(NodeNames Node, string Reason);
