using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Offline;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Controllers.Mirrors;
using GitOpsKafka.Controllers.Observation;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Outlines;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Servers;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Commands;

/// <summary>Runs the <c>plan</c> command: reads the manifests, observes the cluster, and prints the plan.</summary>
internal sealed class PlanHandler(CliServices services)
{
    public async Task<int> RunAsync(PlanRequest request, CancellationToken cancellationToken)
    {
        if (await PreviewAsync(request, cancellationToken) is not var (plan, revision, observed, notices))
            return ExitCode.Error;
        if (request.ListsAllWarnings)
            notices = notices with { CountedWarnings = [] };
        await PrintAsync(request, plan, revision, observed, notices, cancellationToken);
        foreach (var warning in notices.Notes.Concat(notices.Unknown).Concat(notices.ListedWarnings))
            services.Console.Warn(warning);
        if (notices.WarningCount is { } count)
            services.Console.Note(count);
        foreach (var denial in notices.Denials)
            services.Console.Warn($"the webhook will deny {denial}");
        foreach (var (server, rejection) in notices.Rejections)
            services.Console.Warn($"{server} will reject {rejection}");
        var remedy = request.WithKafka || request.Base is not null ? "" : "; add --with-kafka";
        foreach (var risk in notices.Unchecked)
            services.Console.Note($"not checked: {risk}{remedy}");
        if (revision.Skipped > 0)
            services.Console.Note($"{Print.Count(revision.Skipped, "document")} skipped");
        if (IsPartial(request) && request.Prune is null)
            services.Console.Note("deletions are not planned for partial input; add --prune if it is the whole source");
        services.Console.Note(notices.Summarize(plan));
        if (FailureConditions.FindMet(request.FailOn, plan, notices) is [_, ..] met)
        {
            services.Console.Note($"the plan fails because of --fail-on {string.Join(',', met)}");
            return ExitCode.ConditionMet;
        }

        return plan.IsEmpty && plan.Outstanding.IsEmpty && notices.Unknown.Count == 0
            ? ExitCode.Success
            : ExitCode.Findings;
    }

    /// <summary>Computes the plan and its notices without printing them.</summary>
    /// <returns>Null if the manifests have errors, which this method prints.</returns>
    public async Task<Preview?> PreviewAsync(PlanRequest request, CancellationToken cancellationToken)
    {
        if (request.Base is not null)
            BaseReader.CheckRequest(services, request);
        var (input, revision) = await ReadAsync(request, cancellationToken);
        if (request.Base is not null)
            return PreviewAgainstBase(request, input, revision, cancellationToken);
        if (ViolatesOnlyRules(revision))
            revision = await RevalidateAsync(request, input, revision, cancellationToken);
        if (!revision.IsValid)
        {
            PrintErrors(request, input, revision);
            return null;
        }

        var unknown = new List<string>();
        using var kubernetes = services.Kubernetes(request.Kubernetes);
        var live = await LiveStateReader.ObserveAsync(kubernetes.Api, cancellationToken);
        var notes = new List<string>();
        revision = revision with
        {
            Commit = revision.Commit with { Source = SelectSource(request, revision, live, notes.Add) },
        };
        var (plan, observed, previews) = await PlanAsync(
            request,
            revision,
            kubernetes.Api,
            live,
            unknown.Add,
            cancellationToken
        );
        plan = IgnoredManifest.AddReportedBlocks(ExternalPreview.Refine(plan, revision, observed), revision, observed);
        var writes = new WritePreview(kubernetes.Api, notes.Add);
        previews = await writes.AddToAsync(previews, plan, observed, cancellationToken);
        return AddNotices(new Planned(plan, observed, previews), revision, unknown, notes);
    }

