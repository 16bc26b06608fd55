using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Plans;
using GitOpsKafka.Core.Planning.Outlines;

namespace GitOpsKafka.Cli.Commands;

/// <summary>Runs the <c>plan</c> command: prints the plan and its notices, and selects the exit code.</summary>
internal sealed class PlanHandler(CliServices services, PlanRequest request)
{
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var preview = await new PlanPreviewer(services, request).PreviewAsync(cancellationToken);
        if (preview is null)
            return ExitCode.Error;
        var (plan, revision, _, notices) = preview;
        if (request.ListsAllWarnings)
            notices = notices with { CountedWarnings = [] };
        await PrintAsync(preview with { Notices = notices }, cancellationToken);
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
        if (InputCoverage.IsPartial(services, request) && request.Prune is null)
            services.Console.Note("deletions are not planned for partial input; add --prune if it is the whole source");
        services.Console.Note(notices.Summarize(plan));
        if (FailureConditions.FindMet(request.FailOn, plan, notices) is [_, ..] met)
        {
            services.Console.Note($"the plan fails because of --fail-on {string.Join(',', met)}");
            return ExitCode.ConditionMet;
        }

        return plan.IsEmpty && plan.Outstanding.IsEmpty && notices.Unknown.Count == 0 && !notices.MayLoseData
            ? ExitCode.Success
            : ExitCode.Findings;
    }

    private async Task PrintAsync(PreviewedPlan preview, CancellationToken cancellationToken)
    {
        var (plan, revision, observed, notices) = preview;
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
            services.Console.Write(
                PlanPrinter
                    .Print(plan, Describe, Outline)
                    .Concat(PlanPrinter.Print(request.ShowsDetails ? notices.FollowUps : []))
                    .Select(PlanLines.Style)
            );
        else if (request.Format == "markdown")
            services.Console.WriteData(PlanMarkdown.Of(plan, revision.Commit, notices, Describe, Outline));
        else
            services.Console.WriteDocument(request.Format, PlanDocument.Of(plan, revision, backups, notices));
    }
}
