using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>
/// Derives from a restore the topics that other resources must leave alone. A claim covers every name that the restore
/// may write, because only its pod knows what the backup contains. Pure.
/// </summary>
internal static class RestoreClaims
{
    /// <summary>The reason of Ready for a restore that wrote nothing, because the store had its result.</summary>
    public const string RestoreAlreadyCompleted = nameof(RestoreAlreadyCompleted);

    /// <summary>
    /// Returns the claims. A restore that has not written what its manifest selects keeps its claim, because an empty
    /// or partly restored topic would otherwise become Ready.
    /// </summary>
    public static IEnumerable<TopicClaim> Of(KafkaRestore? manifest, KafkaRestore? live)
    {
        TopicClaim?[] claims = live is null
            ? [Claim(manifest!, "to complete")]
            : [ClaimOfLive(live), ClaimOfEdit(manifest, live)];
        return claims.OfType<TopicClaim>();
    }

    private static TopicClaim? ClaimOfLive(KafkaRestore live)
    {
        var status = live.Status;
        if (status?.Failure?.Reason == BackupReasons.RestoredTopicsMissing)
            return ClaimOfRepetition(live);
        if (status?.Phase == RestorePhase.Failed)
            return Claim(live, "to be replaced or deleted, because it has failed");
        if (status?.Phase != RestorePhase.Completed)
            return Claim(live, "to complete");
        if (
            status.WasAlreadyCompleted != true
            && !status.Conditions.Any(condition => condition.Reason == RestoreAlreadyCompleted)
        )
            return null;
        return ClaimOfRepetition(live);
    }

    private static TopicClaim? ClaimOfRepetition(KafkaRestore live)
    {
        // Git may only have recreated the resource. A topic that is missing shows that the user expects a new restore.
        var claim = Claim(live, "to be renamed or deleted, because it ran earlier and has restored nothing this time");
        return claim is null ? null : claim with { IsOnlyForNewTopics = true };
    }

    /// <summary>Claims the selection of a manifest that differs from the live restore, which cannot be changed.</summary>
    private static TopicClaim? ClaimOfEdit(KafkaRestore? manifest, KafkaRestore live) =>
        manifest is null || BackupJobs.RestoreSettingsOf(manifest).Id == BackupJobs.RestoreSettingsOf(live).Id
            ? null
            : Claim(manifest, "to be renamed, because its manifest was edited and a restore cannot be changed");

    /// <param name="awaited">What the held resources wait for, as a phrase that follows the key of the restore.</param>
    private static TopicClaim? Claim(KafkaRestore restore, string awaited)
    {
        if (RestoreKind.Instance.ParentOf(restore) is not { } cluster)
            return null;
        var spec = restore.Spec;
        return new TopicClaim(
            new Hold(restore.Key, $"waiting for {restore.Key} {awaited}"),
            cluster,
            topic => TopicRename.SourcesOf(spec.Rename, topic).Any(spec.Topics.Matches),
            spec.Schemas
        )
        {
            ContainsGroup = spec.Groups.Matches,
        };
    }
}
