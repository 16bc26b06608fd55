using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Queries.Resources;

/// <summary>Describes one resource of any kind, from the caches and the audit index. Thread-safe.</summary>
public sealed class ResourceViewQuery(LiveResources resources, AuditIndex index, TimeProvider time)
{
    /// <summary>Describes a resource with the columns of <c>kubectl get</c>.</summary>
    /// <returns>Null if the kind is unknown, the resource does not exist, or the viewer may not read it.</returns>
    public ResourceView<IReadOnlyDictionary<string, string>>? Run(ViewRequest request)
    {
        var key = request.Resource(request.Route("kind"));
        if (ResourceKinds.Find(key.Kind) is null)
            return null;
        return Run(request, (Resource _, ResourceEntry entry) => KindListQuery.ValuesOf(entry), key);
    }

    /// <param name="describe">Returns the kind's details. It runs only if the viewer may read the resource.</param>
    /// <param name="key">Null for the resource of this type that the route names.</param>
    /// <returns>Null if the resource does not exist or the viewer may not read it.</returns>
    public ResourceView<TDetails>? Run<TResource, TDetails>(
        ViewRequest request,
        Func<TResource, ResourceEntry, TDetails> describe,
        ResourceKey? key = null
    )
        where TResource : Resource
        where TDetails : class
    {
        var viewer = request.Viewer;
        key ??= request.Resource(typeof(TResource).Name);
        if (!viewer.CanRead(key))
            return null;
        var problem = resources.ProblemOf(key.Kind);
        if (resources.Find(viewer, key) is not { } entry)
            return problem is null ? null : new ResourceView<TDetails>(key, problem, null, null);
        var details = entry.Resource is TResource resource ? describe(resource, entry) : null;
        return new ResourceView<TDetails>(key, problem, Summarize(viewer, entry), details);
    }

    private ResourceSummary Summarize(Viewer viewer, ResourceEntry entry)
    {
        var source = FindSource(viewer, entry);
        var origin = ManifestOrigin.Of(entry.Live);
        var classifier = new FindingClassifier(key => resources.Find(viewer, key)?.Live, time.GetUtcNow());
        var findings = classifier.Of(entry.Live);
        findings.AddRange(
            classifier.OfReferences(entry.Live, key => resources.IsComplete(viewer, key.Kind, key.Namespace))
        );
        if (source is not null && source.Key != entry.Key)
            findings.AddRange(MissingFindings.WithoutSummary(classifier.Of(source.Live)));
        return new ResourceSummary(
            entry.State,
            [.. findings],
            Conditions.Of(entry.Live),
            RedactedManifest.ToYaml(entry.Live.Json),
            index.HistoryOf(viewer, entry.Key)
        )
        {
            IsManagedByGit = entry.SourceLabel is not null,
            Source = source?.Key,
            Commit = entry.Commit,
            File = origin?.Path,
            FileUrl = origin?.ViewUrl(origin.Sha ?? origin.Branch),
            EditUrl = origin?.EditUrl(),
            CreatedAt = entry.CreatedAt,
            References = [.. ResourceFindings.ReferencesOf(entry.Live)],
            Children = [.. CountChildren(viewer, entry.Key).Where(kind => kind.Count > 0)],
        };
    }

    private ResourceEntry? FindSource(Viewer viewer, ResourceEntry entry) =>
        resources
            .List(viewer, LiveResources.SourceKind)
            .FirstOrDefault(source => MetadataKeys.SourceLabelOf(source.Key) == entry.SourceLabel);

    private IEnumerable<KindCount> CountChildren(Viewer viewer, ResourceKey parent) =>
        from kind in ResourceKinds.All
        where kind.Parent?.Kinds.Contains(parent.Kind) == true
        select KindCount.Of(kind.Name, [.. resources.List(viewer, kind.Name).Where(child => child.Parent == parent)]);
}
