using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Observers.Schemas;

/// <summary>Observes the subjects and compatibility levels of schema registries.</summary>
internal sealed class SchemaObserver(IKafkaAdminProvider kafka) : KindObserver<RegistryView>
{
    /// <summary>
    /// The number of subjects per registry whose compatibility level is queried in one refresh. No single request
    /// returns all levels, so later refreshes query the remaining subjects.
    /// </summary>
    private const int MaxSubjectsPerRefresh = 20;

    public override ResourceType Type => ResourceKinds.Schemas;

    public override ResourceType ServerType => ResourceKinds.Registries;

    /// <summary>Only the default compatibility level matters, and the preview takes it from the plan.</summary>
    public override bool MayAcceptAfterRollout => false;

    /// <summary>Only registries that have a ready pod are polled.</summary>
    public override bool ShouldPoll(KubeObject server, ObservedState live) => server.Status.ReadyReplicas > 0;

    public override Task<RegistryView> ObserveAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.ForRegistry(server).DescribeAsync([], cancellationToken);

    /// <summary>Also queries the compatibility level of each stalled Schema, whose spec may not be applied.</summary>
    public override async Task<RegistryView> PreviewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    )
    {
        var stalled = SubjectsOf(server, live, schema => schema.IsConditionTrue("Stalled"));
        var view = await kafka.ForRegistry(server).DescribeAsync([.. stalled], cancellationToken);
        return view with { Ids = await SchemaIdChecker.TryCheckAsync(kafka, server, live, cancellationToken) };
    }

    /// <summary>Also queries the compatibility level of some subjects, but only if their Schema sets one.</summary>
    public override async Task<RegistryView> RefreshAsync(
        ViewRefresh refresh,
        RegistryView? previous,
        CancellationToken cancellationToken
    )
    {
        var view = await kafka.ForRegistry(refresh.Server).DescribeAsync(SelectSubjects(refresh), cancellationToken);
        view = view with
        {
            Ids = await SchemaIdChecker.TryCheckAsync(kafka, refresh.Server, refresh.Live, cancellationToken),
        };
        return previous is null ? view : view with { Levels = previous.Levels.SetItems(view.Levels) };
    }

    public override Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    ) => SubjectPreview.OfAsync(kafka.ForRegistry(server), server, change, context, cancellationToken);

    private string[] SelectSubjects(ViewRefresh refresh)
    {
        var batches = SubjectsOf(refresh.Server, refresh.Live, schema => schema.At("spec", "compatibility") is not null)
            .Chunk(MaxSubjectsPerRefresh)
            .ToList();
        return batches.Count == 0 ? [] : batches[refresh.Round % batches.Count];
    }

    private IEnumerable<string> SubjectsOf(ResourceKey server, ObservedState live, Func<KubeObject, bool> isSelected) =>
        live.OfType(Type)
            .Values.Where(schema => isSelected(schema) && ResourceKinds.ParentOf(schema) == server)
            .Select(schema => schema.At("spec", "subject")?.GetString() ?? schema.Key.Name)
            .Distinct()
            .Order(StringComparer.Ordinal);
}
