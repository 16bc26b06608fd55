using System.Collections.Frozen;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Rules;

/// <summary>
/// All rules, shared by the webhook, the reconciler and the CLI. Pure and thread-safe. No rule throws, whatever the
/// object contains. An existing violation never denies an update: a state rule that failed identically on the old
/// object only warns (see <see cref="Ratchet"/>). An object that is being deleted is always allowed, because otherwise
/// its finalizers could never be removed.
/// </summary>
public static class RuleSet
{
    /// <summary>The rules that apply to several kinds. Each selects its kinds by their definitions.</summary>
    private static readonly ImmutableArray<Rule> GeneralRules =
    [
        .. NamingRules.All,
        .. ReferenceRules.All,
        .. TenantRules.All,
        .. PolicyRules.All,
        .. DuplicateRules.All,
        .. ComputeRules.All,
        .. JvmOptionRules.All,
        .. PodSecurityRules.All,
        .. DeletionRules.All,
        .. LabelAndAnnotationRules.All,
        ApprovalRules.Format,
        .. EnvironmentSecretRules.All,
        .. PodTemplateRules.All,
        .. DriftDetectionRules.All,
    ];

    /// <summary>All rules. Modules that share a rule list the same instance.</summary>
    private static readonly ImmutableArray<Rule> Rules =
    [
        .. GeneralRules,
        .. ResourceKinds.All.SelectMany(kind => kind.Rules).Distinct(),
    ];

    private static readonly FrozenDictionary<string, ImmutableArray<Rule>> ByKind =
        ResourceKinds.All.ToFrozenDictionary(
            kind => kind.Name,
            kind => Rules.Where(rule => rule.Info.Kinds.Contains(kind.Name)).ToImmutableArray(),
            StringComparer.Ordinal
        );

    /// <summary>
    /// The descriptions of all rules, sorted by id. A rule with several <see cref="RuleMoment"/> values is listed once
    /// for each.
    /// </summary>
    public static ImmutableArray<RuleInfo> All { get; } =
    [.. Rules.Select(rule => rule.Info).OrderBy(info => info.Id, StringComparer.Ordinal).ThenBy(info => info.Moment)];

    /// <summary>Returns the rules of a kind, in declaration order.</summary>
    internal static IEnumerable<Rule> Of(string kind) => ByKind[kind];

    /// <summary>Returns all violations, sorted by path, rule id and text, without duplicates.</summary>
    public static ValidationResult Validate(RuleInput input)
    {
        if (input.Old is { Metadata.DeletionTimestamp: not null } old && HaveSameTarget(old, input.New ?? old))
            return ValidationResult.Valid;
        var violations = FindViolations(Of(input.Subject.GetType().Name), input);
        if (input.IsPlanned)
            violations.RemoveAll(PolicyChecks.IsDenial);
        return violations.Count == 0
            ? ValidationResult.Valid
            : new ValidationResult(SortDistinct(ApplyRatchet(violations, input)));
    }

    /// <summary>
    /// Returns whether both versions manage the same object in a server. No rule applies to such an update of a
    /// terminating resource. Any other update would direct its finalizer at an object that it never managed.
    /// </summary>
    public static bool HaveSameTarget(Resource old, Resource updated) =>
        old.TryParentKey() == updated.TryParentKey() && Declarations.NameOf(old) == Declarations.NameOf(updated);

    private static List<Violation> FindViolations(IEnumerable<Rule> rules, RuleInput input) =>
        [.. SeverityPolicy.Apply(Rule.Evaluate(rules, input), input)];

    /// <summary>Finds the existing violations by validating the old object as an update that changes nothing.</summary>
    private static IEnumerable<Violation> ApplyRatchet(List<Violation> violations, RuleInput input) =>
        input is { Old: { } old, New: not null } && violations.Exists(violation => violation.Severity == Severity.Deny)
            ? Ratchet.DowngradeExisting(
                violations,
                FindViolations(
                    Of(old.GetType().Name).Where(IsDenyingStateRule),
                    input with
                    {
                        New = old,
                        IsLive = true,
                    }
                )
            )
            : violations;

    private static bool IsDenyingStateRule(Rule rule) =>
        rule.Info.Moment == RuleMoment.State && SeverityPolicy.MayDeny(rule.Info);

    /// <summary>Sorting makes equal violations adjacent, and all but the first are dropped.</summary>
    private static ImmutableArray<Violation> SortDistinct(IEnumerable<Violation> violations)
    {
        var sorted = violations
            .Select(violation => (Path: violation.Path.ToString(), Violation: violation))
            .OrderBy(entry => entry.Path, StringComparer.Ordinal)
            .ThenBy(entry => entry.Violation.RuleId, StringComparer.Ordinal)
            .ThenBy(entry => entry.Violation.Body, StringComparer.Ordinal)
            .Select(entry => entry.Violation)
            .ToArray();
        return [.. sorted.Where((violation, index) => index == 0 || !violation.Equals(sorted[index - 1]))];
    }
}
