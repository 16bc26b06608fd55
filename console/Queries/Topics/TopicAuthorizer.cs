namespace GitOpsKafka.Queries.Topics;

/// <summary>
/// Evaluates the ACLs of one topic as Kafka's authorizers do, for all client addresses at once. Super users are not
/// subject to ACLs, so the caller handles them. Immutable. Source: <c>StandardAuthorizerData</c> in Kafka, and
/// https://kafka.apache.org/documentation/#security_authz.
/// </summary>
internal sealed class TopicAuthorizer
{
    private readonly ILookup<string, AclBinding> _acls;

    /// <param name="acls">The ACLs of the cluster. The principal <c>*</c> is the wildcard principal.</param>
    public TopicAuthorizer(string topic, IEnumerable<(string Principal, AclBinding Acl)> acls) =>
        _acls = acls.Where(entry => Matches(entry.Acl.Resource, topic))
            .ToLookup(entry => entry.Principal, entry => entry.Acl, StringComparer.Ordinal);

    /// <summary>
    /// Whether any ACL matches the topic, for any principal and operation. Such an ACL turns off
    /// <c>allow.everyone.if.no.acl.found</c> for the topic.
    /// </summary>
    public bool HasAcls => _acls.Count > 0;

    /// <summary>The principals that have an ACL for reading or writing the topic, in no particular order.</summary>
    public IEnumerable<string> Principals => _acls.Where(acls => acls.Any(IsReadOrWrite)).Select(acls => acls.Key);

    /// <summary>Returns whether the pattern matches the topic. Only a literal <c>*</c> is a wildcard.</summary>
    public static bool Matches(AclResource pattern, string topic)
    {
        if (pattern is not { Type: AclResourceType.Topic, Name: { } name })
            return false;
        return pattern.PatternType == AclPatternType.Prefixed
            ? topic.StartsWith(name, StringComparison.Ordinal)
            : name == AclBinding.Wildcard || name == topic;
    }

    /// <summary>Returns the principal's own ACLs for reading or writing the topic.</summary>
    public IEnumerable<AclBinding> AclsOf(string principal) => _acls[principal].Where(IsReadOrWrite);

    /// <param name="operation">Read or Write. No other operation implies them, except All.</param>
    public TopicPermission Evaluate(string principal, AclOperation operation)
    {
        var acls = _acls[principal]
            .Concat(_acls[AclBinding.Wildcard])
            .Where(acl => acl.Operation == operation || acl.Operation == AclOperation.All)
            .ToList();
        var denied = HostsOf(acls, AclPermission.Deny);
        var allowed = HostsOf(acls, AclPermission.Allow).RemoveRange(denied);
        if (denied.Contains(AclBinding.Wildcard))
            return new TopicPermission(PermissionScope.Denied, []);
        if (allowed.Contains(AclBinding.Wildcard))
            return denied.IsEmpty ? TopicPermission.Allowed : new(PermissionScope.ExceptFromHosts, denied);
        if (!allowed.IsEmpty)
            return new TopicPermission(PermissionScope.OnlyFromHosts, allowed);
        return new TopicPermission(denied.IsEmpty ? PermissionScope.None : PermissionScope.Denied, []);
    }

    private static bool IsReadOrWrite(AclBinding acl) =>
        acl.Operation is AclOperation.Read or AclOperation.Write or AclOperation.All;

    private static ImmutableArray<string> HostsOf(List<AclBinding> acls, AclPermission permission) =>
        [
            .. acls.Where(acl => acl.Permission == permission)
                .Select(acl => acl.Host)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
}
