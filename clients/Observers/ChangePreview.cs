namespace GitOpsKafka.Clients.Observers;

/// <summary>What a server reports about one change before it is applied. Immutable.</summary>
/// <param name="Rejection">The error with which the server would reject the change; null if none is known.</param>
/// <param name="Records">The records that the change can destroy; null if it has no such risk.</param>
public sealed record ChangePreview(string? Rejection, RecordsAtRisk? Records)
{
    public static ChangePreview Accepted { get; } = new(null, null);

    /// <summary>Names the server in a sentence about its rejection.</summary>
    public string Server { get; init; } = "Kafka";

    /// <summary>Why the server's response does not show whether it would accept the change; null if it does.</summary>
    public string? Unchecked { get; init; }

    /// <summary>A consequence of the change that its effects do not show; null if there is none.</summary>
    public string? Remark { get; init; }

    public static ChangePreview Rejected(string error) => new(error.ReplaceLineEndings(" "), null);

    public static ChangePreview NotChecked(string cause) =>
        new(null, null) { Unchecked = cause.ReplaceLineEndings(" ") };
}

/// <summary>
/// The records of a topic that a change can destroy. The numbers are differences of offsets, so they are upper bounds:
/// compacted records and transaction markers count too. Immutable.
/// </summary>
public sealed record RecordsAtRisk(string Topic, long AtRisk, long Total)
{
    public string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"records at risk: up to {AtRisk:N0} of {Total:N0} in topic {Topic}"
        );
}
