using GitOpsKafka.Platform.Events;

namespace GitOpsKafka.Cli.Audit;

/// <summary>A decoded event and the Kafka record that contains it. Immutable.</summary>
internal sealed record AuditLogEntry(AuditLogRecord Record, EventEnvelope Envelope);
