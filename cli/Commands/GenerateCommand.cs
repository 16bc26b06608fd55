using System.CommandLine;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka generate</c> writes the CRDs, the admission policies and the API reference from the built-in kinds
/// and rules.
/// </summary>
internal sealed class GenerateCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "generate",
        "Generate the CustomResourceDefinitions, the admission policies, the API reference and the JSON Schema.",
        """
        # Write manifests/crds, manifests/install/policies.yaml and docs/spec
        gitopskafka generate

        # Check in CI that the generated files are up to date
        gitopskafka generate --check

        # Generate the CRDs in another directory and install them
        gitopskafka generate --output /tmp/crds && kubectl apply -f /tmp/crds/manifests/crds
        """,
        """
        0  The files were written or, with --check, are up to date
        1  With --check, some files are outdated or missing
        2  Invalid usage, or the directory could not be written
        """
    );

    private readonly Option<bool> _check = command.AddFlag(
        "--check",
        "List the files that are outdated or missing, without writing them."
    );
    private readonly Option<string> _folder = command
        .AddOption<string>("--output", "The directory that contains manifests and docs.", "DIR")
        .WithDefault(".");

    public Task<int> RunAsync(CancellationToken cancellationToken) =>
        _check.Value ? CheckAsync(cancellationToken) : WriteAsync(cancellationToken);

    private async Task<int> WriteAsync(CancellationToken cancellationToken)
    {
        foreach (var (path, text) in CrdFiles.All())
        {
            var fullPath = services.FullPath(Path.Combine(_folder.Value, path));
            Directory.CreateDirectory(Path.GetDirectoryName(fullPath)!);
            await File.WriteAllTextAsync(fullPath, text, cancellationToken);
            services.Console.Note($"wrote {path}");
        }

        return ExitCode.Success;
    }

    private async Task<int> CheckAsync(CancellationToken cancellationToken)
    {
        var outdated = 0;
        foreach (var (path, text) in CrdFiles.All())
        {
            var fullPath = services.FullPath(Path.Combine(_folder.Value, path));
            var exists = File.Exists(fullPath);
            if (exists && await File.ReadAllTextAsync(fullPath, cancellationToken) == text)
                continue;
            outdated++;
            services.Console.Write(
                StyledLine.Of(($"{(exists ? "differs" : "missing")}: ", Tone.Error), (path, Tone.Plain))
            );
        }

        services.Console.Note(
            outdated == 0 ? "the generated files are up to date" : "run 'gitopskafka generate' to update the files"
        );
        return outdated == 0 ? ExitCode.Success : ExitCode.Findings;
    }
}
