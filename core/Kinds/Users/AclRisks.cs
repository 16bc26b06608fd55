namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Finds the ACL changes that remove access. Pure. Source: StandardAuthorizerData of Kafka.</summary>
internal static class AclRisks
{
    /// <summary>Counts the ACL changes that can deny a request that is allowed today.</summary>
    /// <param name="remaining">ACLs that the user has afterward. One of them can replace a removed ACL.</param>
    public static int CountRestrictions(
        IEnumerable<AclBinding> added,
        IEnumerable<AclBinding> removed,
        IEnumerable<AclBinding> remaining
    )
    {
        var count = added.Count(acl => acl.Permission == AclPermission.Deny);
        var allowed = remaining.Where(acl => acl.Permission == AclPermission.Allow).ToLookup(acl => acl.Resource);
        foreach (var lost in removed.Where(acl => acl.Permission == AclPermission.Allow).GroupBy(acl => acl.Resource))
        {
            var wider = allowed.Where(acls => Includes(acls.Key, lost.Key)).SelectMany(acls => acls).ToList();
            count += lost.Count(acl => !wider.Exists(other => Implies(other, acl)));
        }

        return count;
    }

    /// <summary>Returns whether the first pattern matches every resource that the second one matches.</summary>
    public static bool Includes(AclResource wide, AclResource narrow)
    {
        if (wide.Type != narrow.Type)
            return false;
        if (wide == narrow || IsWildcard(wide))
            return true;
        return wide.PatternType == AclPatternType.Prefixed
            && !IsWildcard(narrow)
            && narrow.Name!.StartsWith(wide.Name!, StringComparison.Ordinal);
    }

    /// <summary>Returns whether one of the other ACLs allows every request that an ACL matches.</summary>
    public static bool IsAllowedBy(AclBinding acl, IEnumerable<AclBinding> others) =>
        others.Any(other =>
            other.Permission == AclPermission.Allow && Includes(other.Resource, acl.Resource) && Implies(other, acl)
        );

    /// <summary>Returns the ACL that matches the requests which both match, or null if no single one does.</summary>
    public static AclBinding? Intersect(AclBinding first, AclBinding second)
    {
        var common = first with
        {
            Resource = Includes(first.Resource, second.Resource) ? second.Resource : first.Resource,
            Operation = first.Operation == AclOperation.All ? second.Operation : first.Operation,
            Host = first.Host == AclBinding.Wildcard ? second.Host : first.Host,
        };
        return IsAllowedBy(common, [second]) ? common : null;
    }

    /// <summary>Returns whether an ACL that allows the first operation also allows the second one.</summary>
    /// <remarks>Source: <c>StandardAuthorizerData.findResult</c> in Kafka.</remarks>
    public static bool Implies(AclOperation allowed, AclOperation operation) =>
        allowed switch
        {
            _ when allowed == operation => true,
            AclOperation.All => true,
            AclOperation.Read or AclOperation.Write or AclOperation.Delete or AclOperation.Alter => operation
                == AclOperation.Describe,
            AclOperation.AlterConfigs => operation == AclOperation.DescribeConfigs,
            _ => false,
        };

    private static bool IsWildcard(AclResource resource) =>
        resource is { PatternType: AclPatternType.Literal, Name: AclBinding.Wildcard };

    private static bool Implies(AclBinding wide, AclBinding narrow) =>
        (wide.Host == AclBinding.Wildcard || wide.Host == narrow.Host) && Implies(wide.Operation, narrow.Operation);
}
