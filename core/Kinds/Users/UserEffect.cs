namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>
/// An effect on a user. The name of each case is stored in events, so it must not change. A closed hierarchy.
/// Immutable.
/// </summary>
public abstract record UserEffect : Effect
{
    /// <summary>The maximum number of ACLs to list. The rest are counted.</summary>
    private const int MaxListedAcls = 20;

    private UserEffect() { }

    /// <summary>The access that this effect cannot end, as a clause; null if there is none.</summary>
    public string? RemainingAccess { get; init; }

    private string WithRemainingAccess(string text) =>
        RemainingAccess is null ? text : $"{text}; access remains: {RemainingAccess}";

    /// <summary>
    /// Ensures that the generated Secret of a user contains a password or a certificate. A new credential is issued
    /// only if there is none or a rotation was requested.
    /// </summary>
    public sealed record GiveCredential(string User, ListenerAuthenticationType Type) : UserEffect, IUrgentRepairEffect
    {
        public override string Describe() =>
            WithRemainingAccess(
                $"issue a {(Type == ListenerAuthenticationType.Mtls ? "certificate" : "password")} for user {User}"
            );

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Deletes the password of a user, so that it can no longer be used to authenticate.</summary>
    public sealed record TakePassword(string User) : UserEffect
    {
        public override string Describe() => WithRemainingAccess($"revoke the password of user {User}");

        public override RiskClass Risk => RiskClass.AccessLoss;
    }

    /// <summary>Revokes the credential that a graceful rotation replaced, after its grace period.</summary>
    /// <param name="Name">The name in Kafka that the credential belongs to.</param>
    public sealed record RetireCredential(string User, string Name) : UserEffect
    {
        public override string Describe() =>
            WithRemainingAccess($"revoke the previous credential of user {User}, which is named {Name}");

        public override RiskClass Risk => RiskClass.AccessLoss;
    }

    /// <summary>Deletes a generated Secret after the user has got another one, or no longer has a credential.</summary>
    public sealed record DeleteSecret(string User, string Secret) : UserEffect
    {
        public override string Describe() => $"delete Secret {Secret}, which user {User} no longer uses";

        public override RiskClass Risk => RiskClass.AccessLoss;
    }

    /// <summary>Adds and removes ACLs of a user.</summary>
    /// <param name="Added">Sorted by their text, like the removed ACLs.</param>
    public sealed record AlterAcls(string User, ImmutableArray<AclBinding> Added, ImmutableArray<AclBinding> Removed)
        : UserEffect
    {
        public override string Describe()
        {
            string[] all = [.. Added.Select(acl => $"add {acl}"), .. Removed.Select(acl => $"remove {acl}")];
            return $"ACLs of user {User}: {Print.Clauses(all, MaxListedAcls)}";
        }

        public override RiskClass Risk =>
            AclRisks.CountRestrictions(Added, Removed, Added) > 0 ? RiskClass.AccessLoss : RiskClass.Safe;

        /// <summary>
        /// Returns the part that grants no new access. A removed ACL is narrowed to what an omitted grant also
        /// allows, because its clients would otherwise have neither.
        /// </summary>
        public AlterAcls WithoutGrants()
        {
            var grants = Added
                .Where(acl => acl.Permission == AclPermission.Allow && !AclRisks.IsAllowedBy(acl, Removed))
                .ToList();
            var revoked = Removed
                .Where(acl => acl.Permission == AclPermission.Allow && !AclRisks.IsAllowedBy(acl, grants))
                .ToList();
            var common = revoked
                .SelectMany(acl => grants.Select(grant => AclRisks.Intersect(acl, grant)))
                .OfType<AclBinding>();
            return new AlterAcls(User, [.. Added.Except(grants).Union(common)], [.. revoked]);
        }
    }

    /// <summary>Names what the finalizer of a deleted KafkaUser removes from Kafka.</summary>
    /// <param name="Acls">Sorted by their text.</param>
    public sealed record RevokeAccess(
        string User,
        bool HasPassword,
        ImmutableArray<AclBinding> Acls,
        QuotaLimits Quotas
    ) : UserEffect
    {
        /// <summary>Whether the resource was never applied, so that only a worker knows if it owns the user.</summary>
        public bool IsUnadopted { get; init; }

        public override string Describe()
        {
            List<string> parts = HasPassword ? ["the password"] : [];
            if (Quotas != QuotaLimits.None)
                parts.Add($"the quotas {Quotas}");
            parts.AddRange(Acls.Take(MaxListedAcls).Select(acl => $"the ACL {acl}"));
            if (Acls.Length > MaxListedAcls)
                parts.Add($"and {Print.Count(Acls.Length - MaxListedAcls, "more ACL")}");
            return WithRemainingAccess(
                $"remove from user {User}: {(parts.Count == 0 ? "any ACLs that it has" : string.Join("; ", parts))}"
                    + (IsUnadopted ? "; but nothing if the user existed before this resource" : "")
            );
        }

        public override RiskClass Risk => RiskClass.AccessLoss;
    }

    /// <summary>Sets the quotas of a user.</summary>
    /// <param name="Limits">
    /// All quotas of the user after the change. If there are none, the cluster's defaults apply.
    /// </param>
    public sealed record SetQuotas(string User, QuotaLimits Limits) : UserEffect
    {
        public override string Describe() =>
            $"set quotas of user {User}: {(Limits == QuotaLimits.None ? "<default>" : Limits.ToString())}";

        public override RiskClass Risk => RiskClass.Safe;
    }
}
