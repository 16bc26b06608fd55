namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>Why the record of a delayed deletion keeps the object, whatever its deadline is.</summary>
public enum DelayHold
{
    /// <summary>A person has canceled the operation, before or after its start.</summary>
    Canceled,

    /// <summary>A record was restored without its status, which may have been a cancellation.</summary>
    RecordInvalid,

    /// <summary>The worker cannot store the record.</summary>
    Unrecorded,
}
