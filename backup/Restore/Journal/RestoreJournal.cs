namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>Reads and writes the documents of one restore in the store. Thread-safe.</summary>
internal sealed class RestoreJournal(BackupRepository repository, string id)
{
    private const string Plan = "plan";
    private const string Progress = "progress/";
    private const string Fence = "fence";
    private const string Abandoned = "abandoned";
    private const string Superseded = "superseded";
    private const string Offsets = "offsets/";
    private const string Report = "report";

    /// <summary>Returns the final report, or null unless the restore has completed.</summary>
    public Task<RestoreReport?> ReadReportAsync(CancellationToken cancellationToken) =>
        repository.GetDocumentAsync<RestoreReport>(Key(Report), cancellationToken);

    public Task WriteReportAsync(RestoreReport report, CancellationToken cancellationToken) =>
        repository.PutDocumentAsync(Key(Report), report, cancellationToken);

    /// <summary>Returns the plan, or null if the restore has not started.</summary>
    public Task<StoredPlan?> ReadPlanAsync(CancellationToken cancellationToken) =>
        repository.GetDocumentAsync<StoredPlan>(Key(Plan), cancellationToken);

    /// <exception cref="BackupException">Another process has stored a plan. A retry reads that one.</exception>
    public async Task CreatePlanAsync(StoredPlan plan, CancellationToken cancellationToken)
    {
        // A crash may have interrupted the discarding of an earlier plan.
        await repository.Store.DeleteAsync(Key(Superseded), cancellationToken);
        await CreateAsync(Key(Plan), plan, cancellationToken);
    }

    /// <summary>Checks that no other process has canceled the restore or taken over one of its topics.</summary>
    /// <exception cref="BackupException">The restore must not continue with this plan, or the store failed.</exception>
    public async Task RequireCurrentAsync(StoredPlan plan, CancellationToken cancellationToken)
    {
        if ((await ReadPlanAsync(cancellationToken))?.StartedAt != plan.StartedAt)
            throw RestoreErrors.Canceled(id);
        if (await ReadSupersededAsync(cancellationToken) is [var topic, ..])
            throw RestoreErrors.Invalid($"A later restore has taken over topic {topic}. Cancel restore {id}.");
    }

    public async Task<StoredProgress> ReadProgressAsync(CancellationToken cancellationToken)
    {
        if (await ListAsync(Progress, cancellationToken) is not [.., var key])
            return new StoredProgress();
        return await repository.GetDocumentAsync<StoredProgress>(key, cancellationToken)
            ?? throw Damage.Missing(repository.Location, key);
    }

    /// <summary>Stores the next version, so that two processes never continue with different ones.</summary>
    /// <exception cref="BackupException">Another process has stored that version. A retry reads it.</exception>
    public async Task<StoredProgress> AppendProgressAsync(StoredProgress progress, CancellationToken cancellationToken)
    {
        var next = progress with { Version = progress.Version + 1 };
        await CreateAsync(Key($"{Progress}{next.Version:D12}"), next, cancellationToken);
        return next;
    }

    /// <summary>Returns the ACLs that belong or have belonged to the fence.</summary>
    public async Task<List<FenceEntry>> ReadFenceAsync(CancellationToken cancellationToken) =>
        await repository.GetDocumentAsync<List<FenceEntry>>(Key(Fence), cancellationToken) ?? [];

    public Task WriteFenceAsync(List<FenceEntry> entries, CancellationToken cancellationToken) =>
        repository.PutDocumentAsync(Key(Fence), entries, cancellationToken);

    /// <summary>Returns the fence entries of all restores of this backup.</summary>
    public Task<HashSet<FenceEntry>> ReadAllFencesAsync(CancellationToken cancellationToken) =>
        ReadFromAllRestoresAsync<FenceEntry>(repository, Fence, cancellationToken);

    /// <summary>Returns the other restores that have started in a cluster and have not completed.</summary>
    public async Task<List<(RestoreJournal Journal, IReadOnlyList<TargetTopic> Targets)>> ListOthersAsync(
        string clusterId,
        CancellationToken cancellationToken
    )
    {
        var keys = await repository
            .Store.ListAsync(ObjectKeys.Restores, cancellationToken)
            .Select(item => item.Key)
            .ToHashSetAsync(StringComparer.Ordinal, cancellationToken);
        var others = new List<(RestoreJournal, IReadOnlyList<TargetTopic>)>();
        foreach (var key in keys)
        {
            if (key.Split('/') is not [_, var other, Plan] || other == id)
                continue;
            if (keys.Contains(ObjectKeys.Restore(other, Report)))
                continue;
            var journal = new RestoreJournal(repository, other);
            try
            {
                if (await journal.ReadPlanAsync(cancellationToken) is { } plan && plan.ClusterId == clusterId)
                    others.Add((journal, plan.Targets));
            }
            catch (BackupException error) when (Damage.Of(error) is not null)
            {
                // That restore cannot resume, so only its fence still matters.
                if ((await journal.ReadFenceAsync(cancellationToken)).Exists(entry => entry.ClusterId == clusterId))
                    others.Add((journal, []));
            }
        }

        return others;
    }

