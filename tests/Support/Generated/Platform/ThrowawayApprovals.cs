using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// Stands for the person who commits the approval of an external throwaway cluster again after each rebuild. Generated
/// histories cannot add that commit, because they compare the results of equal manifests.
/// </summary>
internal sealed class ThrowawayApprovals(TimeProvider time)
    : ApprovalArrivals(time.GetUtcNow(), CommitOrigins.DescribeAuthor)
{
    public const string Value = "allowDataLoss=true until 2099-01-01";

    private (Consent? Arrived, Revision? Revision, Consent Result) _last = (null, null, Consent.None);

    public override Consent Update(Revision revision, ObservedState observed, DateTimeOffset now)
    {
        var arrived = base.Update(revision, observed, now);
        if (ReferenceEquals(arrived, _last.Arrived) && ReferenceEquals(revision, _last.Revision))
            return _last.Result;

        var repeated = revision
            .Resources.Values.Where(desired => desired.Manifest.Annotation(MetadataKeys.Approve) == Value)
            .Where(desired => !arrived.Approvals.ContainsKey(desired.Key))
            // Setting the field again on a live cluster needs a new value, as the plan says.
            .Where(desired =>
                observed.FindIfObserved(desired.Manifest.Key) is not { } live || ThrowawayClusters.IsSetIn(live)
            )
            .ToImmutableDictionary(desired => desired.Key, _ => new GrantedApproval(Value, "the approver"));
        var result = repeated.IsEmpty ? arrived : arrived with { Approvals = arrived.Approvals.AddRange(repeated) };
        _last = (arrived, revision, result);
        return result;
    }
}
