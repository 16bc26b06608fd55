namespace GitOpsKafka.Backup;

/// <summary>A failure of a backup or a restore that the user can act on.</summary>
/// <param name="reason">One of <see cref="BackupReasons"/>.</param>
/// <param name="message">The object, what is wrong with it, and the remedy. It must not contain a secret.</param>
internal sealed class BackupException(string reason, string message, Exception? cause = null)
    : Exception(message, cause)
{
    public string Reason { get; } = reason;

    public JobFault ToFault() => new(Reason, Message);
}
