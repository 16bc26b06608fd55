namespace GitOpsKafka.Cli;

/// <summary>
/// A command failed for a reason that the user can fix. The message is one line that gives the cause and the remedy.
/// </summary>
internal sealed class CliException(string message, Exception? inner = null) : Exception(message, inner);
