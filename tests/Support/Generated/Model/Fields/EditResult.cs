namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>The result of the product's validation of a commit. Immutable.</summary>
/// <param name="Messages">The errors or denials, each of which ends with its rule id in brackets.</param>
internal sealed record EditResult(EditOutcome Outcome, ImmutableArray<string> Messages)
{
    /// <summary>The rule id of each warning about the commit.</summary>
    public ImmutableArray<string> WarningRules { get; init; } = [];

    /// <summary>The number of references to resources that the commit does not contain.</summary>
    public int MissingReferences => WarningRules.Count(rule => rule == "GEN-03");
}

internal enum EditOutcome
{
    Accepted,

    /// <summary>The commit is valid, but a rule denies the update or the deletion of a live resource.</summary>
    Denied,

    /// <summary>The commit is rejected, whatever is live.</summary>
    Invalid,
}
