using System.CommandLine;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Usage;

/// <summary>The root of the command tree. It has the name under which the user started the program.</summary>
/// <param name="programName">The words that start the program, such as <c>kubectl gitopskafka</c>.</param>
internal sealed partial class ProgramCommand(string programName, string description) : RootCommand(description)
{
    public const string StandaloneName = "gitopskafka";

    /// <summary>The commands by the heading under which the help lists them.</summary>
    public List<(string Title, Command[] Commands)> Groups { get; } = [];

    /// <summary>The command line that runs. It is set before the action of a command starts.</summary>
    public ParseResult Parsed { get; set; } = null!;

    /// <summary>
    /// Returns the words that start the executable. kubectl runs a plugin from a file named <c>kubectl-NAME</c>. Source:
    /// https://kubernetes.io/docs/tasks/extend-kubectl/kubectl-plugins/.
    /// </summary>
    public static string NameOf(string? executablePath)
    {
        var fileName = Path.GetFileNameWithoutExtension(executablePath);
        var isPlugin = string.Equals(fileName, $"kubectl-{StandaloneName}", StringComparison.OrdinalIgnoreCase);
        return isPlugin ? $"kubectl {StandaloneName}" : StandaloneName;
    }

    /// <summary>Returns the root of the tree that contains the command.</summary>
    public static ProgramCommand Of(Command command) => (ProgramCommand)CommandPath.SelfAndAncestors(command).Last();

    public void AddGroup(string title, params Command[] commands)
    {
        Groups.Add((title, commands));
        foreach (var command in commands)
            Add(command);
    }

    /// <summary>
    /// Replaces <c>gitopskafka</c> with the name of this program wherever it starts a shell command. Arguments, such as
    /// the namespace <c>gitopskafka</c>, are not changed.
    /// </summary>
    public string RenameInCommandLines(string commandLines) => CommandStartRegex().Replace(commandLines, programName);

    [GeneratedRegex(@"(?<=(?:^|[|(]|&&) *(?:[A-Z_]+=\S+ )*)gitopskafka(?= |$)", RegexOptions.Multiline)]
    private static partial Regex CommandStartRegex();
}
