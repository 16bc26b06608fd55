using System.Collections.Immutable;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Install;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Commands;

/// <summary>Runs the <c>validate</c> command: reads and validates the manifests, and prints the problems.</summary>
internal sealed class ValidateHandler(CliServices services)
{
    public async Task<int> RunAsync(ValidateRequest request, CancellationToken cancellationToken)
    {
        var (report, unreadable) = await ValidateAsync(request, cancellationToken);
        Print(report, request);
        foreach (var line in request.IsVerbose ? ProblemLines.Skipped(report.Files) : [])
            services.Console.Note(line);
        foreach (var path in unreadable)
            services.Console.NoteError(path);
        services.Console.Note(report.Summary);
        return !unreadable.IsEmpty ? ExitCode.Error
            : report.Errors > 0 ? ExitCode.Findings
            : ExitCode.Success;
    }

    private async Task<(ManifestReport Report, ImmutableArray<string> Unreadable)> ValidateAsync(
        ValidateRequest request,
        CancellationToken cancellationToken
    )
    {
        if (request is { Among: not null, Revision: not null })
            throw new CommandException(
                "--among and --revision cannot be used together; to validate a revision, pass the whole "
                    + "directory as the path"
            );
        var settings = new ReadSettings(request.Namespace, request.Helm);
        var (input, revision) = await DesiredInput.ReadAsync(
            services,
            request.Paths,
            request.Revision,
            null,
            settings,
            cancellationToken
        );
        var context = request.Among is null
            ? null
            : await new ManifestFiles(services, settings).ReadAsync([request.Among], cancellationToken);
        if (request.Base is not null)
        {
            using var committed = CommittedFiles.Open(services, settings, request.Paths, request.Base, "--base");
            var earlier = committed.ReadExisting(cancellationToken).Files;
            var named = input.Files.Select(file => services.FullPath(file.File)).ToHashSet();
            var others = context?.Files.Where(file => !named.Contains(services.FullPath(file.File))) ?? [];
            input = input with { Existing = DesiredRevision.AsApplied(earlier.Concat(others)) };
            revision = DesiredRevision.Of(input, revision.Commit);
        }

        if (context is null)
            return (
                WarnIfEmpty(Overlays.Validate(input, revision, request.IsStrict), input, request),
                input.Unreadable
            );

        var report = ChangedFiles.Validate(
            input,
            context with
            {
                Existing = input.Existing,
            },
            request.Among!,
            services.FullPath,
            revision.Commit,
            request.IsStrict
        );
        return (report, [.. input.Unreadable, .. context.Unreadable]);
    }

    /// <summary>Single files are exempt, because a pre-commit hook also passes the files of other tools.</summary>
    private static ManifestReport WarnIfEmpty(ManifestReport report, ManifestInput input, ValidateRequest request)
    {
        if (!input.IsWhole || !input.Unreadable.IsEmpty || report.Resources > 0 || report.Errors > 0)
            return report;
        var path = request.Paths[0] == ManifestFiles.StandardInput ? ManifestFiles.StandardInputName : request.Paths[0];
        var message = $"no resources of the API group {ResourceKinds.Group} were found; check the path";
        var warning = new ManifestError(path, 0, 0, null, YamlRules.NoManifests, message);
        return report with { Problems = report.Problems.Insert(0, new Problem(warning, request.IsStrict)) };
    }

    private void Print(ManifestReport report, ValidateRequest request)
    {
        if (request.Format == "sarif")
        {
            // The paths in a commit are already relative to the repository root.
            var folder = request.Revision is null ? WorkingTree.RelativePathOf(services.WorkingDirectory) : "";
            services.Console.WriteData(SarifWriter.Write(report, ProductVersion.Number, folder));
        }
        else if (request.Format == "junit")
            services.Console.WriteData(JUnitWriter.Write(report));
        else
            services.Console.WriteResult(request.Format, ProblemDocument.Of(report), () => ProblemLines.Of(report));
    }
}
