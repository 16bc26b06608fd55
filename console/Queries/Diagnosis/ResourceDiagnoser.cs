using System.Net;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>
/// Explains the state of resources, including causes in the resources that they reference, in their sources and in the
/// processes that report their status. If RBAC hides such a cause, the result has a note instead. Thread-safe.
/// </summary>
public sealed class ResourceDiagnoser(IKubernetesApi api, TimeProvider time)
{
    private const string Installation = ResourceLocator.InstallationNamespace;

    private readonly ResourceLocator _locator = new(api);
    private readonly NamespaceCheck _namespaces = new(api);
    private readonly LeaseReader _leases = new(api);

    /// <summary>Explains the state of one resource, which need not exist.</summary>
    public async Task<ResourceDiagnosis> DiagnoseAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        if (await _locator.FindAsync(key, cancellationToken) is not { Resource: var live })
            return await DiagnoseMissingAsync(key, cancellationToken);

        var isSource = ResourceKinds.Get(key.Kind).Category == KindCategory.Source;
        var notes = new List<StatusFinding>();
        var related = await ReadReferencesAsync([live], [live], notes, cancellationToken);
        var classifier = ClassifierOf(related);
        var findings = OwnFindingsOf(live, classifier);
        List<KubeObject> sources = isSource ? [live] : [];
        findings.AddRange(await _namespaces.ExplainAsync(sources.SelectMany(MissingFindings.Of), cancellationToken));
        findings.AddRange(classifier.OfReferences(live, related.ContainsKey));
        findings.AddRange(notes);
        ResourceKey? source = null;
        await ReadRelatedAsync(key, "the source", findings, async () =>
        {
            source = await _locator.FindSourceOfAsync(live, cancellationToken);
            if (source is null || source == key)
                return;
            if (await _locator.FindAsync(source, cancellationToken) is not { Resource: var found })
            {
                findings.Add(DescribeUnknownSource(source));
                return;
            }

            sources.Add(found);
            findings.AddRange(MissingFindings.WithoutSummary(classifier.Of(found)));
        });
        var leases = await GetLeasesAsync(sources, sources, findings, cancellationToken);
        findings.AddRange(ProcessFindings.Of(leases, time.GetUtcNow()));

