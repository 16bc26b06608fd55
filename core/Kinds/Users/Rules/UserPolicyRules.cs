using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>PO-03 and PO-09 to PO-11: checks users against the policies of their cluster.</summary>
internal static class UserPolicyRules
{
    private static readonly AclOperation[] OperationsThatChangeTopics =
    [
        AclOperation.Create,
        AclOperation.Alter,
        AclOperation.AlterConfigs,
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        PolicyRule.ForNames<KafkaUser>(
            (_, policy) => policy.Users?.NamePattern,
            user => (UserNameRules.NamePath(user), user.UserName)
        ),
        PolicyRule.For<KafkaUser>(
            PolicyRule.Quotas,
            "The effective quotas do not exceed the ceilings of each policy",
            "The quotas of a user replace the cluster's defaults, so one client could saturate the brokers.",
            (user, policy, _) => CheckQuotas(user, policy)
        ),
        PolicyRule.For<KafkaUser>(
            PolicyRule.Acls,
            "No ACL allows what a policy forbids",
            "A client could otherwise read restricted topics, or delete topics without a review.",
            (user, policy, _) => CheckAcls(user, policy)
        ),
        Rule.State<KafkaUser>(
            "PO-11",
            Severity.Warn,
            "ACLs do not let clients bypass the policies for topics",
            "Policies apply to manifests. Kafka does not check the topics that a client creates or alters itself.",
            CheckBypass
        ),
    ];

    public static IEnumerable<Finding> CheckQuotas(KafkaUser user, AppliedPolicy policy)
    {
        if (policy.Users?.MaxQuotas is not { } ceilings)
            return [];

        var own = user.Spec.Quotas;
        var defaults = ((policy.Owner as IClusterWithQuotas)?.Quotas ?? [])
            .Where(quota => quota?.User == ClientQuota.Default)
            .ToList();
        Finding?[] findings =
        [
            Check("producerByteRate", ceilings.ProducerByteRate?.Text, own?.ProducerByteRate?.ToString(), quota =>
                quota.ProducerByteRate?.Text
            ),
            Check("consumerByteRate", ceilings.ConsumerByteRate?.Text, own?.ConsumerByteRate?.ToString(), quota =>
                quota.ConsumerByteRate?.Text
            ),
            Check("requestPercentage", TextOf(ceilings.RequestPercentage), TextOf(own?.RequestPercentage), quota =>
                TextOf(quota.RequestPercentage)
            ),
            Check(
                "controllerMutationRate",
                TextOf(ceilings.ControllerMutationRate),
                TextOf(own?.ControllerMutationRate),
                quota => TextOf(quota.ControllerMutationRate)
            ),
        ];
        return findings.OfType<Finding>();

        Finding? Check(string field, string? ceiling, string? declared, Func<ClientQuota, string?> read)
        {
            if (PolicyValues.ParseBytes(ceiling) is not { } limit)
                return null;

            var path = FieldPath.Spec.Field("quotas").Field(field);
            if (declared is not null)
                return PolicyValues.ParseBytes(declared) > limit
                    ? Finding.Invalid(path, Print.Value(declared), $"must be at most {ceiling}")
                    : null;

            // An external cluster keeps a quota that the manifest omits.
            if (policy.Owner is IExternalServer)
                return Finding.Required(path, $"must be set to at most {ceiling}");

            // A default for each client ID takes precedence, and a client can use any number of IDs.
            var inherited = defaults.Where(quota => read(quota) is not null).ToList();
            return inherited is [{ ClientId: null } only] && PolicyValues.ParseBytes(read(only)) <= limit
                ? null
                : Finding.Required(path, $"must be at most {ceiling}, and the cluster has no default quota that low");
        }

        static string? TextOf(double? number) => number?.ToString("0.#########", CultureInfo.InvariantCulture);
    }

    private static IEnumerable<Finding> CheckAcls(KafkaUser user, AppliedPolicy policy) =>
        from forbidden in policy.Users?.ForbiddenAcls ?? []
        where forbidden is not null
        from entry in AclEntry.Of(user)
        where entry.Acl.Permission == AclPermission.Allow
        from item in entry.Operations
        where IsForbidden(entry.Resource, item.Operation, forbidden)
        select Finding.Forbidden(
            item.Path,
            $"{item.Operation} on {entry.Subject} is not allowed; remove this operation, or narrow the ACL"
        );

    private static bool IsForbidden(AclResource resource, AclOperation operation, ForbiddenAcl forbidden)
    {
        // Create on the cluster allows the creation of any topic.
        if (resource.Type == AclResourceType.Cluster && forbidden.Type == AclResourceType.Topic)
            return AclRisks.Implies(operation, AclOperation.Create)
                && forbidden.Operations?.Contains(AclOperation.Create) != false;

        return (forbidden.Type ?? resource.Type) == resource.Type
            && forbidden.Operations?.Any(other => AclRisks.Implies(operation, other)) != false
            && (forbidden.Prefix is null || CanMatch(resource, forbidden.Prefix));
    }

    private static bool CanMatch(AclResource resource, string prefix)
    {
        if (resource.Name is not { } name)
            return false;

        var isPrefixed = resource.PatternType == AclPatternType.Prefixed;
        if (name == AclBinding.Wildcard && !isPrefixed)
            return true;

        return prefix != AclBinding.Wildcard
            && (
                name.StartsWith(prefix, StringComparison.Ordinal)
                || (isPrefixed && prefix.StartsWith(name, StringComparison.Ordinal))
            );
    }

    private static IEnumerable<Finding> CheckBypass(KafkaUser user, RuleInput input)
    {
        var policy = AppliedPolicy
            .For(user, input.Related)
            .FirstOrDefault(found => found is { Topics: not null, Policy.Action: PolicyAction.Deny });
        return from entry in policy is null ? [] : AclEntry.Of(user)
            where
                entry.Allows(AclResourceType.Cluster, AclOperation.Create)
                || OperationsThatChangeTopics.Any(operation => entry.Allows(AclResourceType.Topic, operation))
            select Finding.FieldRemark(
                entry.Path,
                $"lets clients create or alter topics, which policy {Print.Value(policy!.Policy.Name)} cannot check"
            );
    }
}
