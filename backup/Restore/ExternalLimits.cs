namespace GitOpsKafka.Backup.Restore;

/// <summary>Keeps a restore within what a cluster that others share allows. Pure.</summary>
internal static class ExternalLimits
{
    /// <param name="target">Null for a cluster without limits.</param>
    /// <exception cref="BackupException">The cluster is in Observe mode.</exception>
    public static void RequireWritable(ExternalTarget? target)
    {
        if (target is { IsReadOnly: true })
        {
            throw new BackupException(
                BackupReasons.ObserveOnly,
                $"The restore waits, because the mode of {target.Resource} is Observe. Set its spec.mode to Manage."
            );
        }
    }

    /// <summary>Returns the plan without the groups, ACLs and quotas that the restore must leave alone.</summary>
    /// <param name="target">Null for a cluster without limits.</param>
    /// <exception cref="BackupException">A topic is not owned, or the ACLs cannot be created safely.</exception>
    public static RestorePlan Apply(RestorePlan plan, ExternalTarget? target)
    {
        if (target is null)
            return plan;
        var foreign = plan.Topics.Select(topic => topic.TargetName).Where(name => !target.OwnedTopics.Matches(name));
        if (foreign.ToList() is [_, ..] names)
        {
            throw new BackupException(
                BackupReasons.NotOwned,
                $"The restore would write to {RestoreErrors.List(names)}, which {target.Resource} does not own. "
                    + "Exclude or rename those topics, or add a prefix to spec.ownership.topicPrefixes. "
                    + "To omit a schema topic, set schemas to false."
            );
        }

        var acls = plan.Acls.Where(acl => MayCreate(acl, target)).ToList();
        if (acls.Count > 0 && target.AclManager is { } manager)
        {
            throw RestoreErrors.Invalid(
                $"The ACLs cannot be restored, because {manager} manages the ACLs of {target.Resource} with its own "
                    + "API. Create them there, and omit acls."
            );
        }

        if (acls.Count > 0 && target.ChecksLockout)
        {
            throw RestoreErrors.Invalid(
                $"The ACLs cannot be restored, because on {target.Resource} the first ACL on a resource can lock out "
                    + "all other clients. Declare them in KafkaUsers and omit acls, or set spec.lockoutCheck to false."
            );
        }

        plan = WithoutForeignGroups(plan, target);
        var quotas = plan.Quotas.Where(quota => MaySet(quota, target)).ToList();
        var warnings = new List<string>(plan.Warnings)
        {
            "A restore adds no ACLs of its own to an external cluster, so clients can use the topics during the "
                + "restore. The restore fails if one of them writes.",
        };
        if (acls.Count < plan.Acls.Count || quotas.Count < plan.Quotas.Count)
        {
            warnings.Add(
                $"The restore omits {Print.Count(plan.Acls.Count - acls.Count, "ACL")} and "
                    + $"{Print.Count(plan.Quotas.Count - quotas.Count, "quota")} that belong to users outside the "
                    + "ownership of the cluster, or that would deny access to GitOpsKafka."
            );
        }

        return plan with
        {
            Acls = acls,
            Quotas = quotas,
            Warnings = warnings,
        };
    }

    /// <param name="target">Null for a cluster without limits.</param>
    public static bool OwnsGroup(ExternalTarget? target, string group) => target?.OwnedGroups?.Matches(group) ?? true;

    /// <summary>Other teams can read an owned topic, so their groups are omitted and do not fail the restore.</summary>
    private static RestorePlan WithoutForeignGroups(RestorePlan plan, ExternalTarget target)
    {
        var foreign = plan
            .Groups.Union(plan.GroupStates.Select(group => group.Name), StringComparer.Ordinal)
            .Where(group => !OwnsGroup(target, group))
            .ToList();
        if (foreign.Count == 0)
            return plan;

        var topics = plan.Topics.Select(topic =>
            topic with
            {
                Offsets = [.. topic.Offsets.Where(offset => OwnsGroup(target, offset.Group))],
            }
        );
        var warning =
            "These groups are not restored, because they match no prefix in spec.ownership.groupPrefixes of "
            + $"{target.Resource}: {RestoreErrors.List(foreign)}. Their owners must set their offsets.";
        return plan with
        {
            Topics = [.. topics],
            GroupStates = [.. plan.GroupStates.Where(group => OwnsGroup(target, group.Name))],
            Warnings = [warning, .. plan.Warnings],
        };
    }

    private static bool MayCreate(AclState acl, ExternalTarget target)
    {
        var user = KafkaPrincipal.NameOf(acl.Principal);
        var appliesToSelf =
            user == AclBinding.Wildcard || target.OwnUsers.Contains(user, StringComparer.OrdinalIgnoreCase);
        return (target.OwnedUsers?.Matches(user) ?? true) && !(appliesToSelf && acl.Permission == AclFence.Deny);
    }

    private static bool MaySet(QuotaState quota, ExternalTarget target) =>
        target.OwnedUsers is null
        || (quota.Entity.GetValueOrDefault("user") is { } user && target.OwnedUsers.Matches(user));
}
