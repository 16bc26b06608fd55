using System.CommandLine;
using System.CommandLine.Help;

namespace GitOpsKafka.Cli.Usage;

/// <summary>
/// Formats the help of a command. The default help of System.CommandLine has no examples or exit codes, and it does not
/// wrap redirected output.
/// </summary>
internal static class HelpPage
{
    private const int MinWidth = 80;

    /// <summary>A command with more options lists the common ones separately.</summary>
    private const int MaxUngroupedOptions = 12;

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
        foreach (var (title, rows) in OptionGroups(command))
            WriteSection(output, $"{title}:", HelpText.Table(rows, width));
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

    /// <summary>Returns the options by heading. An option is common if it is required or an example uses it.</summary>
    public static (string Title, (string, string)[] Rows)[] OptionGroups(Command command)
    {
        var options = VisibleOptions(command).ToList();
        if (options.Count <= MaxUngroupedOptions || command is not DocumentedCommand documented)
            return [("Options", options.Select(OptionRow).ToArray())];

        var words = documented.Help.Examples.Split(' ', '=', '\n');
        var isCommon = options.ToLookup(option => option.Required || NamesOf(option).Intersect(words).Any(), OptionRow);
        return [("Common options", isCommon[true].ToArray()), ("Other options", isCommon[false].ToArray())];
    }

    private static IEnumerable<Option> VisibleOptions(Command command) =>
        from owner in CommandPath.SelfAndAncestors(command)
        from option in owner.Options
        where !option.Hidden && (option.Recursive || owner == command)
        select option;

    private static IEnumerable<string> NamesOf(Option option) =>
        option.Aliases.Append(option.Name).OrderBy(name => name.Length);

    private static (string, string) OptionRow(Option option) =>
        ($"{string.Join(", ", NamesOf(option))} {option.HelpName}".TrimEnd(), DescriptionOf(option));

    private static string DescriptionOf(Option option) =>
        option.HasDefaultValue && option.GetDefaultValue() is string value
            ? $"{option.Description} Defaults to {value}."
            : option.Description ?? "";
}
