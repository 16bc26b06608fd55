using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Creates the ACLs and sets the quotas of a plan. It removes nothing. Thread-safe.</summary>
internal static class AccessRestore
{
    private const int MaxQuotasInRequest = 250;

    public static async Task RunAsync(
        ClusterClient client,
        RestoreJournal journal,
        AclFence fence,
        RestorePlan plan,
        DateTimeOffset startedAt,
        CancellationToken cancellationToken
    )
    {
        var acls = plan.Acls.Select(ToLive).ToList();

        // A checkpoint that was taken during a restore contains that restore's fence.
        if (acls.Exists(AclFence.ResemblesFence))
        {
            var source = plan.Topics.Select(topic => topic.Checkpoint).MaxBy(checkpoint => checkpoint.Sequence)!;
            var entries = await journal.ReadAllFencesAsync(cancellationToken);

            // This restore's own fence is newer than the checkpoint, however little.
            entries.RemoveWhere(entry => entry.From >= startedAt);
            var captured = entries.Where(entry => entry.WasInPlace(source.ClusterId, source.Time));
            acls = [.. acls.Except(captured.Select(entry => entry.Acl))];
        }

        var targets = plan.Topics.ToDictionary(topic => topic.Name, topic => topic.TargetName, StringComparer.Ordinal);
        acls = [.. acls.Select(Rename).Distinct()];
        await fence.KeepAsync(acls.FindAll(AclFence.ResemblesFence), cancellationToken);
        foreach (var chunk in acls.Chunk(AclFence.MaxAclsInRequest))
            await client.SendAnyAsync(AlterAclsMessage.Add(chunk), cancellationToken);

        var quotas = plan.Quotas.Select(quota => new LiveQuota(quota.Entity, quota.Values));
        foreach (var chunk in quotas.Chunk(MaxQuotasInRequest))
            await client.SendAnyAsync(SetQuotaMessage.Merge(chunk), cancellationToken);

        LiveAcl Rename(LiveAcl acl) =>
            AclFence.NamesTopic(acl) && targets.TryGetValue(acl.ResourceName, out var target)
                ? acl with
                {
                    ResourceName = target,
                }
                : acl;
    }

    private static LiveAcl ToLive(AclState acl) =>
        new(
            (byte)acl.ResourceType,
            acl.ResourceName,
            (byte)acl.PatternType,
            acl.Principal,
            acl.Host,
            (byte)acl.Operation,
            (byte)acl.Permission
        );
}
