using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;

namespace GitOpsKafka.Cli.Usage;

/// <summary>
/// Adds the spellings that the CLI accepts but does not advertise. They are not part of the command tree from which
/// shell completion and the reference are generated.
/// </summary>
internal static class HiddenOptions
{
    /// <summary>Adds the <see cref="Aliases"/> of the flags of a command and of all its subcommands.</summary>
    public static void AddAliases(Command command)
    {
        foreach (var option in command.Options)
        {
            foreach (var alias in Aliases.OfFlag(CommandPath.Of(command), option.Name))
                option.Aliases.Add(alias);
        }

        foreach (var subcommand in command.Subcommands)
            AddAliases(subcommand);
    }

    /// <summary>Returns the spellings of an option that the help shows, the shortest first.</summary>
    public static IEnumerable<string> VisibleNamesOf(Option option, Command owner) =>
        option
            .Aliases.Except(Aliases.OfFlag(CommandPath.Of(owner), option.Name))
            .Append(option.Name)
            .OrderBy(name => name.Length);
}
