namespace GitOpsKafka.Worker.Runner;

/// <summary>The name of this worker in the audit log: the configured name, or the host name by default.</summary>
internal sealed record WorkerName(string Value);
