using System.CommandLine;
using GitOpsKafka.Cli.Usage;

namespace GitOpsKafka.Cli;

/// <summary>
/// The values of options and arguments in <see cref="ProgramCommand.Parsed"/>. A command tree runs only once, so each
/// of its options has one value.
/// </summary>
internal static class OptionValues
{
    extension<T>(Option<T> option)
    {
        /// <summary>The value on the command line, or else the default.</summary>
        public T Value => ParsedFor(option).GetValue(option)!;
    }

    extension<T>(Option<T[]> option)
    {
        /// <summary>The values of an option that can be repeated. May be empty.</summary>
        public T[] Values => ParsedFor(option).GetValue(option) ?? [];
    }

    extension(Option option)
    {
        /// <summary>Whether the command line has the option, even if that is with its default value.</summary>
        public bool IsSet => ParsedFor(option).GetResult(option) is { Implicit: false };
    }

    extension<T>(Argument<T> argument)
    {
        public T Value => ParsedFor(argument).GetValue(argument)!;
    }

    extension(Command command)
    {
        public bool IsVerbose => ProgramCommand.Of(command).Parsed.GetValue<bool>(CommonOptions.VerboseName);
    }

    private static ParseResult ParsedFor(Symbol symbol) => ProgramCommand.Of((Command)symbol.Parents.First()).Parsed;
}
