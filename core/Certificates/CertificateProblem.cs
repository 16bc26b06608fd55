namespace GitOpsKafka.Core.Certificates;

/// <summary>Explains why certificates cannot reach the desired state, and how to fix it. Immutable.</summary>
/// <param name="Code">The rule ID, such as <c>CERT-001</c>.</param>
public sealed record CertificateProblem(string Code, string Message)
{
    public override string ToString() => $"{Message}  [{Code}]";
}
