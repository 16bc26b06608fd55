using System.CommandLine;
using System.CommandLine.Parsing;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Usage;

/// <summary>Describes the errors in a command line, one line each. Pure.</summary>
internal static class UsageErrors
{
    /// <summary>The commands of kubectl that modify resources, which this CLI leaves to Git.</summary>
    private static readonly string[] KubectlWrites = ["apply", "create", "delete", "edit", "patch", "scale"];

    /// <returns>
    /// Empty if the command line is valid. If it has unknown options or commands, only those are returned, because they
    /// usually cause the other errors.
    /// </returns>
    public static IReadOnlyList<string> Of(ParseResult parsed)
    {
        // Drop the value after "=". It may be a secret, and it would prevent finding a similar option name.
        var unknown = UnknownTokens(parsed)
            .Select(argument => argument.Split('=', 2)[0])
            .Select(argument =>
                $"unknown {(IsOption(argument) ? "option" : "command")} "
                + $"{argument}{Suggestion(argument, parsed.CommandResult.Command)}"
            )
            .ToList();
        return unknown.Count > 0 ? unknown : [.. parsed.Errors.Select(Describe)];
    }

    /// <summary>Suggests the option or subcommand that the user probably meant; empty if none is similar.</summary>
    public static string Suggestion(string argument, Command command)
    {
        if (command is RootCommand && KubectlWrites.Contains(argument))
            return "; commit the change to Git, or use kubectl";

        var options = CommandPath
            .SelfAndAncestors(command)
            .SelectMany(ancestor => ancestor.Options)
            .Where(option => !option.Hidden)
            .ToList();

        // The closest name would have the opposite meaning.
        if (options.Find(option => option is Option<bool> && argument == $"--no-{option.Name[2..]}") is { } negated)
            return $"; did you mean {negated.Name}=false?";

        var closest = IsOption(argument)
            ? WordSuggestion.FindRelated(argument, options.ConvertAll(option => option.Name))
            : WordSuggestion.FindClosest(
                argument,
                command.Subcommands.SelectMany(child => child.Aliases.Prepend(child.Name))
            );
        return closest is null ? "" : $"; did you mean {closest}?";
    }

    /// <summary>
    /// Returns the unknown command or the unknown options. The tokens after a misspelled command are its arguments, so
    /// they are not reported.
    /// </summary>
    private static IEnumerable<string> UnknownTokens(ParseResult parsed) =>
        parsed.CommandResult.Command.Subcommands.Count > 0
            ? parsed.UnmatchedTokens.Take(1)
            : PositionalTokens(parsed).Concat(parsed.UnmatchedTokens).Where(IsOption);

    /// <summary>
    /// Returns the tokens that the parser took as files or names, which can include a misspelled option. After
    /// <c>--</c>, a name may really start with a dash, so none are returned.
    /// </summary>
    private static IEnumerable<string> PositionalTokens(ParseResult parsed) =>
        parsed.Tokens.Any(token => token.Type == TokenType.DoubleDash)
            ? []
            : parsed.CommandResult.Tokens.Select(token => token.Value);

    private static bool IsOption(string argument) => argument.Length > 1 && argument[0] == '-';

    /// <summary>Describes a parser error. The parser's own message does not say what is missing.</summary>
    private static string Describe(ParseError error) =>
        error.SymbolResult switch
        {
            CommandResult { Command.Subcommands: { Count: > 0 } subcommands } =>
                $"a command is required: {string.Join(", ", subcommands.Select(subcommand => subcommand.Name))}",
            ArgumentResult { Parent: CommandResult, Tokens.Count: 0 } missing =>
                $"{missing.Argument.Name} is required. {missing.Argument.Description}",
            _ => JoinLines(error.Message),
        };

    /// <summary>Joins the lines of a parser message, which lists each allowed value on its own line.</summary>
    private static string JoinLines(string message) =>
        string.Join(' ', message.Split(['\r', '\n', '\t'], StringSplitOptions.RemoveEmptyEntries));
}
