namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>
/// KU-10, KU-13 and KU-17: warns about valid ACLs that may grant more or less than their author expects.
/// </summary>
internal static class GrantRules
{
    /// <summary>
    /// The privileges that operations on the cluster imply. ClusterAction alone lets a follower fetch any partition.
    /// </summary>
    private static readonly Dictionary<AclOperation, string> ClusterPrivileges = new()
    {
        [AclOperation.All] = "change every ACL",
        [AclOperation.Alter] = "change every ACL",
        [AclOperation.ClusterAction] = "read every topic, as brokers do",
    };

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "KU-10",
            Severity.Warn,
            "No ACL grants All on every resource or uses * as a prefix",
            "With All on every resource, one stolen credential can delete everything. "
                + "With patternType: prefixed, * is a literal character and not a wildcard.",
            CheckWildcards
        ),
        Rule.State<KafkaUser>(
            "KU-13",
            Severity.Warn,
            "Permissions that depend on each other are granted together",
            "Consumers fail without Read on a group, "
                + "and transactional producers fail without Write on a transactional id.",
            CheckDependentPermissions
        ),
        Rule.State<KafkaUser>(
            "KU-17",
            Severity.Warn,
            "No user has permissions equivalent to a super user",
            "A user with All or Alter on the cluster can change ACLs and so gain any permission. "
                + "ClusterAction allows reading every topic.",
            CheckClusterPrivileges
        ),
    ];

    private static IEnumerable<Finding> CheckWildcards(KafkaUser user, RuleInput input)
    {
        foreach (var entry in AclEntry.Of(user).Where(entry => entry.Resource.Name == AclBinding.Wildcard))
        {
            if (entry.Resource.PatternType == AclPatternType.Prefixed)
                yield return Finding.FieldRemark(
                    entry.ResourcePath,
                    "matches only names that start with a literal \"*\"; remove patternType to match all names"
                );
            else if (entry.Allows(entry.Resource.Type, AclOperation.All))
                yield return Finding.Remark(entry.Path, $"{entry.Path} grants All on {entry.Subject}");
        }
    }

    private static IEnumerable<Finding> CheckDependentPermissions(KafkaUser user, RuleInput input)
    {
        if (
            FindGrant(user, AclResourceType.Topic, AclOperation.Read) is { } read
            && FindGrant(user, AclResourceType.Group, AclOperation.Read) is null
        )
            yield return Finding.Remark(
                read.Path,
                $"the user has Read on {read.Subject} but not on any group, so consumers will fail"
            );
        if (
            FindGrant(user, AclResourceType.Topic, AclOperation.Write) is not null
            && FindGrant(user, AclResourceType.TransactionalId, AclOperation.Describe) is { } describe
            && FindGrant(user, AclResourceType.TransactionalId, AclOperation.Write) is null
        )
        {
            yield return Finding.Remark(
                describe.Path,
                $"the user has Describe on {describe.Subject} but no Write on any transactionalId, so "
                    + "transactions will fail"
            );
        }
    }

    private static IEnumerable<Finding> CheckClusterPrivileges(KafkaUser user, RuleInput input) =>
        from entry in AclEntry.Of(user)
        where entry is { Acl.Permission: AclPermission.Allow, Resource.Type: AclResourceType.Cluster }
        from listed in entry.Operations
        let privilege = ClusterPrivileges.GetValueOrDefault(listed.Operation)
        where privilege is not null
        select Finding.Remark(listed.Path, $"{listed.Operation} on the cluster lets this user {privilege}");

    private static AclEntry? FindGrant(KafkaUser user, AclResourceType type, AclOperation operation) =>
        AclEntry.Of(user).FirstOrDefault(entry => entry.Allows(type, operation));
}
