namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// A command failed for a reason that the user can fix. The message is one line that gives the cause and the remedy.
/// </summary>
public sealed class CommandException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Creates the exception for several problems, each of which gets its own line.</summary>
    public CommandException(IReadOnlyList<string> lines, Exception? inner = null)
        : this(string.Join('\n', lines), inner) => Lines = lines;

    /// <summary>The lines of the message. A line break within one of them is a part of users' text.</summary>
    public IReadOnlyList<string> Lines { get; } = [message];
}
