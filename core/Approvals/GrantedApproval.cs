namespace GitOpsKafka.Core.Approvals;

/// <summary>An approval that counts, because the running reconciler has seen it arrive. Immutable.</summary>
/// <param name="Value">The value of the annotation <c>gitopskafka.io/approve</c>.</param>
/// <param name="By">
/// The user, or the author of the commit. Without the webhook, a field manager replaces the user.
/// </param>
public sealed record GrantedApproval(string Value, string By)
{
    public bool Covers(string result) => Approval.Parse(Value)?.Covers(result) == true;
}
