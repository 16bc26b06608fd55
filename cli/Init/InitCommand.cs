using System.CommandLine;
using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Init;

/// <summary><c>gitopskafka init</c> writes a starter repository.</summary>
internal sealed partial class InitCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "init",
        "Write a starter repository with a cluster, a topic, a user and a CI workflow. Existing files are kept.",
        """
        # Write a starter repository with a GitHub Actions workflow to the current directory
        gitopskafka init

        # Write it to a new directory, with a GitLab CI pipeline and another namespace
        gitopskafka init platform --ci gitlab -n kafka
        """,
        """
        0  The missing files were written
        2  Invalid usage, or a file could not be written
        """
    );

    private readonly Argument<string> _directory = command
        .AddArgument("DIRECTORY", "The root directory of the repository. It is created if it does not exist.")
        .WithDefault(".");
    private readonly Option<string> _ci = command.AddChoice(
        "--ci",
        "The CI system that runs validate and plan.",
        [.. StarterRepository.CiSystems]
    );
    private readonly Option<string?> _namespace = command.AddNamespace(
        "The namespace of the resources. Defaults to streaming."
    );
    private readonly Option<string?> _source = command.AddText(
        "--source",
        "The name of the source. The CI workflow passes it to plan. Defaults to platform.",
        "NAME"
    );
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var files = StarterRepository.Create(
            CheckNamespace(_namespace.Value ?? "streaming"),
            CheckSource(_source.Value ?? "platform"),
            _ci.Value
        );
        var root = _directory.Value;
        var result = await WriteAsync(services.FullPath(root), files, cancellationToken);
        Print(services.Console, _output.Value, result);
        return ExitCode.Success;
    }

    private static string CheckNamespace(string value) =>
        ResourceNames.IsValidLabel(value)
            ? value
            : throw new CommandException($"--namespace {value}: must be at most 63 lowercase letters, digits and '-'");

    private static string CheckSource(string value) =>
        SourceName().IsMatch(value)
            ? value
            : throw new CommandException(
                $"--source {value}: expected NAME or NAMESPACE/NAME, in lowercase letters, digits, '-' and '.'"
            );

    private static async Task<InitDocument> WriteAsync(
        string root,
        IEnumerable<(string Path, string Text)> files,
        CancellationToken cancellationToken
    )
    {
        if (File.Exists(root))
            throw new CommandException($"{root} is a file; pass a directory");
        var result = new InitDocument([], []);
        foreach (var (path, text) in files)
        {
            var fullPath = Path.Combine(root, path);
            // A dangling symbolic link also counts, because writing would create its target.
            if (Path.Exists(fullPath) || new FileInfo(fullPath).LinkTarget is not null)
            {
                result.Kept.Add(path);
                continue;
            }

            Directory.CreateDirectory(Path.GetDirectoryName(fullPath)!);
            // CreateNew fails instead of overwriting a file that has appeared since the check.
            await using var file = new FileStream(fullPath, FileMode.CreateNew);
            await file.WriteAsync(Encoding.UTF8.GetBytes(text), cancellationToken);
            result.Created.Add(path);
        }

        return result;
    }

    private static void Print(CliConsole console, string format, InitDocument result)
    {
        if (format != "text")
        {
            console.WriteDocument(format, result);
            return;
        }

        console.Write(result.Created.Select(path => StyledLine.Of(("created ", Tone.Success), (path, Tone.Plain))));
        console.Write(result.Kept.Select(path => StyledLine.Of(("kept    ", Tone.Warning), (path, Tone.Plain))));
        if (result.Created.Count > 0)
            console.Note("Review the manifests, run 'gitopskafka validate' on the directory, and commit the files.");
    }

    [GeneratedRegex(@"^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*\z", RegexOptions.ExplicitCapture)]
    private static partial Regex SourceName();

    /// <summary>The JSON and YAML form of the result. The property names are a stable interface.</summary>
    /// <param name="Kept">The files that already existed and were not modified.</param>
    private sealed record InitDocument(List<string> Created, List<string> Kept);
}
