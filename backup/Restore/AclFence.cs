using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Keeps all clients except super users from reading and writing the target topics, with DENY ACLs. The journal lists
/// each ACL before it is added, so that exactly those are removed, also by another process. Thread-safe.
/// </summary>
internal sealed class AclFence(ClusterClient client, RestoreJournal journal, string clusterId, TimeProvider time)
{
    /// <summary>The controller compares each removal with all ACLs, and handles no other request meanwhile.</summary>
    public const int MaxAclsInRequest = 250;

    /// <summary>The code of AclPermissionType.DENY.</summary>
    public const byte Deny = 2;

    // The codes of ResourceType, PatternType and AclOperation in org.apache.kafka.common.
    private const byte TopicResource = 2;
    private const byte Literal = 3;
    private const byte Read = 3;
    private const byte Write = 4;

    /// <summary>Returns the ACLs that fence a topic.</summary>
    public static LiveAcl[] AclsFor(string topic) =>
        [
            new(TopicResource, topic, Literal, "User:*", "*", Read, Deny),
            new(TopicResource, topic, Literal, "User:*", "*", Write, Deny),
        ];

    /// <summary>Returns whether an ACL could be part of a fence. A user may also have created it.</summary>
    public static bool ResemblesFence(LiveAcl acl) => AclsFor(acl.ResourceName).Contains(acl);

    /// <summary>Returns whether an ACL applies to the one topic that it names.</summary>
    public static bool NamesTopic(LiveAcl acl) => acl is { ResourceType: TopicResource, PatternType: Literal };

    /// <summary>Returns the ACLs that a restore currently owns.</summary>
    public static IEnumerable<LiveAcl> Owned(IEnumerable<FenceEntry> entries) =>
        entries.Where(entry => entry.Until is null).Select(entry => entry.Acl);

    /// <summary>Reads all ACLs, or returns null if the cluster has no authorizer.</summary>
    public static async Task<List<LiveAcl>?> DescribeAclsAsync(
        ClusterClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await client.DescribeAclsAsync(cancellationToken);
        }
        catch (BackupException failure) when (failure.InnerException is ServerApiException { IsRejection: true } cause)
        {
            throw new BackupException(
                BackupReasons.KafkaRequestFailed,
                $"The restore cannot manage ACLs: {cause.Message.TrimEnd('.')}. "
                    + (
                        client.External is null
                            ? "Connect as a super user, or pass --no-fence and omit --acls."
                            : "Allow Describe and Alter on the cluster, or omit acls."
                    ),
                cause
            );
        }
    }

    /// <summary>Adds the fence if the cluster has an authorizer, and waits until every broker enforces it.</summary>
    /// <param name="onFencing">Called before the first ACL is added.</param>
    public async Task AddAsync(IEnumerable<string> topics, Action onFencing, CancellationToken cancellationToken)
    {
        if (await DescribeAclsAsync(client, cancellationToken) is not { } current)
            return;
        var existing = current.ToHashSet();
        var wanted = topics.SelectMany(AclsFor).ToList();
        var entries = await journal.ReadFenceAsync(cancellationToken);
        var missing = wanted.FindAll(acl => !existing.Contains(acl));

        // An ACL that an unfinished restore has left behind is taken over. An ACL that a user created stays.
        var others = await journal.ListOthersAsync(clusterId, cancellationToken);
        var inherited = new List<LiveAcl>();
        foreach (var (other, _) in others)
            inherited.AddRange(Owned(await other.ReadFenceAsync(cancellationToken)).Intersect(wanted));
        var now = time.GetUtcNow();
        var added = missing.Union(inherited).Except(Owned(entries)).ToList();
        entries.AddRange(added.Select(acl => new FenceEntry(acl, clusterId, now)));
        if (added.Count > 0)
            await journal.WriteFenceAsync(entries, cancellationToken);
        onFencing();
        foreach (var (other, _) in others)
            await DisownAsync(other, inherited, cancellationToken);
        foreach (var chunk in missing.Chunk(MaxAclsInRequest))
            await client.SendAnyAsync(AlterAclsMessage.Add(chunk), cancellationToken);
        await WaitForBrokersAsync(acls => acls.IsSupersetOf(wanted), cancellationToken);
    }

    /// <summary>Removes the ACLs that the restore owns, and waits for every broker.</summary>
    public async Task RemoveAsync(CancellationToken cancellationToken)
    {
        var owned = Owned(await journal.ReadFenceAsync(cancellationToken)).ToList();
        if (owned.Count > 0 && await DescribeAclsAsync(client, cancellationToken) is not null)
        {
            foreach (var chunk in owned.Chunk(MaxAclsInRequest))
                await client.SendAnyAsync(AlterAclsMessage.Remove(chunk), cancellationToken);
            await WaitForBrokersAsync(acls => !acls.Overlaps(owned), cancellationToken);
        }

        await DisownAsync(journal, owned, cancellationToken);
    }

    /// <summary>Takes ACLs out of the fence without removing them, because they must stay after the restore.</summary>
    public Task KeepAsync(List<LiveAcl> acls, CancellationToken cancellationToken) =>
        DisownAsync(journal, acls, cancellationToken);

    private async Task DisownAsync(RestoreJournal owner, List<LiveAcl> acls, CancellationToken cancellationToken)
    {
        if (acls.Count == 0)
            return;
        var entries = await owner.ReadFenceAsync(cancellationToken);
        var ended = Owned(entries).Intersect(acls).ToHashSet();
        if (ended.Count == 0)
            return;
        var now = time.GetUtcNow();
        var updated = entries.ConvertAll(entry =>
            entry.Until is null && ended.Contains(entry.Acl) ? entry with { Until = now } : entry
        );
        await owner.WriteFenceAsync(updated, cancellationToken);
    }

    private Task WaitForBrokersAsync(Func<HashSet<LiveAcl>, bool> isApplied, CancellationToken cancellationToken)
    {
        return Propagation.WaitAsync(FindStaleBrokerAsync, time, cancellationToken);

        async Task<string?> FindStaleBrokerAsync()
        {
            var cluster = await client.DescribeAsync([], cancellationToken);
            foreach (var broker in cluster.Brokers)
            {
                var acls = await client.SendAsync(broker, AclsMessage.Verbatim, cancellationToken);
                if (!isApplied([.. acls ?? []]))
                    return $"broker {broker.Id} has not applied the ACLs of the restore";
            }

            return null;
        }
    }
}
