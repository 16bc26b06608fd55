using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Offline;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Plans;

/// <summary>Reads and validates the manifests, and plans them against the cluster or a base.</summary>
internal sealed class PlanPreviewer(CliServices services, PlanRequest request)
{
    /// <summary>Computes the plan and its notices without printing them.</summary>
    /// <returns>Null if the manifests have errors, which this method prints.</returns>
    public async Task<PreviewedPlan?> PreviewAsync(CancellationToken cancellationToken)
    {
        if (request.Base is not null)
            BaseReader.CheckRequest(services, request);
        var (input, revision) = await ReadAsync(cancellationToken);
        var preview = request.Base is null
            ? await PreviewLiveAsync(input, revision, cancellationToken)
            : PreviewAgainstBase(input, revision, cancellationToken);
        // Scripts may rely on the location in JSON and YAML, which names the kustomization or the chart.
        if (preview is null || input.Renders.IsEmpty || request.Format is not ("text" or "markdown"))
            return preview;
        var changes = preview.Plan.Changes.Select(change =>
            change.Desired is { } desired ? change with { Desired = input.WithSourceLocation(desired) } : change
        );
        return preview with { Plan = preview.Plan with { Changes = [.. changes] } };
    }

    private async Task<PreviewedPlan?> PreviewLiveAsync(
        ManifestInput input,
        Revision revision,
        CancellationToken cancellationToken
    )
    {
        if (ViolatesOnlyRules(revision))
            revision = await RevalidateAsync(input, revision, cancellationToken);
        if (!revision.IsValid)
        {
            PrintErrors(input, revision);
            return null;
        }

        return await new LivePlanner(services, request).PreviewAsync(revision, cancellationToken);
    }

    private PreviewedPlan? PreviewAgainstBase(
        ManifestInput input,
        Revision revision,
        CancellationToken cancellationToken
    )
    {
        if (revision.IsValid || ViolatesOnlyRules(revision))
        {
            var applied = new BaseReader(services, request).Read(input, revision.IsValid, cancellationToken);
            revision = revision.IsValid ? revision : Revalidate(input, revision, applied.State, "the base");
            if (revision.IsValid)
            {
                var policy = InputCoverage.CreatePolicy(services, request, systemResources: null);
                var planner = new AssumedPlanner(policy, services.Time, cancellationToken);
                applied = new WithheldChanges(planner).Correct(applied, revision);
                var plan = Planner.Preview(revision, applied.State, policy);
                plan = ExternalPreview.Refine(plan, revision, applied.State);
                var previews = new Dictionary<ResourceKey, ChangePreview>();
                var preview = PreviewedPlan.Of(plan, revision, applied.State, [], previews);
                var notices = applied.AddTo(preview.Notices, plan, revision);
                return preview with { Notices = new ReleasedLosses(planner, applied, revision).AddTo(notices, plan) };
            }
        }

        PrintErrors(input, revision);
        return null;
    }

    private async Task<(ManifestInput Input, Revision Revision)> ReadAsync(CancellationToken cancellationToken)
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

    private void PrintErrors(ManifestInput input, Revision revision)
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
        ManifestInput input,
        Revision rejected,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var kubernetes = services.Kubernetes(request.Kubernetes);
            var live = await LiveStateReader.ObserveAsync(kubernetes.Api, cancellationToken);
            return Revalidate(input, rejected, live, "the live resource");
        }
        catch (Exception failure) when (failure is KubernetesApiException or CommandException)
        {
            services.Console.Warn(
                $"could not check whether the live resources have the same errors: {failure.Message}"
            );
            return rejected;
        }
    }

    private Revision Revalidate(ManifestInput input, Revision rejected, ObservedState live, string origin)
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
            services.Console.Warn($"{errors} in values that {origin} already has (allowed, and listed with --details)");
        }

        return revision;
    }
}
