using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Cli.Offline;

/// <summary>
/// Corrects a base whose own last change is denied, blocked or delayed. A resource returns to its previous version only
/// if the planned manifests revert or release that change, so that unrelated pull requests do not fail.
/// </summary>
internal sealed class WithheldChanges(PlanPolicy policy, TimeProvider time, CancellationToken cancellationToken)
{
    private static readonly string[] GuardFields = ["exceptions", "policies", "deletionDelay"];

    public PlanBase Correct(PlanBase applied, Revision planned)
    {
        List<string> notices = [.. applied.Unchecked, .. DescribeGuardEdits(applied.Revision, planned)];
        try
        {
            if (applied.Previous is { } previous)
                applied = applied with { State = Rewind(applied, previous, planned, notices) };
        }
        catch (KubernetesApiException failure)
        {
            notices.Add($"only a live plan knows whether the last change of the base is applied ({failure.Message})");
        }

        return applied with
        {
            Unchecked = notices,
        };
    }

    private ObservedState Rewind(PlanBase applied, Revision previous, Revision planned, List<string> notices)
    {
        var withheld = Find(previous, applied.Revision);
        if (withheld.Count == 0)
            return applied.State;
        // A removed policy still blocks until its removal is applied, so the other planned changes count as live here.
        var remaining = Find(WithPrevious(planned, withheld.Keys), planned);
        foreach (var (key, reason) in withheld)
        {
            var fact = $"{key}: its change after commit {previous.Commit.ShortSha} appears to be {reason}";
            if (!remaining.ContainsKey(key))
                notices.Add($"{fact}, so the plan assumes that the version of that commit is still live");
            else if (HashOf(planned, key) != HashOf(applied.Revision, key))
                notices.Add($"{fact}, but the plan assumes that it is applied; check it with a live plan");
        }

        return Assume(WithPrevious(applied.Revision, withheld.Keys.Except(remaining.Keys)), planned);

        Revision WithPrevious(Revision revision, IEnumerable<ResourceKey> keys)
        {
            var versions = keys.Select(kept => KeyValuePair.Create(kept, previous.Resources[kept]));
            return revision with { Resources = revision.Resources.SetItems(versions) };
        }
    }

    /// <summary>Returns the reason for each update or deletion that would not be applied at once.</summary>
    private Dictionary<ResourceKey, string> Find(Revision live, Revision next)
    {
        var state = Assume(live, next);
        var plan = Planner.Preview(next, state, policy);
        var admission = new AdmissionPreview(plan, state, next.Commit.Time);
        var reasons = new Dictionary<ResourceKey, string>();
        foreach (var change in plan.Changes)
        {
            if (HashOf(live, change.Key) is not { } hash || hash == HashOf(next, change.Key))
                continue;
            if (admission.Of(change).FirstOrDefault(violation => violation.Severity == Severity.Deny) is { } denial)
                reasons[change.Key] = $"denied by {denial.RuleId}";
            else if (change is { IsScheduled: false, Blocked: { } block } && !OrderingBlocks.Contain(block))
                reasons[change.Key] = $"blocked by {block.Code}";
            else if (change.IsScheduled || change.Delay is not null)
                reasons[change.Key] = "a deletion whose delay may not have ended";
        }

        return reasons;
    }

    private ObservedState Assume(Revision live, Revision next) =>
        AssumedState.Of(live, [.. next.Resources.Values.Select(desired => desired.Hash)], time, cancellationToken);

    private static string? HashOf(Revision revision, ResourceKey key) =>
        revision.Resources.GetValueOrDefault(key)?.Hash;

    /// <summary>A block can be older than the last change of the base.</summary>
    private static IEnumerable<string> DescribeGuardEdits(Revision applied, Revision planned)
    {
        foreach (var (key, desired) in planned.Resources)
        {
            if (applied.Resources.GetValueOrDefault(key) is not { } old || old.Hash == desired.Hash)
                continue;
            var edited = GuardFields
                .Where(name => FieldHash(old, name) != FieldHash(desired, name))
                .Select(name => $"spec.{name}")
                .ToList();
            if (Acknowledgements.Of(desired.Value) is { } value && value != Acknowledgements.Of(old.Value))
                edited.Add(MetadataKeys.AcknowledgeDataLoss);
            if (edited.Count > 0)
            {
                yield return $"{key}: only a live plan knows whether the edit of {string.Join(" and ", edited)} "
                    + "releases a denied, blocked or delayed change of an older commit, which can delete data";
            }
        }
    }

    private static string? FieldHash(DesiredResource desired, string name) =>
        desired.Manifest.At("spec", name) is { } json ? CanonicalJson.Hash(json) : null;
}