    /// <summary>Returns the target topics that a later restore has taken over.</summary>
    public async Task<List<string>> ReadSupersededAsync(CancellationToken cancellationToken) =>
        await repository.GetDocumentAsync<List<string>>(Key(Superseded), cancellationToken) ?? [];

    public Task AddSupersededAsync(IReadOnlyList<string> topics, CancellationToken cancellationToken) =>
        AddToListAsync(Superseded, topics, cancellationToken);

    /// <summary>Returns the ids of the topics that any canceled restore of a backup has left incomplete.</summary>
    public static Task<HashSet<string>> ReadAbandonedTopicsAsync(
        BackupRepository repository,
        CancellationToken cancellationToken
    ) => ReadFromAllRestoresAsync<string>(repository, Abandoned, cancellationToken);

    /// <summary>Records topics that stay incomplete, because checkpoints may contain them.</summary>
    /// <param name="topicIds">The ids, in the form of <see cref="TopicState.Id"/>.</param>
    public Task AddAbandonedTopicsAsync(IReadOnlyList<string> topicIds, CancellationToken cancellationToken) =>
        AddToListAsync(Abandoned, topicIds, cancellationToken);

    public Task WriteOffsetsAsync(int part, List<PartitionOffsetMap> maps, CancellationToken cancellationToken) =>
        repository.PutDocumentAsync(Key($"{Offsets}{part:D12}"), maps, cancellationToken);

    /// <summary>Passes each part of the offset map to a function. The runs of each partition ascend.</summary>
    public async Task ReadOffsetsAsync(Action<PartitionOffsetMap> read, CancellationToken cancellationToken)
    {
        foreach (var key in await ListAsync(Offsets, cancellationToken))
        {
            var maps = await repository.GetDocumentAsync<List<PartitionOffsetMap>>(key, cancellationToken)
                ?? throw Damage.Missing(repository.Location, key);
            maps.ForEach(read);
        }
    }

    /// <summary>
    /// Deletes the state of an unfinished restore, so that its id can start again. The lists of fence ACLs and of
    /// abandoned topics stay, because checkpoints may contain those.
    /// </summary>
    public async Task DiscardAsync(CancellationToken cancellationToken)
    {
        var offsets = await ListAsync(Offsets, cancellationToken);
        var progress = await ListAsync(Progress, cancellationToken);
        foreach (var key in offsets.Concat(progress).Append(Key(Plan)).Append(Key(Superseded)))
            await repository.Store.DeleteAsync(key, cancellationToken);
    }

    private static async Task<HashSet<T>> ReadFromAllRestoresAsync<T>(
        BackupRepository repository,
        string name,
        CancellationToken cancellationToken
    )
    {
        var items = new HashSet<T>();
        await foreach (var item in repository.Store.ListAsync(ObjectKeys.Restores, cancellationToken))
        {
            if (item.Key.EndsWith($"/{name}", StringComparison.Ordinal))
                items.UnionWith(await repository.GetDocumentAsync<List<T>>(item.Key, cancellationToken) ?? []);
        }

        return items;
    }

    private async Task AddToListAsync(string name, IReadOnlyList<string> items, CancellationToken cancellationToken)
    {
        if (items.Count == 0)
            return;
        var known = await repository.GetDocumentAsync<List<string>>(Key(name), cancellationToken) ?? [];
        var all = known.Union(items, StringComparer.Ordinal).ToList();
        await repository.PutDocumentAsync(Key(name), all, cancellationToken);
    }

    private string Key(string name) => ObjectKeys.Restore(id, name);

    private async Task<List<string>> ListAsync(string folder, CancellationToken cancellationToken) =>
        await repository
            .Store.ListAsync(Key(folder), cancellationToken)
            .Select(item => item.Key)
            .ToListAsync(cancellationToken);

    private async Task CreateAsync<T>(string key, T document, CancellationToken cancellationToken)
    {
        if (await repository.CreateDocumentAsync(key, document, cancellationToken))
            return;
        throw new BackupException(
            BackupReasons.StorageUnavailable,
            $"Another process has written {repository.Location}/{key}. Run only one process for restore {id}."
        );
    }
}
