using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Observers.Schemas;

/// <summary>
/// Observes the declared subjects of external registries one by one. The list of all schemas is not used, because a
/// registry may cut it off, filter it by permission or not have it, and a subject would then look deleted.
/// </summary>
internal sealed class ExternalSubjectObserver(IKafkaAdminProvider kafka) : KindObserver<SubjectListing>
{
    /// <summary>
    /// Managed registries limit the rate of requests, so later refreshes query the remaining subjects.
    /// </summary>
    private const int MaxSubjectsPerRefresh = 200;
    private const int MaxConcurrentSubjects = 4;

    /// <summary>
    /// A lookup is reused while the subject has the same version numbers. It is repeated this often, because a
    /// permanent deletion or another URL can give those numbers to other schemas.
    /// </summary>
    private const int RefreshesPerLookup = 10;

    public override ResourceType Type => ResourceKinds.Schemas;

    public override ResourceType ServerType => ResourceKinds.ExternalRegistries;

    public override Task ProbeAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.ForRegistry(server).ProbeAsync(cancellationToken);

    /// <summary>Returns no subjects, because only the Schemas name them.</summary>
    public override async Task<SubjectListing> ObserveAsync(ResourceKey server, CancellationToken cancellationToken)
    {
        await ProbeAsync(server, cancellationToken);
        return SubjectListing.Empty;
    }

    public override async Task<SubjectListing> PreviewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    )
    {
        var listing = await ObserveAsync(server, cancellationToken);
        listing = await AddAsync(listing, server, SchemasOf(server, live), cancellationToken);
        return listing with { Ids = await SchemaIdChecker.TryCheckAsync(kafka, server, live, cancellationToken) };
    }

    public override async Task<SubjectListing> RefreshAsync(
        ViewRefresh refresh,
        SubjectListing? previous,
        CancellationToken cancellationToken
    )
    {
        var batches = SchemasOf(refresh.Server, refresh.Live).Chunk(MaxSubjectsPerRefresh).ToList();
        if (batches.Count == 0)
            return SubjectListing.Empty;

        var (cycle, index) = Math.DivRem(refresh.Round, batches.Count);
        var known = previous ?? SubjectListing.Empty;
        if (cycle % RefreshesPerLookup == 0)
            known = new SubjectListing(known.Subjects.RemoveRange(batches[index].Select(schema => schema.SubjectName)));
        var listing = await AddAsync(known, refresh.Server, batches[index], cancellationToken);
        return listing with
        {
            Ids = await SchemaIdChecker.TryCheckAsync(kafka, refresh.Server, refresh.Live, cancellationToken),
        };
    }

    /// <summary>Looks up the new schema of a change, which is not live yet.</summary>
    public override async Task<ObservedState> AddPreviewStateAsync(
        ObservedState observed,
        Change change,
        CancellationToken cancellationToken
    )
    {
        if (
            change.Desired?.Value is not Schema schema
            || observed.ViewsOf<SubjectListing>().GetValueOrDefault(schema.RegistryKey) is not { } listing
            || !ServerPolicy.Of(schema.RegistryKey, observed).Admits(schema, observed)
        )
            return observed;
        return observed.WithView(
            schema.RegistryKey,
            await AddAsync(listing, schema.RegistryKey, [schema.Resolve(observed)], cancellationToken)
        );
    }

    public override Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    ) => SubjectPreview.OfAsync(kafka.ForRegistry(server), server, change, context, cancellationToken);

    private IEnumerable<Schema> SchemasOf(ResourceKey server, ObservedState live)
    {
        var policy = ServerPolicy.Of(server, live);
        var related = new LiveRelatedResources(live);
        return live.OfType(Type)
            .Values.Where(schema => !schema.IsTerminating && ResourceKinds.ParentOf(schema) == server)
            .Select(schema => related.Find(ResourceKinds.ResourceOf(schema.Key)))
            .OfType<Schema>()
            .Where(schema => policy.Admits(schema, live))
            .Select(schema => schema.Resolve(live))
            .OrderBy(schema => schema.Key);
    }

    private async Task<SubjectListing> AddAsync(
        SubjectListing listing,
        ResourceKey server,
        IEnumerable<Schema> schemas,
        CancellationToken cancellationToken
    )
    {
        var registry = kafka.ForRegistry(server);
        foreach (var batch in schemas.Chunk(MaxConcurrentSubjects))
        {
            var known = listing.Subjects;
            var views = await Task.WhenAll(
                batch.Select(schema =>
                    DescribeAsync(registry, schema, known.GetValueOrDefault(schema.SubjectName), cancellationToken)
                )
            );
            foreach (var (schema, view) in batch.Zip(views))
                listing = listing.With(schema.SubjectName, view);
        }
        return listing;
    }

    /// <summary>A subject that cannot be read does not hide the others.</summary>
    private static async Task<SubjectView> DescribeAsync(
        ISchemaRegistry registry,
        Schema schema,
        SubjectView? previous,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await registry.DescribeSubjectAsync(schema, previous, cancellationToken);
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            return new SubjectView(schema.LookupHash(), [], SchemaRegistration.None)
            {
                Failure = new BlockReason(ExternalReasons.Of(rejection), rejection.Message),
            };
        }
    }
}
