using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Observers.Schemas;

/// <summary>Finds out whether a registry would accept the change of a subject.</summary>
internal static class SubjectPreview
{
    /// <exception cref="ServerApiException">The registry did not respond.</exception>
    public static async Task<ChangePreview?> OfAsync(
        ISchemaRegistry registry,
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    )
    {
        if (!UncheckedChanges.NeedsValidation(change) || registry.Queries is not { } queries)
            return null;
        ChangePreview? preview;
        try
        {
            if (change.Effects.OfType<SchemaEffect.DeleteSubject>().FirstOrDefault() is { } delete)
            {
                preview = await SubjectDeletionPreview.OfAsync(
                    queries,
                    server,
                    delete.Subject,
                    context.Plan,
                    cancellationToken
                );
            }
            else
            {
                preview = await PreviewSchemaAsync(registry, queries, change, context, cancellationToken);
            }
        }
        catch (ServerApiException failure) when (failure.IsRejection || failure.Code is not null)
        {
            // The registry responds, so it may still validate the other subjects.
            preview = ChangePreview.NotChecked(failure.Message);
        }

        return preview is null ? null : preview with { Server = "the registry" };
    }

    private static async Task<ChangePreview?> PreviewSchemaAsync(
        ISchemaRegistry registry,
        IRegistryQueries queries,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    )
    {
        var schema = ((Schema)change.Desired!.Value).Resolve(context.Observed);
        if (!change.Effects.OfType<SchemaEffect.RegisterSchema>().Any())
        {
            // The planner plans no write. Its lookup may be that of another Schema with the same subject.
            var listing = context.Observed.ViewsOf<SubjectListing>().GetValueOrDefault(schema.RegistryKey);
            var known = listing?.Subjects.GetValueOrDefault(schema.SubjectName);
            return known?.LookupHash == schema.LookupHash() ? ExplainRevert(known) : null;
        }

        if (change.Blocked is { Code: OrderingBlocks.ReferenceChangePending })
            return ChangePreview.NotChecked(
                "it references a schema that is not registered yet; to check it, merge that schema first"
            );

        var view = await registry.DescribeSubjectAsync(schema, previous: null, cancellationToken);
        return view.Registration.Version > 0
            ? ExplainRevert(view)
            : await new RegistrationPreview(queries, schema, view.Versions, context).RunAsync(cancellationToken);
    }

    private static ChangePreview ExplainRevert(SubjectView view) =>
        view.Registration.Version > 0 && view.Registration.Version < view.LatestVersion
            ? ChangePreview.Accepted with
            {
                Remark =
                    $"the schema is already version {view.Registration.Version}, so no version is added; version "
                    + $"{view.LatestVersion} stays the latest, and clients that use the latest version still get it",
            }
            : ChangePreview.Accepted;
}
