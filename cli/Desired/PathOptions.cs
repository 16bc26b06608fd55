using System.CommandLine;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// The input of <c>validate</c> and <c>plan</c>: paths as arguments, or with <c>-f</c> and <c>-k</c> as in kubectl.
/// </summary>
internal sealed class PathOptions(Command command, CliServices services)
{
    private readonly Argument<string[]> _paths = AddPaths(command);

    private readonly Option<string[]> _files = command.AddOption<string[]>(
        "--file",
        "A file or directory to read, or - for standard input. The same as PATH. Can be repeated.",
        "PATH",
        "-f"
    );

    private readonly Option<string[]> _kustomizations = command.AddOption<string[]>(
        "--kustomize",
        "A directory with a kustomization to render. Can be repeated.",
        "DIR",
        "-k"
    );

    /// <returns>At least one path.</returns>
    /// <param name="revision">Null for the working tree, in which the directories of <c>-k</c> are checked.</param>
    /// <exception cref="CommandException">A directory of <c>-k</c> has no kustomization.</exception>
    public string[] Read(string? revision)
    {
        var kustomizations = _kustomizations.Values;
        foreach (var directory in revision is null ? kustomizations : [])
        {
            if (!RenderMarker.Kustomizations.Any(name => File.Exists(Path.Join(services.FullPath(directory), name))))
                throw new CommandException(
                    $"-k {directory}: not a directory with a kustomization.yaml; use -f for other manifests"
                );
        }

        string[] paths = [.. _paths.Value ?? [], .. _files.Values, .. kustomizations];
        return paths.Length > 0 ? paths : ["."];
    }

    private static Argument<string[]> AddPaths(Command command)
    {
        // Directories are always read recursively, so the flag of kubectl changes nothing.
        command.Add(new Option<bool>("--recursive", "-R") { Hidden = true });
        return command.AddArgumentList(
            "PATH",
            "The files and directories to read, or - for standard input. Defaults to the current directory."
        );
    }
}
