using System.CommandLine;
using System.CommandLine.Help;
using GitOpsKafka.Adapters.Hosting;

namespace GitOpsKafka.Cli.Usage;

/// <summary>
/// Formats the help of a command. The default help of System.CommandLine has no examples or exit codes, and it does not
/// wrap redirected output.
/// </summary>
internal static class HelpPage
{
    private const int MinWidth = 80;

    /// <summary>Writes the help at the width of the terminal, but no wider than 120 columns.</summary>
    public static void Write(Command command, TextWriter output)
    {
        var width = Math.Clamp(new HelpAction().MaxWidth, MinWidth, HelpText.MaxWidth);
        foreach (var line in HelpText.Wrap(command.Description ?? "", width))
            output.WriteLine(line);
        WriteSection(output, "Usage:", Indent(UsageOf(command)));
        WriteSection(output, "Aliases:", Indent(string.Join(", ", command.Aliases)));
        foreach (
            var (title, commands) in (command as ProgramCommand)?.Groups ?? [("Commands", [.. command.Subcommands])]
        )
            WriteSection(output, $"{title}:", HelpText.Table([.. commands.Select(CommandRow)], width));
        WriteSection(output, "Arguments:", HelpText.Table([.. command.Arguments.Select(ArgumentRow)], width));
        WriteSection(output, "Options:", HelpText.Table([.. OptionRows(command)], width));
        if (command is DocumentedCommand documented)
        {
            var examples = ProgramCommand.Of(command).RenameInCommandLines(documented.Help.Examples);
            WriteSection(output, "Examples:", Indent(examples));
            WriteSection(output, "Exit codes:", Indent(documented.Help.ExitCodes));
        }

        if (command.Subcommands.Count > 0)
        {
            output.WriteLine();
            output.WriteLine(
                $"Run '{CommandPath.AsTyped(command)} COMMAND --help' for more information about a command."
            );
        }
    }

    private static void WriteSection(TextWriter output, string title, IEnumerable<string> content)
    {
        var lines = content.ToList();
        if (lines.All(line => line.Length == 0))
            return;
        output.WriteLine();
        output.WriteLine(title);
        foreach (var line in lines)
            output.WriteLine(line);
    }

    private static IEnumerable<string> Indent(string text) => text.Split('\n').Select(line => $"  {line}".TrimEnd());

    public static string UsageOf(Command command)
    {
        var words = new List<string> { CommandPath.AsTyped(command) };
        if (command.Subcommands.Count > 0)
            words.Add(CommandPath.NeedsSubcommand(command) ? "COMMAND" : "[COMMAND]");
        foreach (var argument in command.Arguments)
        {
            var name = argument.Arity.MaximumNumberOfValues > 1 ? $"{argument.Name}..." : argument.Name;
            words.Add(argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name);
        }

        words.AddRange(command.Options.Where(option => option.Required).Select(o => $"{o.Name} {o.HelpName}"));
        return $"{string.Join(' ', words)} [options]";
    }

    private static (string, string) CommandRow(Command command) =>
        (string.Join(", ", command.Aliases.Prepend(command.Name)), command.Description ?? "");

    private static (string, string) ArgumentRow(Argument argument) => (argument.Name, argument.Description ?? "");

    public static IEnumerable<(string, string)> OptionRows(Command command) =>
        from owner in CommandPath.SelfAndAncestors(command)
        from option in owner.Options
        where !option.Hidden && (option.Recursive || owner == command)
        let names = string.Join(", ", option.Aliases.Append(option.Name).OrderBy(name => name.Length))
        select ($"{names} {option.HelpName}".TrimEnd(), DescriptionOf(option));

    private static string DescriptionOf(Option option) =>
        option.HasDefaultValue && option.GetDefaultValue() is string value
            ? $"{option.Description} Defaults to {value}."
            : option.Description ?? "";
}
