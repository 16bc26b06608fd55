namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// The audit log cannot be read. The message says what is wrong. The caller adds the remedy, because it depends on how
/// the user selects the log.
/// </summary>
public sealed class AuditLogException(AuditLogFailure failure, string message, Exception? inner = null)
    : Exception(message, inner)
{
    public AuditLogFailure Failure => failure;
}

/// <summary>The reason why the audit log cannot be read.</summary>
public enum AuditLogFailure
{
    /// <summary>The export does not exist or cannot be read again. The message starts with its path.</summary>
    ExportUnreadable,

    /// <summary>A line of the export is not a record.</summary>
    ExportInvalid,

    /// <summary>The caller tried to follow an export, which never receives new records.</summary>
    ExportNotFollowable,
    TopicNotFound,
    TopicUnreadable,
}
