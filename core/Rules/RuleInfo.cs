namespace GitOpsKafka.Core.Rules;

/// <summary>The description of a rule, as the documentation lists it. Immutable.</summary>
/// <param name="Id">The stable, unique id, such as <c>KT-08</c>.</param>
/// <param name="Severity">
/// The highest severity that the rule reports. Some findings of a denying rule are only warnings.
/// </param>
/// <param name="Kinds">The kinds that the rule validates.</param>
/// <param name="Title">The condition that must hold, in a few words.</param>
/// <param name="Why">The consequence of a violation, on one line.</param>
public sealed record RuleInfo(
    string Id,
    Severity Severity,
    ImmutableArray<string> Kinds,
    RuleMoment Moment,
    string Title,
    string Why
)
{
    public RuleTier Tier { get; init; }

    /// <summary>Whether a rule that only warns describes harm that occurs when a pod restarts.</summary>
    internal bool ConcernsRestarts { get; init; }
}

/// <summary>What enforces a rule while the webhook is unavailable, to the extent that CEL can express it.</summary>
public enum RuleTier
{
    /// <summary>Only the webhook enforces the rule.</summary>
    Webhook,

    /// <summary>The API server also enforces the rule through the CRD schema.</summary>
    Schema,

    /// <summary>The API server also enforces the rule through an admission policy.</summary>
    Policy,
}

/// <summary>The operations that a rule validates.</summary>
public enum RuleMoment
{
    /// <summary>The rule validates the new object, on create and update.</summary>
    State,

    /// <summary>The rule validates the change from the old to the new object, on update.</summary>
    Transition,

    /// <summary>The rule validates the object that is being deleted.</summary>
    Delete,
}
