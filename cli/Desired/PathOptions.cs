using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// The input of <c>validate</c> and <c>plan</c>: paths as arguments, or with <c>-f</c> and <c>-k</c> as in kubectl.
/// </summary>
internal sealed class PathOptions
{
    private readonly Argument<string[]> _paths = new("PATH")
    {
        Description = "The files and directories to read, or - for standard input. Defaults to the current directory.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string[]> _files = new("--file", "-f")
    {
        Description = "A file or directory to read, or - for standard input. The same as PATH. Can be repeated.",
        HelpName = "PATH",
    };

    private readonly Option<string[]> _kustomizations = new("--kustomize", "-k")
    {
        Description = "A directory with a kustomization to render. Can be repeated.",
        HelpName = "DIR",
    };

    // Directories are always read recursively, so the flag of kubectl changes nothing.
    private readonly Option<bool> _recursive = new("--recursive", "-R") { Hidden = true };

    public void AddTo(Command command)
    {
        command.Add(_paths);
        command.Add(_files);
        command.Add(_kustomizations);
        command.Add(_recursive);
    }

    /// <returns>At least one path.</returns>
    /// <param name="revision">Null for the working tree, in which the directories of <c>-k</c> are checked.</param>
    /// <exception cref="CommandException">A directory of <c>-k</c> has no kustomization.</exception>
    public string[] Read(ParseResult parsed, CliServices services, string? revision)
    {
        var kustomizations = parsed.GetValue(_kustomizations) ?? [];
        foreach (var directory in revision is null ? kustomizations : [])
        {
            if (!RenderMarker.Kustomizations.Any(name => File.Exists(Path.Join(services.FullPath(directory), name))))
                throw new CommandException(
                    $"-k {directory}: not a directory with a kustomization.yaml; use -f for other manifests"
                );
        }

        string[] paths = [.. parsed.GetValue(_paths) ?? [], .. parsed.GetValue(_files) ?? [], .. kustomizations];
        return paths.Length > 0 ? paths : ["."];
    }
}
