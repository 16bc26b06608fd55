using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Observers.Schemas;

/// <summary>Finds the references that prevent the deletion of a subject.</summary>
internal static class SubjectDeletionPreview
{
    private const int MaxListedSubjects = 5;

    public static async Task<ChangePreview> OfAsync(
        IRegistryQueries queries,
        ResourceKey server,
        string subject,
        Plan plan,
        CancellationToken cancellationToken
    )
    {
        var deleted = FindDeletedSubjects(plan, server);
        var versions = await queries.ListVersionsAsync(subject, includeDeleted: false, cancellationToken);
        string? remark = null;
        foreach (var version in versions.OrderDescending())
        {
            var all = await queries.ListReferrersAsync(subject, version, cancellationToken);
            var referrers = all.RemoveAll(referrer => referrer == subject);
            var remaining = referrers.OfType<string>().Except(deleted, StringComparer.Ordinal).ToList();
            if (remaining.Count > 0)
            {
                var problem = $"version {version} of subject {subject} is referenced by {Describe(remaining)}";
                // A SchemaRegistry runs Karapace, which checks only the references to the latest version.
                return version == versions[^1] || ServerPolicy.IsExternal(server)
                    ? ChangePreview.Rejected($"{problem}; delete the referencing versions first")
                    : ChangePreview.Accepted with
                    {
                        Remark = $"{problem}, but the registry deletes the subject regardless",
                    };
            }

            if (!referrers.IsEmpty)
                remark = $"the registry may keep subject {subject}, because deleted schemas still reference it";
        }

        return ChangePreview.Accepted with
        {
            Remark = remark,
        };
    }

    /// <summary>A worker retries a deletion, so the order of two deletions in one commit does not matter.</summary>
    private static List<string> FindDeletedSubjects(Plan plan, ResourceKey server) =>
        [
            .. from change in plan.Changes
            where change.IsScheduled || UncheckedChanges.NeedsValidation(change)
            where ResourceKinds.Get(change.Key.Kind).ParentOf(change.Key.Namespace, change.Manifest) == server
            from delete in change.Effects.OfType<SchemaEffect.DeleteSubject>()
            select delete.Subject,
        ];

    private static string Describe(List<string> subjects) =>
        Print.List(subjects.Order(StringComparer.Ordinal), MaxListedSubjects);
}
