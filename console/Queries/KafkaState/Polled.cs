namespace GitOpsKafka.Queries.KafkaState;

/// <summary>The last value that a poller read, and the failure of the last attempt. Immutable.</summary>
/// <param name="Value">Null until an attempt succeeds. A failure keeps the previous value.</param>
/// <param name="ObservedAt">When <paramref name="Value"/> was read.</param>
/// <param name="Error">Null if the last attempt succeeded, or if there has been none.</param>
public sealed record Polled<T>(T? Value = null, DateTimeOffset? ObservedAt = null, string? Error = null)
    where T : class;
