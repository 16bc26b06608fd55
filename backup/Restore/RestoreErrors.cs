using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Creates and classifies the errors of a restore. Pure.</summary>
internal static class RestoreErrors
{
    /// <summary>The remedy for a topic that has other records than the backup.</summary>
    public const string StartOver = "Delete the topic, and run the restore again.";

    private const int MaxListedNames = 10;

    /// <summary>Returns whether the same step can succeed later without a change of the restore's settings.</summary>
    public static bool IsTemporary(BackupException failure) =>
        failure.Reason switch
        {
            BackupReasons.StorageUnavailable or BackupReasons.StorageFull => true,
            BackupReasons.KafkaRequestFailed => failure.InnerException is ServerApiException { IsRejection: false },
            _ => false,
        };

    /// <summary>Returns whether the same step succeeds after the user has corrected a Secret or a resource.</summary>
    public static bool NeedsCorrection(BackupException failure) =>
        failure.Reason
            is BackupReasons.StorageAccessDenied
                or BackupReasons.EncryptionKeyInvalid
                or BackupReasons.ObserveOnly
                or BackupReasons.Paused
                or BackupReasons.RecordsWouldBeLost;

    public static BackupException Canceled(string id) =>
        new(
            BackupReasons.RestoreCanceled,
            $"Restore {id} was canceled. Delete the topics that it wrote before you restore them again."
        );

    public static BackupException Invalid(string message) => new(BackupReasons.RestoreInvalid, message);

    /// <summary>Describes any exception. One that is not a <see cref="BackupException"/> is a bug.</summary>
    public static JobFault ToFault(Exception failure) =>
        (failure as BackupException)?.ToFault()
        ?? new JobFault(
            BackupReasons.UnexpectedFailure,
            $"The restore failed unexpectedly: {failure.GetType().Name}: {failure.Message} Report this as a bug."
        );

    public static BackupException OtherCluster(string id, string expected, string actual) =>
        Invalid(
            $"Restore {id} was started in cluster {expected}, but this is cluster {actual}. "
                + "Connect to that cluster, or use another ID."
        );

    /// <param name="detail">A clause that says what was found.</param>
    public static BackupException ForeignWrite(PartitionId partition, string detail) =>
        new(
            BackupReasons.ForeignWrite,
            $"Another client wrote to partition {partition.Number} of topic {partition.Topic} during the restore: "
                + $"{detail}. Stop that client. {StartOver}"
        );

    /// <summary>Creates the error for a state of Kafka that a retry may resolve.</summary>
    public static BackupException Temporary(string problem) =>
        ClusterClient.ToException(new ServerApiException(isRejection: false, problem));

    /// <summary>Creates the error for a request that Kafka will not accept until the user acts.</summary>
    public static BackupException Rejected(string operation, Error error, string remedy) =>
        new(
            BackupReasons.KafkaRequestFailed,
            $"Kafka rejected the request to {KafkaErrors.Describe(operation, error.Code, error.Reason).TrimEnd('.')}. "
                + remedy
        );

    /// <summary>Converts an error that may be temporary or permanent.</summary>
    /// <param name="remedy">The remedy if the error is permanent.</param>
    public static BackupException FromKafka(string operation, Error error, string remedy) =>
        KafkaErrors.IsRejection(error.Code)
            ? Rejected(operation, error, remedy)
            : ClusterClient.ToException(KafkaErrors.ToException(operation, error));

    /// <summary>Joins the first few names, and counts the others.</summary>
    public static string List(IEnumerable<string> names) => Print.List(names, MaxListedNames);
}
