using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Rules;

/// <summary>
/// One rule: its documentation and its check. The check is pure, so the same input produces the same findings.
/// Immutable.
/// </summary>
internal sealed class Rule
{
    private readonly Func<RuleInput, IEnumerable<Finding>> _check;

    private Rule(RuleInfo info, Func<RuleInput, IEnumerable<Finding>> check) => (Info, _check) = (info, check);

    public RuleInfo Info { get; }

    /// <summary>The CEL constraints that enforce the rule in the CRD schema.</summary>
    public ImmutableArray<CelConstraint> SchemaConstraints { get; private init; } = [];

    /// <summary>
    /// The CEL constraints that enforce the rule in an admission policy. <c>self</c> is always the whole object. On
    /// delete, it is the object that is being deleted.
    /// </summary>
    public ImmutableArray<CelConstraint> PolicyConstraints { get; private init; } = [];

    /// <summary>
    /// Creates a rule that validates the new object. The check may read the input's old object, which is the same as
    /// the new object when the old object itself is validated.
    /// </summary>
    public static Rule State<T>(
        string id,
        Severity severity,
        string title,
        string why,
        Func<T, RuleInput, IEnumerable<Finding>> check
    )
        where T : Resource =>
        new(Describe<T>(id, severity, RuleMoment.State, title, why), input =>
            input.New is T subject ? check(subject, input) : []
        );

    /// <summary>
    /// Creates a rule that validates the change from the old to the new object. <see cref="Ratchet"/> never downgrades
    /// its violations.
    /// </summary>
    public static Rule Transition<T>(
        string id,
        Severity severity,
        string title,
        string why,
        Func<T, T, RuleInput, IEnumerable<Finding>> check
    )
        where T : Resource =>
        new(Describe<T>(id, severity, RuleMoment.Transition, title, why), input =>
            input is { Old: T old, New: T subject, IsRevert: false } ? CheckTransition(check, old, subject, input) : []
        );

    public static Rule Delete<T>(
        string id,
        Severity severity,
        string title,
        string why,
        Func<T, RuleInput, IEnumerable<Finding>> check
    )
        where T : Resource =>
        new(Describe<T>(id, severity, RuleMoment.Delete, title, why), input =>
            input is { Old: T subject, New: null } ? check(subject, input) : []
        );

    /// <summary>
    /// Creates a state rule that an admission policy also enforces, and that reports the path and the text of the
    /// constraint.
    /// </summary>
    public static Rule Forbid<T>(
        string id,
        string title,
        string why,
        Func<T, bool> isViolated,
        CelConstraint constraint
    )
        where T : Resource =>
        State<T>(id, Severity.Deny, title, why, (subject, _) => isViolated(subject) ? [constraint.ToFinding()] : [])
            .InPolicy(constraint);

    /// <summary>Like <see cref="Forbid{T}"/>, but for the change from the old to the new object.</summary>
    public static Rule ForbidChange<T>(
        string id,
        string title,
        string why,
        Func<T, T, bool> isViolated,
        CelConstraint constraint
    )
        where T : Resource =>
        Transition<T>(id, Severity.Deny, title, why, (old, subject, _) =>
                isViolated(old, subject) ? [constraint.ToFinding()] : []
            )
            .InPolicy(constraint);

    /// <summary>Returns a copy of a rule whose check accepts any resource, restricted to these kinds.</summary>
    public Rule For(params ImmutableArray<string> kinds) =>
        new(Info with { Kinds = kinds }, input => kinds.Contains(input.Subject.GetType().Name) ? _check(input) : []);

    /// <summary>Returns a copy of a rule whose check accepts any resource, restricted to the matching kinds.</summary>
    public Rule For(Func<KindDefinition, bool> predicate) =>
        For([.. ResourceKinds.All.Where(predicate).Select(kind => kind.Name)]);

    /// <summary>
    /// Returns a copy of the rule that the CRD schema also enforces. No constraints are needed if the type of the field
    /// already enforces it.
    /// </summary>
    public Rule InSchema(params ImmutableArray<CelConstraint> constraints) =>
        new(Info with { Tier = RuleTier.Schema }, _check) { SchemaConstraints = constraints };

    /// <summary>
    /// Returns a copy of the rule that an admission policy also enforces. A policy can depend on the requester, but
    /// an installation without cluster-scoped objects has none.
    /// </summary>
    public Rule InPolicy(params ImmutableArray<CelConstraint> constraints) =>
        new(Info with { Tier = RuleTier.Policy }, _check) { PolicyConstraints = constraints };

    /// <summary>Returns a copy of the rule whose existing warnings a plan lists if it restarts pods.</summary>
    public Rule ConcerningRestarts() =>
        new(Info with { ConcernsRestarts = true }, _check)
        {
            SchemaConstraints = SchemaConstraints,
            PolicyConstraints = PolicyConstraints,
        };

    /// <summary>Returns the violations of the rules, in rule order.</summary>
    public static List<Violation> Evaluate(IEnumerable<Rule> rules, RuleInput input)
    {
        var violations = new List<Violation>();
        foreach (var rule in rules)
        {
            foreach (var finding in rule._check(input))
                violations.Add(finding.ToViolation(rule.Info.Id, rule.Info.Severity));
        }

        return violations;
    }

    /// <summary>
    /// Returns the findings that apply to the change both from the live object and from the last applied spec.
    /// </summary>
    private static IEnumerable<Finding> CheckTransition<T>(
        Func<T, T, RuleInput, IEnumerable<Finding>> check,
        T old,
        T subject,
        RuleInput input
    )
        where T : Resource
    {
        var findings = check(old, subject, input);
        if (!findings.Any())
            return [];
        return LastAppliedResource.Of(old) is T lastApplied
            ? FilterToPathsOf(check(lastApplied, subject, input), findings)
            : findings;
    }

    private static IEnumerable<Finding> FilterToPathsOf(IEnumerable<Finding> others, IEnumerable<Finding> findings)
    {
        var paths = others.Select(finding => finding.Path).ToHashSet();
        return findings.Where(finding => paths.Contains(finding.Path));
    }

    private static RuleInfo Describe<T>(string id, Severity severity, RuleMoment moment, string title, string why) =>
        new(id, severity, [typeof(T).Name], moment, title, why);
}
