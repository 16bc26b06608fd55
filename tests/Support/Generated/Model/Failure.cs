namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>Something that an oracle found wrong in one case of a campaign. Immutable.</summary>
/// <param name="Cause">
/// What is wrong, without the names and values of the case. A campaign groups its failures by this text.
/// </param>
/// <param name="Detail">The step, the objects and the values.</param>
internal sealed record Failure(string Cause, string Detail)
{
    public override string ToString() => $"{Cause}: {Detail}";
}