    private Preview? PreviewAgainstBase(
        PlanRequest request,
        ManifestInput input,
        Revision revision,
        CancellationToken cancellationToken
    )
    {
        if (revision.IsValid || ViolatesOnlyRules(revision))
        {
            var applied = new BaseReader(services, request).Read(input, cancellationToken);
            revision = revision.IsValid ? revision : Revalidate(request, input, revision, applied.State, "the base");
            if (revision.IsValid)
            {
                var plan = Planner.Preview(revision, applied.State, CreatePolicy(request, systemResources: null));
                plan = ExternalPreview.Refine(plan, revision, applied.State);
                var planned = new Planned(plan, applied.State, new Dictionary<ResourceKey, ChangePreview>());
                var preview = AddNotices(planned, revision, [], []);
                return preview with { Notices = applied.AddTo(preview.Notices, preview.Plan, revision) };
            }
        }

        PrintErrors(request, input, revision);
        return null;
    }

    private static Preview AddNotices(Planned planned, Revision revision, List<string> unknown, List<string> notes)
    {
        var (plan, observed, previews) = planned;
        var notices = PlanNotices.Of(plan, revision, observed, unknown, previews) with { Notes = notes };
        var retention = new MirrorRetention(plan, revision, observed);
        notices = notices with
        {
            Warnings =
            [
                .. notices.Warnings,
                .. ExternalPreview.FindDeferredRisks(plan, revision, observed),
                .. retention.FindWarnings(),
            ],
            Unchecked = [.. notices.Unchecked, .. retention.FindUnchecked()],
        };
        return new Preview(plan, revision, observed, notices);
    }

    /// <param name="onMissing">Receives the notice that the source of <c>--source</c> is not installed.</param>
    private ResourceKey SelectSource(
        PlanRequest request,
        Revision revision,
        ObservedState live,
        Action<string> onMissing
    )
    {
        var named = revision.Commit.Source;
        var prunes = request.Prune ?? !IsPartial(request);
        if (request.Source is not { } argument)
        {
            if (PlanSource.Find(revision, live, prunes) is not { } owner)
                return named;
            services.Console.Note($"planning as {owner}, which manages these resources; --source selects another");
            return owner;
        }

        var source = PlanSource.Resolve(argument, revision, live, prunes);
        if (source is null)
            onMissing($"{named} is not installed, so deletions cannot be planned; check --source unless it is new");
        else if (source != named)
            services.Console.Note($"planning as {source}, the only installed source with that name");
        return source ?? named;
    }

    private async Task PrintAsync(
        PlanRequest request,
        Plan plan,
        Revision revision,
        ObservedState observed,
        PlanNotices notices,
        CancellationToken cancellationToken
    )
    {
        if (request.Format == "name")
        {
            services.Console.Write(plan.Changes.Select(change => StyledLine.Plain(change.Key.ToString())));
            return;
        }

        var previewer = new RestorePreviewer(services, request.Kubernetes, request.TrustsRestoreStorage);
        var backups = request.Base is null
            ? new PlanBackups(observed, await previewer.PreviewAsync(plan, revision, observed, cancellationToken))
            : new PlanBackups(observed: null, new Dictionary<ResourceKey, RestorePreview>());
        IEnumerable<string> Describe(Change change) => notices.Describe(change).Concat(backups.Describe(change));
        ChangeOutline Outline(Change change) =>
            request.ShowsDetails ? ChangeOutline.Detailed(change) : ChangeOutline.Brief(change, observed);
        if (request.Format == "text")
            services.Console.Write(PlanLines.Of(plan, Describe, Outline));
        else if (request.Format == "markdown")
            services.Console.WriteData(PlanMarkdown.Of(plan, revision.Commit, notices, Describe, Outline));
        else
            services.Console.WriteData(
                DocumentSerializer.Serialize(request.Format, PlanDocument.Of(plan, revision, backups, notices))
            );
    }

