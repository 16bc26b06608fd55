namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Thrown when a source cannot be read, for example because it is unreachable, the branch or path does not exist, or
/// access is denied.
/// </summary>
/// <param name="reason">
/// A CamelCase reason, such as Unreachable, BranchNotFound, PathNotFound or AuthenticationFailed.
/// </param>
public sealed class DesiredSourceException(string reason, string message, Exception? inner = null)
    : Exception(message, inner)
{
    public string Reason => reason;

    /// <summary>The head of the branch, if it was fetched and its content is the cause; otherwise null.</summary>
    public Commit? Commit { get; init; }
}
