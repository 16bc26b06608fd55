using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Worker.Mirrors;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Cli.Plans;

/// <summary>Plans a valid revision against Kubernetes and, with <c>--with-kafka</c>, against the servers.</summary>
internal sealed class LivePlanner(CliServices services, PlanRequest request)
{
    public async Task<PreviewedPlan> PreviewAsync(Revision revision, CancellationToken cancellationToken)
    {
        var unknown = new List<string>();
        using var kubernetes = services.Kubernetes(request.Kubernetes);
        var live = await LiveStateReader.ObserveAsync(kubernetes.Api, cancellationToken);
        var notes = new List<string>();
        revision = revision with { Commit = revision.Commit with { Source = SelectSource(revision, live, notes.Add) } };
        var (plan, observed, previews) = await PlanAsync(
            revision,
            kubernetes.Api,
            live,
            unknown.Add,
            cancellationToken
        );
        plan = IgnoredManifest.AddReportedBlocks(ExternalPreview.Refine(plan, revision, observed), observed);
        var writes = new WritePreview(kubernetes.Api, notes.Add);
        previews = await writes.AddToAsync(previews, plan, observed, cancellationToken);
        var preview = PreviewedPlan.Of(plan, revision, observed, unknown, previews);
        return preview with { Notices = preview.Notices with { Notes = [.. notes, .. preview.Notices.Notes] } };
    }

    /// <param name="onMissing">Receives the notice that the source is not installed.</param>
    private ResourceKey SelectSource(Revision revision, ObservedState live, Action<string> onMissing)
    {
        var named = revision.Commit.Source;
        var prunes = request.Prune ?? !InputCoverage.IsPartial(services, request);
        if (request.Source is not { } argument)
        {
            var owner = PlanSource.Find(revision, live, prunes);
            if (owner is null && prunes && PlanSource.DescribeSources(live, named) is { } installed)
                onMissing($"{named} is not installed, so deletions are unknown; unless it is new, use {installed}");
            if (owner is not null && owner != named)
                services.Console.Note($"planning as {owner}, which manages these resources; --source selects another");
            return owner ?? named;
        }

        var source = PlanSource.Resolve(argument, revision, live, prunes);
        if (source is null)
            onMissing($"{named} is not installed, so deletions cannot be planned; check --source unless it is new");
        else if (source != named)
            services.Console.Note($"planning as {source}, the only installed source with that name");
        return source ?? named;
    }

    /// <param name="observed">The Kubernetes objects.</param>
    private async Task<Planned> PlanAsync(
        Revision revision,
        IKubernetesApi kubernetes,
        ObservedState observed,
        Action<string> onUnknown,
        CancellationToken cancellationToken
    )
    {
        var eventCluster = await InstalledEventCluster.FindAsync(
            kubernetes,
            revision,
            observed,
            services.Console.Warn,
            cancellationToken
        );
        var policy = InputCoverage.CreatePolicy(services, request, eventCluster);
        if (!request.WithKafka)
            return new Planned(
                Planner.Preview(revision, observed, policy),
                observed,
                new Dictionary<ResourceKey, ChangePreview>()
            );
        using var forwarder = services.Forwarder(() => kubernetes, request.PortForward);
        var routes = new ServerRoutes(request.KafkaBootstrap, forwarder);
        var connects = services.Connects(kubernetes, routes);
        using var connectsOwner = connects as IDisposable;
        var kafka = services.Kafka(kubernetes, routes);
        using var kafkaOwner = kafka as IDisposable;
        var reader = new ViewReader(ObserverServices.CreateObservers(kafka, connects), OnFailure)
        {
            Desired = revision.Resources.Values,
        };
        observed = await reader.AddViewsAsync(observed, cancellationToken);
        var draft = Planner.Preview(revision, observed, policy);
        observed = await reader.AddPreviewStateAsync(observed, draft, cancellationToken);
        var mirrored = new MirrorRetention(draft, revision, observed).FindClusters().Except(reader.FailedServers);
        observed = await MirrorRetentionReader.AddViewsAsync(kafka, mirrored, observed, OnFailure, cancellationToken);
        var plan = Planner.Preview(revision, observed, policy);
        var context = new PreviewContext(plan, observed, services.Time.GetUtcNow())
        {
            TrustsConnectorConfig = request.TrustsConnectorConfig,
        };
        return new Planned(plan, observed, await reader.PreviewChangesAsync(context, cancellationToken));

        void OnFailure(ResourceKey server, ServerApiException failure)
        {
            // The server of another source or team says nothing about these manifests.
            var message = $"the live state of {server} is unknown because the query failed: {failure.Message}";
            if (
                revision.Resources.Values.Any(desired =>
                    desired.Key == server || Dependencies.Of(desired.Manifest) == server
                )
            )
                onUnknown(message);
            else
                services.Console.Warn(message);
        }
    }

    private sealed record Planned(
        Plan Plan,
        ObservedState Observed,
        IReadOnlyDictionary<ResourceKey, ChangePreview> Previews
    );
}
