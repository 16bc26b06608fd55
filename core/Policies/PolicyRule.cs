namespace GitOpsKafka.Core.Policies;

/// <summary>Creates the rules that check a resource against the policies that apply to it. Pure.</summary>
internal static class PolicyRule
{
    public const string Labels = "PO-02";
    public const string Names = "PO-03";
    public const string Size = "PO-04";
    public const string Config = "PO-05";
    public const string Backup = "PO-06";
    public const string Budget = "PO-07";
    public const string Quotas = "PO-09";
    public const string Acls = "PO-10";
    public const string Compatibility = "PO-12";

    /// <summary>The rule that adds up the topics of a commit. It validates the owner of the budget.</summary>
    public const string BudgetTotal = "PO-08";

    /// <summary>The ids of the rules for dependents, which an exception can waive.</summary>
    public static ImmutableArray<string> Ids { get; } =
    [Labels, Names, Size, Config, Backup, Budget, Quotas, Acls, Compatibility];

    /// <summary>
    /// Creates a rule whose check runs once for each policy, which sets the severity of its findings.
    /// </summary>
    public static Rule For<T>(
        string id,
        string title,
        string why,
        Func<T, AppliedPolicy, RuleInput, IEnumerable<Finding>> check
    )
        where T : Resource =>
        Rule.State<T>(id, Severity.Deny, title, why, (resource, input) => CheckEachPolicy(id, resource, input, check));

    /// <summary>Creates the rule for the names of one kind.</summary>
    public static Rule ForNames<T>(Func<T, AppliedPolicy, string?> patternOf, Func<T, (FieldPath, string)> nameOf)
        where T : Resource =>
        For<T>(
            Names,
            "Names match the pattern of each policy",
            "A name cannot be changed later, and ACLs and dashboards rely on the convention.",
            (resource, policy, _) =>
                patternOf(resource, policy) is { } pattern
                && nameOf(resource) is var (path, name)
                && !PolicyPatterns.Matches(pattern, name)
                    ? [Finding.Invalid(path, Print.Value(name), $"must match the pattern {pattern}")]
                    : []
        );

    /// <summary>
    /// Returns whether a resource has an exception for a rule. Unlike for other rules, an expired one never counts,
    /// because <see cref="PolicyChecks.FindExisting"/> recognizes the violations that are older than the expiry.
    /// </summary>
    public static bool HasException(Resource resource, string id, DateTimeOffset? time) =>
        FindException(resource, id) is { } exception && !SeverityPolicy.HasExpired(exception, time);

    public static RuleException? FindException(Resource resource, string id) =>
        SeverityPolicy
            .ExceptionsOf(resource)
            .Select(entry => entry.Exception)
            .FirstOrDefault(exception => exception.Rule == id && exception.LastDay is not null);

    private static List<Finding> CheckEachPolicy<T>(
        string id,
        T resource,
        RuleInput input,
        Func<T, AppliedPolicy, RuleInput, IEnumerable<Finding>> check
    )
        where T : Resource
    {
        var findings = new List<Finding>();
        foreach (var policy in AppliedPolicy.For(resource, input.Related))
        {
            foreach (var finding in check(resource, policy, input))
                findings.AddRange(Attribute(finding, policy, HasException(resource, id, input.Time)));
        }

        return findings;
    }

    /// <summary>
    /// The remark is separate, so that an existing violation stays the same with and without the exception.
    /// </summary>
    private static IEnumerable<Finding> Attribute(Finding finding, AppliedPolicy policy, bool hasException)
    {
        yield return policy.Attribute(finding, hasException && policy.Policy.AllowExceptions);
        if (hasException && !policy.Policy.AllowExceptions)
            yield return Finding
                .Remark(finding.Path, $"policy {Print.Value(policy.Policy.Name)} allows no exceptions")
                .AsWarning();
    }
}
