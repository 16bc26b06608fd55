namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>The rest of a move that spans several commits. Immutable.</summary>
/// <param name="DueAt">The index of the step that the follow-up belongs to.</param>
/// <param name="Topic">What stays open until then, such as an outage.</param>
internal sealed record FollowUp(int DueAt, string Topic, Func<Chain, Chain> Apply);
