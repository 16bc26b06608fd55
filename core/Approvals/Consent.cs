namespace GitOpsKafka.Core.Approvals;

/// <summary>What a plan may take as approved. See <see cref="ApprovalArrivals"/>. Immutable.</summary>
/// <param name="Approvals">The approvals that have neither been used nor expired.</param>
public sealed record Consent(ImmutableDictionary<ResourceKey, GrantedApproval> Approvals)
{
    public static Consent None { get; } = new([]);

    /// <summary>The resources with a deletion deadline that may come from a restore of Kubernetes.</summary>
    public ImmutableHashSet<ResourceKey> UnseenDeadlines { get; init; } = [];

    /// <summary>Whether the plan is only shown, and must therefore predict what a worker will find.</summary>
    public bool IsAssumed { get; private init; }

    /// <summary>Returns the approvals that a reconciler will have seen arrive if the revision is pushed.</summary>
    public static Consent Assume(Revision revision, ObservedState observed)
    {
        var approvals =
            from desired in revision.Resources.Values
            let value = desired.Manifest.Annotation(MetadataKeys.Approve)
            where Approval.Parse(value)?.End > revision.Commit.Time
            let live = observed.Find(desired.Manifest.Key)
            where
                live is null
                || (
                    live.Annotation(MetadataKeys.Approve) != value
                    && NeededApproval.Of(live)?.ManifestHash != desired.Hash
                )
            select KeyValuePair.Create(desired.Key, new GrantedApproval(value!, revision.Commit.Author));
        return new Consent(approvals.ToImmutableDictionary()) { IsAssumed = true };
    }

    public bool Covers(ResourceKey key, string result) => Approvals.GetValueOrDefault(key)?.Covers(result) == true;
}
