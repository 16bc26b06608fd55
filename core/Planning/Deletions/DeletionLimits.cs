using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>Blocks a commit that deletes suspiciously much. An approval of a deletion lifts its block. Pure.</summary>
/// <param name="limited">The deletions that the limits apply to.</param>
internal sealed class DeletionLimits(Revision revision, PlanPolicy policy, IReadOnlyList<Change> limited)
{
    public const string EmptyRevision = nameof(EmptyRevision);

    public const string TooManyDeletes = nameof(TooManyDeletes);

    private readonly int _counted = limited.Count(deletion => !IsRevocation(deletion));

    private string Approve => $"'gitopskafka operations approve --commit {revision.Commit.ShortSha}'";

    /// <param name="deletion">One of the limited deletions.</param>
    public BlockReason? Check(Change deletion)
    {
        if (revision.Resources.IsEmpty)
        {
            return new BlockReason(
                EmptyRevision,
                $"the commit contains no manifests, so pruning of {Print.Count(limited.Count, "resource")} is "
                    + $"blocked; revert it, or approve it with {Approve}"
            );
        }

        if (_counted <= policy.MaxDeletes || IsRevocation(deletion))
            return null;
        return new BlockReason(
            TooManyDeletes,
            $"the commit deletes {Print.Count(_counted, "resource")}, but the limit is "
                + $"{policy.MaxDeletes}; raise the limit, or approve it with {Approve}"
        );
    }

    /// <summary>The limit protects data, so it must not leave a removed user its access.</summary>
    private static bool IsRevocation(Change deletion) =>
        ResourceKinds.Get(deletion.Key.Kind).Deletion.Destroys == DestructibleType.Credential;
}
