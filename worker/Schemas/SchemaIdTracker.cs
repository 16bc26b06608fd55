using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Observers.Schemas;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Worker.Schemas;

/// <summary>Records schema IDs in the statuses of Schemas, and checks them before a change. Thread-safe.</summary>
internal sealed class SchemaIdTracker(
    WatchCaches caches,
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    TimeProvider time
)
{
    /// <summary>The number of a subject's latest versions whose IDs are looked up.</summary>
    private const int MaxVersions = 20;

    /// <summary>The number of IDs in one status. The highest are kept, because they are lost first.</summary>
    private const int MaxIds = 50;

    /// <summary>Checks the registry of a change, and every ID of the changed Schema.</summary>
    /// <param name="observed">Contains the live registry if the caller has just read it.</param>
    /// <param name="registration">What the registry has just reported for the schema.</param>
    /// <exception cref="ServerApiException">A request to the registry failed.</exception>
    public async Task<SchemaIdCheck> CheckAsync(
        ChangeRun run,
        ObservedState observed,
        SchemaRegistration registration,
        CancellationToken cancellationToken
    )
    {
        var key = ((Schema)run.Desired.Value).RegistryKey;
        var objectKey = ResourceKinds.ObjectOf(key);
        var registry = observed.Objects.ContainsKey(objectKey.Type)
            ? observed.Find(objectKey)
            : await kubernetes.GetAsync(objectKey, cancellationToken);
        KubeObject[] changed = run.Resource.Live is { } live ? [live] : [];
        var others = (await ListSchemasAsync(cancellationToken)).Where(other => other.Key != run.Resource.Key);
        var context = RecordedIds.ContextOf((Schema)run.Desired.Value);
        var checker = new SchemaIdChecker(
            kafka.ForRegistry(key),
            RecordedIds.Of(key, registry, others.Concat(changed)).InContext(context)
        );
        return await checker.CheckAsync(
            RecordedIds.Of(key, registry, changed).InContext(context).Schemas,
            registration.Id,
            cancellationToken
        );
    }

    /// <summary>Looks up the IDs that the status of a registered schema does not have yet.</summary>
    /// <param name="previous">The current status.</param>
    /// <param name="check">A check that has covered every ID of that status.</param>
    /// <returns>The function that computes the new status from the live resource.</returns>
    /// <exception cref="ServerApiException">A request to the registry failed.</exception>
    public async Task<Func<KubeObject, SchemaStatus>> RecordAsync(
        Schema schema,
        SchemaStatus? previous,
        (SchemaRegistration Registration, int LatestVersion) subject,
        SchemaIdCheck check,
        CancellationToken cancellationToken
    )
    {
        var (registration, latestVersion) = subject;
        var registry = kafka.ForRegistry(schema.RegistryKey);
        var ids = RecordedIds
            .In(previous, check.Acceptance)
            .Where(entry => !check.Deleted.Contains(entry.Id))
            .DistinctBy(entry => entry.Id)
            .ToDictionary(entry => entry.Id, entry => entry with { Reassigned = null });
        await AddAsync(registration.Id, registration.Version);
        for (var version = Math.Max(1, latestVersion - MaxVersions + 1); version <= latestVersion; version++)
        {
            if (
                !ids.Values.Any(entry => entry.Version == version)
                && await registry.FindIdAsync(schema.SubjectName, version, cancellationToken) is { } found
            )
                await AddAsync(found, version);
        }

        var kept = ids
            .Values.OrderByDescending(entry => entry.Id == registration.Id)
            .ThenByDescending(entry => entry.Id);
        SchemaIdStatus[] entries = [.. kept.Take(MaxIds).OrderBy(entry => entry.Id)];
        return live =>
            SubjectStatus.Registered(live, registration, latestVersion, time.GetUtcNow()) with
            {
                SchemaHash = schema.LookupHash(),
                References = ReferencedVersions.ToStatus(schema),
                Ids = entries,
                AcceptedIdLoss = check.Acceptance ?? previous?.AcceptedIdLoss,
            };

        async Task AddAsync(int id, int subjectVersion)
        {
            var known = ids.GetValueOrDefault(id);
            ids[id] = new SchemaIdStatus
            {
                Id = id,
                // References resolve to the version of the current ID, which is lower after a hard deletion.
                Version = id == registration.Id ? registration.Version : Math.Max(subjectVersion, known?.Version ?? 0),
                Fingerprint = known?.Fingerprint
                    ?? (await registry.ReadSchemaAsync(id, schema.SubjectName, cancellationToken))?.Fingerprint,
            };
        }
    }

    /// <summary>Adds the Schemas that a schema follows. A cache could still have their previous versions.</summary>
    public async Task<ObservedState> AddFollowedAsync(
        Schema schema,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var subjects = schema.FollowedSubjects().ToList();
        if (subjects.Count == 0)
            return observed;
        foreach (var cached in await ListSchemasAsync(cancellationToken))
        {
            if (
                subjects.Contains(cached.At("spec", "subject")?.GetString() ?? cached.Key.Name, StringComparer.Ordinal)
                && ResourceKinds.ParentOf(cached) == schema.RegistryKey
                && await kubernetes.GetAsync(cached.Key, cancellationToken) is { } live
            )
                observed = observed.With(live);
        }

        return observed;
    }

    /// <summary>Returns the status of the changed Schema, or null if it has none.</summary>
    public static SchemaStatus? StatusOf(ChangeRun run) =>
        run.Resource.Live is { } live ? ResourceJson.TryRead<Schema>(live.Json)?.Status : null;

    /// <summary>A cache that is not current could lack the IDs, so the API server is queried instead.</summary>
    private async Task<IEnumerable<KubeObject>> ListSchemasAsync(CancellationToken cancellationToken)
    {
        var cache = caches.Find(ResourceKinds.Schemas);
        if (cache is { IsStale: false })
            return cache.Snapshot.Values;

        var schemas = new List<KubeObject>();
        foreach (var scope in (cache?.Scope ?? new WatchScope(ResourceKinds.Schemas)).SplitByNamespace())
            schemas.AddRange((await kubernetes.ListAsync(scope.Type, scope.Namespace, null, cancellationToken)).Items);
        return schemas;
    }
}
