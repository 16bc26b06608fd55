namespace GitOpsKafka.Queries.Audit;

/// <summary>A decoded event and the Kafka record that contains it. Immutable.</summary>
public sealed record AuditLogEntry(AuditLogRecord Record, EventEnvelope Envelope);
