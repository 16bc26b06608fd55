using System.CommandLine;
using System.CommandLine.Parsing;
using GitOpsKafka.Platform.Schemas;

namespace GitOpsKafka.Cli;

/// <summary>Describes the errors in a command line, one line each. Pure.</summary>
internal static class UsageErrors
{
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
        return unknown.Count > 0 ? unknown : [.. parsed.Errors.Select(error => JoinLines(error.Message))];
    }

    /// <summary>Returns the command and its parents, innermost first.</summary>
    public static IEnumerable<Command> SelfAndAncestors(Command command)
    {
        for (var current = command; current is not null; current = current.Parents.OfType<Command>().FirstOrDefault())
            yield return current;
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

    private static string Suggestion(string argument, Command command)
    {
        var known = SelfAndAncestors(command)
            .SelectMany(ancestor => ancestor.Options)
            .Select(option => option.Name)
            .Concat(command.Subcommands.Select(subcommand => subcommand.Name));
        return WordSuggestion.FindClosest(argument, known) is { } nearest ? $"; did you mean {nearest}?" : "";
    }

    /// <summary>Joins the lines of a parser message, which lists each allowed value on its own line.</summary>
    private static string JoinLines(string message) =>
        string.Join(' ', message.Split(['\r', '\n', '\t'], StringSplitOptions.RemoveEmptyEntries));
}
