namespace GitOpsKafka.Adapters.Hosting;

/// <summary>
/// A command failed for a reason that the user can fix. The message is one line that gives the cause and the remedy.
/// </summary>
public sealed class CommandException(string message, Exception? inner = null) : Exception(message, inner);
