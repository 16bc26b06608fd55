namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>The response that kubectl received for one write. Immutable.</summary>
/// <param name="Rejection">The rejection message, or null if the write was allowed.</param>
internal sealed record KubectlResponse(string? Rejection, string Warnings)
{
    public bool IsAllowed => Rejection is null;

    public override string ToString() => IsAllowed ? $"allowed: {Warnings}" : $"rejected: {Rejection}";
}