        var state = ResourceState.Of(live).Name;
        if (state == "ready" && findings.Exists(ProcessFindings.IsAboutProcess))
            state = "unknown";
        var commit = isSource ? live.Status.Commit : AppliedManifest.ShownCommitOf(live);
        return new ResourceDiagnosis(key, state, source, commit, [.. findings])
        {
            Sla = live.Status.Read<SlaStatus>("sla"),
            Cluster = ClusterFacts.Of(live),
        };
    }

    /// <summary>
    /// Returns the findings about all resources that exist in a namespace or that Git declares in it, and about the
    /// sources that may manage them.
    /// </summary>
    /// <param name="namespace">Null for all namespaces.</param>
    public async Task<List<StatusFinding>> DiagnoseAllAsync(string? @namespace, CancellationToken cancellationToken)
    {
        var resources = new List<KubeObject>();
        foreach (var kind in ResourceKinds.All)
        {
            var list = await api.ListAsync(kind.Type, @namespace, null, cancellationToken);
            resources.AddRange(list.Items.OrderBy(live => live.Key));
        }

        // A tenant's cluster is in another namespace. If RBAC hides it, it explains nothing, which needs no note.
        var unready = resources.Where(live => @namespace is not null && !live.IsConditionTrue("Ready"));
        var classifier = ClassifierOf(await ReadReferencesAsync(unready, resources, [], cancellationToken));
        var findings = resources.SelectMany(live => OwnFindingsOf(live, classifier)).ToList();
        var sources = resources.FindAll(live => live.Key.Type.Kind == LiveResources.SourceKind);
        if (@namespace is null)
            sources.AddRange(await ListOwnRepositoriesAsync(findings, cancellationToken));
        sources.AddRange(await ListSourcesAsync(@namespace ?? Installation, findings, cancellationToken));
        var unknownSources = await AddApplyingSourcesAsync(resources, sources, findings, cancellationToken);
        sources = [.. sources.DistinctBy(source => source.Key)];
        foreach (var source in sources)
        {
            // An unlisted resource can be in any namespace.
            var isSummaryRelevant = IsInScope(source.Key.Namespace) || MissingFindings.CountUnlisted(source) > 0;
            var ofSource = classifier.Of(source);
            findings.AddRange(isSummaryRelevant ? ofSource : MissingFindings.WithoutSummary(ofSource));
        }

        // The status of a source lags behind a creation.
        var existing = resources.Select(live => ResourceKinds.ResourceOf(live.Key)).ToHashSet();
        var missing = sources
            .SelectMany(MissingFindings.Of)
            .Where(finding => IsInScope(finding.Resource.Namespace) && !existing.Contains(finding.Resource));
        findings.AddRange(await _namespaces.ExplainAsync(missing, cancellationToken));

        var allLeases = @namespace is null ? await _leases.ListAsync(cancellationToken) : null;
        var labels = resources
            .Where(live => live.Key.Type.Kind != LiveResources.SourceKind)
            .Select(live => live.Label(MetadataKeys.Source))
            .ToHashSet();
        var applying = sources.FindAll(source =>
            labels.Contains(MetadataKeys.SourceLabelOf(ResourceKinds.ResourceOf(source.Key)))
        );
        var leases = allLeases ?? await GetLeasesAsync(sources, applying, findings, cancellationToken);
        findings.AddRange(ProcessFindings.Of(leases, time.GetUtcNow()));
        // When `run` stops, it deletes the only object that reports its source.
        var isAbandoned = sources.Count == 0 && allLeases is [];
        findings.AddRange(
            unknownSources.Select(key =>
                isAbandoned ? ProcessFindings.DescribeAbsence(key) : DescribeUnknownSource(key)
            )
        );
        return [.. findings.Distinct()];

        bool IsInScope(string name) => @namespace is null || name == @namespace;
    }

    private static StatusFinding DescribeUnknownSource(ResourceKey source) =>
        new(
            source,
            StatusLevel.Neutral,
            "SourceUnknown",
            "the source was deleted, or it belongs to a reconciler that does not report its status"
        );

    private static ResourceKey SourcesIn(string @namespace) =>
        ResourceKey.Of(LiveResources.SourceKind, @namespace, "*");

    private List<StatusFinding> OwnFindingsOf(KubeObject live, FindingClassifier classifier) =>
        [.. classifier.Of(live), .. ClusterFacts.FindingsOf(live, time.GetUtcNow())];

    private FindingClassifier ClassifierOf(Dictionary<ResourceKey, KubeObject?> related) =>
        new(key => related.GetValueOrDefault(key), time.GetUtcNow());

    /// <summary>A resource that does not exist has no status, so only a source can have the cause.</summary>
    private async Task<ResourceDiagnosis> DiagnoseMissingAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        var findings = new List<StatusFinding>();
        var sources = await ListSourcesAsync(key.Namespace, findings, cancellationToken);
        var declaring = sources.Find(source => MissingFindings.Of(source).Any(finding => finding.Resource == key));
        var notFound = $"the resource does not exist in namespace {key.Namespace}";
        var unnamed = ResourceKey.Of(key.Kind, key.Namespace, MissingFindings.Unnamed);
        var reported = sources
            .SelectMany(MissingFindings.Of)
            .Where(finding => finding.Resource == (declaring is null ? unnamed : key))
            .Distinct();
        findings.InsertRange(0, await _namespaces.ExplainAsync(reported, cancellationToken));
        if (declaring is null)
        {
            const string Remedy =
                "Check the name and the namespace. If the manifest is in Git, "
                + "run 'gitopskafka plan' to see whether its creation is blocked.";
            findings.Insert(0, new StatusFinding(key, StatusLevel.Error, "NotFound", notFound) { Remedy = Remedy });
        }

        findings.AddRange(sources.Select(ClassifierOf([]).Of).SelectMany(MissingFindings.WithoutSummary));
        var leases = await GetLeasesAsync(sources, declaring is null ? [] : [declaring], findings, cancellationToken);
        findings.AddRange(ProcessFindings.Of(leases, time.GetUtcNow()));
        var declaredBy = declaring is null ? null : ResourceKinds.ResourceOf(declaring.Key);
        return new ResourceDiagnosis(key, "not found", declaredBy, null, [.. findings]);
    }

    /// <summary>Reads the resources that the referrers reference, directly or indirectly.</summary>
    /// <param name="known">The resources that need no request.</param>
    /// <returns>Those and the known resources. A missing one is null, and one that RBAC hides has no entry.</returns>
    private async Task<Dictionary<ResourceKey, KubeObject?>> ReadReferencesAsync(
        IEnumerable<KubeObject> referrers,
        List<KubeObject> known,
        List<StatusFinding> notes,
        CancellationToken cancellationToken
    )
    {
        var related = known.ToDictionary(live => ResourceKinds.ResourceOf(live.Key), KubeObject? (live) => live);
        var visited = new HashSet<ResourceKey>();
        var pending = new Queue<KubeObject>(referrers);
        while (pending.TryDequeue(out var referrer))
        {
            foreach (var key in ResourceFindings.ReferencesOf(referrer).Where(visited.Add))
            {
                if (!related.ContainsKey(key))
                {
                    await ReadRelatedAsync(key, "this resource", notes, async () =>
                        related[key] = (await _locator.FindAsync(key, cancellationToken))?.Resource
                    );
                }

                if (related.GetValueOrDefault(key) is { } referenced)
                    pending.Enqueue(referenced);
            }
        }

        return related;
    }

    /// <summary>Returns the repositories of the installations in any namespace.</summary>
    private async Task<List<KubeObject>> ListOwnRepositoriesAsync(
        List<StatusFinding> findings,
        CancellationToken cancellationToken
    )
    {
        var sources = new List<KubeObject>();
        await ReadRelatedAsync(SourcesIn(Installation), "the installations in other namespaces", findings, async () =>
        {
            var selector = $"{MetadataKeys.Cluster}={RepositoryConfigMap.ClusterLabel}";
            var list = await api.ListAsync(ResourceType.ConfigMaps, null, selector, cancellationToken);
            var found = list.Items.OrderBy(live => live.Key).Select(ResourceLocator.ToOwnRepository);
            sources.AddRange(found.OfType<LiveResource>().Select(source => source.Resource));
        });
        return sources;
    }

    /// <summary>Returns the sources that may manage the resources of a namespace.</summary>
    private async Task<List<KubeObject>> ListSourcesAsync(
        string @namespace,
        List<StatusFinding> findings,
        CancellationToken cancellationToken
    )
    {
        var sources = new List<KubeObject>();
        foreach (var scope in new[] { @namespace, Installation }.Distinct())
        {
            await ReadRelatedAsync(SourcesIn(scope), "these sources", findings, async () =>
            {
                var found = await _locator.ListSourcesAsync(scope, cancellationToken);
                sources.AddRange(found.Select(source => source.Resource));
            });
        }

        return sources;
    }

    /// <summary>
    /// Adds the other sources that have applied one of the resources, such as an installation in another namespace.
    /// </summary>
    /// <returns>The sources that do not exist.</returns>
    private async Task<List<ResourceKey>> AddApplyingSourcesAsync(
        List<KubeObject> resources,
        List<KubeObject> sources,
        List<StatusFinding> findings,
        CancellationToken cancellationToken
    )
    {
        var unknown = new List<ResourceKey>();
        // One note about missing permissions is enough.
        if (findings.Exists(finding => finding.Level == StatusLevel.Neutral))
            return unknown;
        var known = sources.ConvertAll(source => MetadataKeys.SourceLabelOf(ResourceKinds.ResourceOf(source.Key)));
        foreach (var live in resources.ExceptBy<KubeObject, string?>(known, other => other.Label(MetadataKeys.Source)))
        {
            await ReadRelatedAsync(ResourceKinds.ResourceOf(live.Key), "the source", findings, async () =>
            {
                if (await _locator.FindSourceOfAsync(live, cancellationToken) is not { } key)
                    return;
                if (await _locator.FindAsync(key, cancellationToken) is { } source)
                    sources.Add(source.Resource);
                else
                    unknown.Add(key);
            });
        }

        return unknown;
    }

    private async Task<List<KubeObject>> GetLeasesAsync(
        List<KubeObject> sources,
        List<KubeObject> applying,
        List<StatusFinding> findings,
        CancellationToken cancellationToken
    )
    {
        var (leases, denial) = await _leases.FindAsync(sources, applying, cancellationToken);
        if (denial is not null)
            findings.Add(DescribeDenial(SourcesIn(Installation), "whether the reconciler and the worker run", denial));
        return leases;
    }

    private static StatusFinding DescribeDenial(ResourceKey key, string subject, string denial) =>
        new(key, StatusLevel.Neutral, "AccessDenied", $"could not check {subject}: {denial}");

    /// <summary>Runs a read, and adds a note if the user has no permission for it.</summary>
    private static async Task ReadRelatedAsync(
        ResourceKey key,
        string subject,
        List<StatusFinding> findings,
        Func<Task> read
    )
    {
        try
        {
            await read();
        }
        catch (KubernetesApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            findings.Add(DescribeDenial(key, subject, denied.Message));
        }
    }
}
