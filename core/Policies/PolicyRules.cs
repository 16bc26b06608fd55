using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Policies;

/// <summary>The rules about policies that apply to several kinds. The modules contribute the others.</summary>
internal static class PolicyRules
{
    private const int MaxListedResources = 20;

    public static IEnumerable<Rule> All { get; } =
    [
        PolicyDefinitionRules.Rule,
        PolicyRule
            .For<Resource>(
                PolicyRule.Labels,
                "Topics, users, groups and schemas have the labels that a policy requires",
                "Without a label such as the owner, nobody can be contacted about the resource.",
                (resource, policy, _) => CheckLabels(resource, policy.Policy)
            )
            .For(IsGoverned),
        Rule.Transition<Resource>(
                "PO-13",
                Severity.Warn,
                "Existing resources comply with a changed policy or default",
                "They keep working, but their owners must fix the violation before they can edit that field.",
                FindAffected
            )
            .For(kind => kind is IPolicyOwnerKind),
    ];

    private static bool IsGoverned(KindDefinition kind) => kind is ITenantKind and IProfiledKind;

    private static IEnumerable<Finding> CheckLabels(Resource resource, Policy policy) =>
        from label in policy.RequiredLabels ?? []
        where label is not null && string.IsNullOrEmpty(resource.Metadata.Labels.GetValueOrDefault(label))
        select Finding.Required(FieldPath.Metadata.Field("labels").Key(label), "add this label with a value");

    /// <summary>
    /// Returns one warning for each namespace and rule, with the resources that newly violate the rule.
    /// </summary>
    private static List<Finding> FindAffected(Resource old, Resource owner, RuleInput input)
    {
        if (
            AppliedPolicy.PoliciesOf(owner).Count == 0
            || AppliedPolicy.FingerprintOf(old) == AppliedPolicy.FingerprintOf(owner)
        )
            return [];

        var before = new OverlaidResources(input.Related, new RelatedResourceSet([old], isComplete: false));
        var after = new OverlaidResources(input.Related, new RelatedResourceSet([owner], isComplete: false));
        return
        [
            .. from kind in ResourceKinds.All.Where(IsGoverned)
            from resource in input.Related.InAllNamespaces(kind.Name)
            where AppliedPolicy.For(resource, after).Any(policy => ReferenceEquals(policy.Owner, owner))
            from violation in FindNewViolations(resource)
            group resource.Metadata.Name by (resource.Metadata.Namespace, kind.Name, violation.RuleId) into affected
            select Finding.Remark(FieldPath.Spec.Field("policies"), Describe(affected.Key, [.. affected.Distinct()])),
        ];

        IEnumerable<Violation> FindNewViolations(Resource resource)
        {
            var violations = PolicyChecks.Evaluate(resource, after, input.Time);
            return violations.Count == 0 ? [] : violations.Except(PolicyChecks.Evaluate(resource, before, input.Time));
        }
    }

    private static string Describe((string Namespace, string Kind, string RuleId) group, List<string> names) =>
        $"this change leaves {Print.Count(names.Count, group.Kind)} in namespace {group.Namespace} "
        + $"in violation of {group.RuleId}: {Print.List(names.Order(StringComparer.Ordinal), MaxListedResources)}";
}
