using System.CommandLine;

namespace GitOpsKafka.Cli.Usage;

/// <summary>
/// The options that may stand before or after any command, as in kubectl: <c>--namespace</c>, <c>--context</c> and
/// <c>--kubeconfig</c>. Each command declares the ones that it uses, because their meaning and defaults differ. The
/// other commands accept them with a warning, so that a shell alias can always pass them.
/// </summary>
internal static class GlobalOptions
{
    /// <summary>The options with a value that are moved behind the command.</summary>
    private static readonly string[] WithValue = ["--namespace", "-n", "--context", "--kubeconfig", "--output", "-o"];

    /// <summary>The options without a value that are moved behind the command.</summary>
    private static readonly string[] WithoutValue = ["--all-namespaces", "-A"];

    public static IEnumerable<Option> Create() =>
        [
            CommonOptions.Namespace("The namespace for the command. It may stand before or after the command."),
            CommonOptions.Text(SharedSwitches.Context),
            CommonOptions.Text(SharedSwitches.Kubeconfig),
        ];

    /// <summary>Adds the global options that a command does not use as hidden options, in the whole tree.</summary>
    /// <returns>The added options, which have no effect.</returns>
    public static List<Option> AddUnused(Command command)
    {
        if (command.Subcommands.Count > 0)
            return [.. command.Subcommands.SelectMany(AddUnused)];
        var unused = Create().Where(global => command.Options.All(option => option.Name != global.Name)).ToList();
        foreach (var option in unused)
        {
            option.Hidden = true;
            command.Add(option);
        }

        return unused;
    }

    /// <summary>
    /// Moves the global options that precede a command to just behind it, where the parser finds them.
    /// </summary>
    public static string[] MoveBehindCommand(Command root, string[] args)
    {
        var command = root;
        var kept = new List<string>();
        var moved = new List<string>();
        var index = 0;
        for (; index < args.Length && command.Subcommands.Count > 0 && args[index] != "--"; index++)
        {
            var arg = args[index];
            if (WithValue.Contains(arg) && index + 1 < args.Length)
            {
                moved.Add(arg);
                moved.Add(args[++index]);
            }
            else if (WithoutValue.Contains(arg) || WithValue.Any(name => HasAttachedValue(arg, name)))
            {
                moved.Add(arg);
            }
            else
            {
                kept.Add(arg);
                command = CommandPath.FindSubcommand(command, arg) ?? command;
            }
        }

        // Without a complete command, the options would only hide the real error.
        if (CommandPath.NeedsSubcommand(command))
            moved.Clear();
        return [.. kept, .. moved, .. args[index..]];
    }

    /// <summary>Matches <c>--namespace=streaming</c>, <c>-n=streaming</c> and <c>-nstreaming</c>.</summary>
    private static bool HasAttachedValue(string arg, string name)
    {
        var prefix = name.StartsWith("--", StringComparison.Ordinal) ? $"{name}=" : name;
        return arg.Length > prefix.Length && arg.StartsWith(prefix, StringComparison.Ordinal);
    }
}
