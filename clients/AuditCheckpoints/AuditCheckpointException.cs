namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>An audit checkpoint or one of its keys cannot be used. The message contains no key material.</summary>
public sealed class AuditCheckpointException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether the signature is valid, but a newer release wrote the checkpoint.</summary>
    public bool IsNewerFormat { get; init; }
}
