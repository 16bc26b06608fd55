using System.CommandLine;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka validate</c> reports all problems in manifests before they are applied.</summary>
internal sealed class ValidateCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "validate",
        "Validate manifests without a cluster. To also check the rules for updates, use plan.",
        """
        # Validate all manifests under the current directory
        gitopskafka validate

        # Validate a directory and a file
        gitopskafka validate topics/ clusters/orders.yaml

        # Validate one file in the context of the other manifests
        gitopskafka validate topics/orders.yaml --among .

        # Validate a Kustomize overlay or a Helm chart
        gitopskafka validate overlays/prod

        # Validate the output of another tool
        kustomize build . | gitopskafka validate -

        # Validate a directory at a Git revision
        gitopskafka validate platform/ --revision main

        # Validate a team's repository against the platform's grant and policies
        gitopskafka validate . --among ../platform --base origin/main

        # Write a SARIF report for the checks of a pull request
        gitopskafka validate -o sarif > validate.sarif
        """,
        """
        0  No errors
        1  Errors were found or, with --strict, warnings
        2  Invalid usage, or a path could not be read
        """
    );

    private readonly Option<string?> _among = command.AddText(
        "--among",
        "Validate the files in the context of all manifests in this directory. "
            + "Rules can see the clusters and topics in other files, and errors that the files cause in other "
            + "files are also reported.",
        "DIR"
    );
    private readonly Option<string?> _namespace = command.AddNamespace(
        SharedSwitches.DefaultNamespace.WithNote("If not set, every manifest must specify a namespace.").Help
    );
    private readonly Option<string?> _revision = command.AddRevision();
    private readonly Option<string?> _baseRevision = command.AddText(
        "--base",
        "Treat the resources in the directories at this Git revision as live. As in the reconciler, a violation "
            + "that they already have is then a warning.",
        "REV"
    );
    private readonly Option<bool> _strict = command.AddFlag("--strict", "Treat warnings as errors.");
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml", "sarif", "junit");
    private readonly PathOptions _paths = new(command, services);
    private readonly HelmFlags _helm = new(command);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var (report, unreadable) = await ValidateAsync(cancellationToken);
        Print(report);
        foreach (var line in command.IsVerbose ? ProblemLines.Skipped(report.Files) : [])
            services.Console.Note(line);
        foreach (var path in unreadable)
            services.Console.NoteError(path);
        services.Console.Note(report.Summary);
        return !unreadable.IsEmpty ? ExitCode.Error
            : report.Errors > 0 ? ExitCode.Findings
            : ExitCode.Success;
    }

    private async Task<(ManifestReport Report, ImmutableArray<string> Unreadable)> ValidateAsync(
        CancellationToken cancellationToken
    )
    {
        var paths = _paths.Read(_revision.Value);
        var settings = new ReadSettings(_namespace.Value, _helm.Read());
        var among = _among.Value;
        if (among is not null && _revision.Value is not null)
            throw new CommandException(
                "--among and --revision cannot be used together; to validate a revision, pass the whole "
                    + "directory as the path"
            );

        var (input, revision) = await DesiredInput.ReadAsync(
            services,
            paths,
            _revision.Value,
            null,
            settings,
            cancellationToken
        );
        var context = among is null
            ? null
            : await new ManifestFiles(services, settings).ReadAsync([among], cancellationToken);
        if (_baseRevision.Value is { } baseRevision)
        {
            using var committed = CommittedFiles.Open(services, settings, paths, baseRevision, "--base");
            var earlier = committed.ReadExisting(cancellationToken).Files;
            var named = input.Files.Select(file => services.FullPath(file.File)).ToHashSet();
            var others = context?.Files.Where(file => !named.Contains(services.FullPath(file.File))) ?? [];
            input = input with { Existing = DesiredRevision.AsApplied(earlier.Concat(others)) };
            revision = DesiredRevision.Of(input, revision.Commit);
        }

        if (context is null)
            return (WarnIfEmpty(Overlays.Validate(input, revision, _strict.Value), input, paths[0]), input.Unreadable);

        var report = ChangedFiles.Validate(
            input,
            context with
            {
                Existing = input.Existing,
            },
            among!,
            services.FullPath,
            revision.Commit,
            _strict.Value
        );
        return (report, [.. input.Unreadable, .. context.Unreadable]);
    }

    /// <summary>Single files are exempt, because a pre-commit hook also passes the files of other tools.</summary>
    private ManifestReport WarnIfEmpty(ManifestReport report, ManifestInput input, string argument)
    {
        if (!input.IsWhole || !input.Unreadable.IsEmpty || report.Resources > 0 || report.Errors > 0)
            return report;
        var path = argument == ManifestFiles.StandardInput ? ManifestFiles.StandardInputName : argument;
        var message = $"no resources of the API group {ResourceKinds.Group} were found; check the path";
        var warning = new ManifestError(path, 0, 0, null, YamlRules.NoManifests, message);
        return report with { Problems = report.Problems.Insert(0, new Problem(warning, _strict.Value)) };
    }

    private void Print(ManifestReport report)
    {
        if (_output.Value == "sarif")
        {
            // The paths in a commit are already relative to the repository root.
            var folder = _revision.Value is null ? WorkingTree.RelativePathOf(services.WorkingDirectory) : "";
            services.Console.WriteData(SarifWriter.Write(report, ProductVersion.Number, folder));
        }
        else if (_output.Value == "junit")
            services.Console.WriteData(JUnitWriter.Write(report));
        else
            services.Console.WriteResult(_output.Value, ProblemDocument.Of(report), () => ProblemLines.Of(report));
    }
}