    private async Task<(ManifestInput Input, Revision Revision)> ReadAsync(
        PlanRequest request,
        CancellationToken cancellationToken
    )
    {
        var settings = new ReadSettings(request.Namespace, request.Helm) { ScansIgnored = true };
        var (input, revision) = await DesiredInput.ReadAsync(
            services,
            request.Paths,
            request.Revision,
            request.Source,
            settings,
            cancellationToken
        );
        if (!input.Unreadable.IsEmpty)
            throw new CommandException($"{input.Unreadable[0]}; cannot plan because the input is incomplete");
        foreach (var line in request.IsVerbose ? ProblemLines.Skipped(input.Files) : [])
            services.Console.Note(line);
        return (input, revision);
    }

    private static bool ViolatesOnlyRules(Revision revision) =>
        !revision.IsValid && revision.Errors.All(error => RuleSet.All.Any(rule => rule.Id == error.RuleId));

    private void PrintErrors(PlanRequest request, ManifestInput input, Revision revision)
    {
        var report = ManifestReport.Of(input, revision, isStrict: false);
        foreach (var line in ProblemLines.Of(report))
            services.Console.Note(line);
        if (request.Format == "markdown")
            services.Console.WriteData(PlanMarkdown.OfErrors([.. ProblemLines.Of(report).Select(line => $"{line}")]));
        services.Console.Note($"{report.Summary}: cannot plan a revision that has errors");
    }

    /// <summary>
    /// Validates against the live resources, whose existing violations only warn, as the reconciler does.
    /// </summary>
    private async Task<Revision> RevalidateAsync(
        PlanRequest request,
        ManifestInput input,
        Revision rejected,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var kubernetes = services.Kubernetes(request.Kubernetes);
            var live = await LiveStateReader.ObserveAsync(kubernetes.Api, cancellationToken);
            return Revalidate(request, input, rejected, live, "the live resource");
        }
        catch (Exception failure) when (failure is KubernetesApiException or CommandException)
        {
            services.Console.Warn(
                $"could not check whether the live resources have the same errors: {failure.Message}"
            );
            return rejected;
        }
    }

    private Revision Revalidate(
        PlanRequest request,
        ManifestInput input,
        Revision rejected,
        ObservedState live,
        string origin
    )
    {
        var revision = DesiredRevision.Of(input, rejected.Commit, live: live) with { Ignored = rejected.Ignored };
        if (!revision.IsValid)
            return revision;
        if (request.ListsAllWarnings)
        {
            foreach (var error in rejected.Errors)
                services.Console.Warn($"{input.Locate(error)} (allowed because {origin} has the same violation)");
        }
        else
        {
            var errors = Print.Count(rejected.Errors.Length, "error");
            services.Console.Warn($"{errors} that {origin} already has (allowed, and listed with --details)");
        }

        return revision;
    }

    /// <summary>For partial input, the plan leaves out every resource that the input does not mention.</summary>
    private PlanPolicy CreatePolicy(PlanRequest request, ISystemResources? systemResources)
    {
        var isWhole = !IsPartial(request);
        return PlanPolicy.Default with
        {
            Prune = request.Prune ?? isWhole,
            ReconcileUnmanaged = isWhole,
            SystemResources = isWhole ? systemResources : null,
        };
    }

    /// <summary>
    /// Returns whether the input may be only a part of the source. A source is one folder, so any other input may be
    /// partial.
    /// </summary>
    private bool IsPartial(PlanRequest request)
    {
        if (request.Prune == true)
            return false;
        return request.Paths is not [not ManifestFiles.StandardInput and var path]
            || (request.Revision is null && !Directory.Exists(services.FullPath(path)));
    }

    /// <param name="observed">The Kubernetes objects.</param>
    private async Task<Planned> PlanAsync(
        PlanRequest request,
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
        var policy = CreatePolicy(request, eventCluster);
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
        var reader = new ViewReader(services.Observers(kafka, connects), OnFailure)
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

    public sealed record Preview(Plan Plan, Revision Revision, ObservedState Observed, PlanNotices Notices);

    private sealed record Planned(
        Plan Plan,
        ObservedState Observed,
        IReadOnlyDictionary<ResourceKey, ChangePreview> Previews
    );
}
