using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;

namespace GitOpsKafka.Cli;

/// <summary>The <c>--prune</c> flag, and the hidden <c>--no-prune</c>, which means <c>--prune=false</c>.</summary>
/// <param name="note">The default of the command, for the help text.</param>
internal sealed class PruneOption(string note)
{
    private readonly Option<bool> _prune = CommonOptions.Flag("--prune", SharedSwitches.Prune.WithNote(note).Help);
    private readonly Option<bool> _noPrune = new("--no-prune") { Hidden = true };

    public void AddTo(Command command)
    {
        command.Add(_prune);
        command.Add(_noPrune);
    }

    /// <returns>Null if neither flag is set.</returns>
    /// <exception cref="CommandException">The flags contradict each other.</exception>
    public bool? Read(ParseResult parsed)
    {
        if (!parsed.GetValue(_noPrune))
            return parsed.GetResult(_prune) is { Implicit: false } ? parsed.GetValue(_prune) : null;
        return parsed.GetValue(_prune)
            ? throw new CommandException("--prune and --no-prune cannot be used together")
            : false;
    }
}
