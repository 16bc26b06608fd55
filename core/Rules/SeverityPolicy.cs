using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Rules;

/// <summary>
/// Determines the severity of a violation for a specific resource. Profiles turn warnings into errors, and exceptions
/// turn errors into warnings. This applies only to configurations that work but are risky. No exception allows what
/// Kafka or Kubernetes cannot do. Some errors are also warnings for the objects of an external server. Pure.
/// </summary>
internal static class SeverityPolicy
{
    /// <summary>The rules that every profile enforces, because their violations have no legitimate use.</summary>
    private static readonly ImmutableArray<string> DevelopmentErrors = ["KC-001", "KC-014", "KT-16"];

    /// <summary>The production profile also enforces the rules whose violations can lose or expose records.</summary>
    private static readonly ImmutableArray<string> ProductionErrors =
    [
        .. DevelopmentErrors,
        "KC-002",
        "KC-005",
        "KC-016",
        "KC-039",
        "KC-041",
        "KC-055",
        "KT-13",
        "KT-23",
    ];

    /// <summary>
    /// The rules that only warn if the parent is external. Such a server may already contain what they reject, and it
    /// may have another version or vendor than the catalogs describe (decision 0061).
    /// </summary>
    private static readonly ImmutableArray<string> ExternalWarnings =
    [
        "CT-06",
        "CT-08",
        "KT-02",
        "KT-12",
        "KT-15",
        "KT-17",
        "KT-21",
        "KT-22",
        "KT-30",
        "KU-07",
        "KU-09",
        "KU-11",
        "KU-12",
        "KU-19",
        "SR-06",
        "SR-08",
    ];

    /// <summary>The sorted ids of the rules that an exception can waive.</summary>
    public static ImmutableArray<string> WaivableRules { get; } =
    [.. ProductionErrors.Concat(["KC-034", "KC-037", "KC-063", .. PolicyRule.Ids]).Order(StringComparer.Ordinal)];

    /// <summary>Returns whether violations of the rule can be errors.</summary>
    public static bool MayDeny(RuleInfo rule) => rule.Severity == Severity.Deny || ProductionErrors.Contains(rule.Id);

    /// <summary>Returns the severity of the rule in words: <c>warning; error with any profile</c>.</summary>
    public static string Describe(RuleInfo rule) =>
        ExternalWarnings.Contains(rule.Id) ? "error; warning on an external server"
        : rule.Severity == Severity.Deny && rule.Id != "PO-01" && rule.Id.StartsWith("PO-", StringComparison.Ordinal)
            ? "error; warning with the action Warn"
        : rule.Severity == Severity.Deny ? "error"
        : DevelopmentErrors.Contains(rule.Id) ? "warning; error with any profile"
        : MayDeny(rule) ? "warning; error with the production profile"
        : "warning";

    public static IEnumerable<Violation> Apply(IReadOnlyCollection<Violation> violations, RuleInput input)
    {
        if (violations.Count == 0)
            return violations;
        var escalated = ProfileOf(input) switch
        {
            ClusterProfile.Production => ProductionErrors,
            ClusterProfile.Development => DevelopmentErrors,
            _ => [],
        };
        var waived = ExceptionsOf(input.Subject)
            .Select(entry => entry.Exception)
            .Where(exception => IsActive(exception, input))
            .Select(exception => exception.Rule)
            .Concat(HasExternalParent(input.Subject) ? ExternalWarnings : [])
            .ToArray();
        return escalated.IsEmpty && waived.Length == 0
            ? violations
            : violations.Select(violation =>
                violation with
                {
                    Severity =
                        waived.Contains(violation.RuleId) ? Severity.Warn
                        : escalated.Contains(violation.RuleId) ? Severity.Deny
                        : violation.Severity,
                }
            );
    }

    /// <summary>Returns the exceptions with their paths in <c>spec.exceptions</c>.</summary>
    public static IEnumerable<(FieldPath Path, RuleException Exception)> ExceptionsOf(Resource resource)
    {
        var exceptions = (ResourceKinds.Of(resource) as IProfiledKind)?.ExceptionsOf(resource);
        return FieldPath.Spec.Field("exceptions").Items(exceptions);
    }

    /// <param name="time">The current time. If it is null, the exception counts as not expired.</param>
    public static bool HasExpired(RuleException exception, DateTimeOffset? time) =>
        time is { } now && exception.LastDay is { } lastDay && DateOnly.FromDateTime(now.UtcDateTime) > lastDay;

    /// <summary>The rule of a policy applies exceptions itself, because the policy can disallow them.</summary>
    private static bool IsActive(RuleException exception, RuleInput input) =>
        WaivableRules.Contains(exception.Rule)
        && !PolicyRule.Ids.Contains(exception.Rule)
        && exception.LastDay is not null
        && (!HasExpired(exception, input.Time) || MayPredateExpiry(input));

    /// <summary>
    /// Returns whether the violation may be older than the expiry of its exception. A worker recreates a resource from
    /// its commit if the resource is lost.
    /// </summary>
    private static bool MayPredateExpiry(RuleInput input) =>
        input.Old is null && (input.IsFromGit || input.Subject.Metadata.Labels.ContainsKey(MetadataKeys.Source));

    /// <summary>An external server is the only kind of its category that has no parent itself.</summary>
    private static bool HasExternalParent(Resource resource) =>
        resource.TryParentKey() is { } parent
        && ResourceKinds.Find(parent.Kind) is { Category: KindCategory.ServerObject, Parent: null };

    private static ClusterProfile? ProfileOf(RuleInput input) =>
        (ResourceKinds.Of(input.Subject) as IProfiledKind)?.ProfileOf(input.Subject, input.Related);
}
