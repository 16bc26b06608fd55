using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Observers.Schemas;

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

    public override async Task<RegistryView> PreviewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    )
    {
        var view = await ObserveAsync(server, cancellationToken);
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
        var batches = refresh
            .Live.OfType(Type)
            .Values.Where(schema =>
                schema.At("spec", "compatibility") is not null && ResourceKinds.ParentOf(schema) == refresh.Server
            )
            .Select(schema => schema.At("spec", "subject")?.GetString() ?? schema.Key.Name)
            .Order(StringComparer.Ordinal)
            .Chunk(MaxSubjectsPerRefresh)
            .ToList();
        return batches.Count == 0 ? [] : batches[refresh.Round % batches.Count];
    }
}
