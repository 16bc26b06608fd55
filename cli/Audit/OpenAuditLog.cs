using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Audit;

/// <summary>An audit log and the connections through which a command reads it.</summary>
/// <param name="close">Closes those connections; null if there are none.</param>
internal sealed class OpenAuditLog(IAuditLogSource source, Action? close = null) : IDisposable
{
    public IAuditLogSource Source => source;

    /// <summary>Reads the audit checkpoint of the installation; null if the log was selected without one.</summary>
    public Func<CancellationToken, Task<CheckpointEvidence>>? ReadCheckpointAsync { get; init; }

    public void Dispose() => close?.Invoke();
}
