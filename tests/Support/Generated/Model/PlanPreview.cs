using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>What <c>gitopskafka plan --with-kafka</c> reports for a commit. Immutable.</summary>
/// <param name="Rejections">The errors and denials for which the commit, or a change in it, will be rejected.</param>
/// <param name="Risk">The highest risk as the command prints it, such as <c>safe</c> or <c>data loss</c>.</param>
internal sealed record PlanPreview(Plan Plan, ImmutableArray<string> Rejections, string Risk)
{
    /// <summary>The warnings of the rules for the resources that the plan changes.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>The servers that did not respond, and the risks that the plan could not rule out.</summary>
    public ImmutableArray<string> Unchecked { get; init; } = [];

    /// <summary>Those of the rejections that Kafka, a registry or Kafka Connect will make.</summary>
    public ImmutableArray<string> ServerRejections { get; init; } = [];

    public ImmutableArray<FollowUp> FollowUps { get; init; } = [];
}
