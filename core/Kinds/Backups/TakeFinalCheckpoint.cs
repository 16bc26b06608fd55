namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>
/// Requests a checkpoint before a deletion, and waits for it for a limited time. The name is stored in events, so it
/// must not change. Immutable.
/// </summary>
public sealed record TakeFinalCheckpoint(ResourceKey Backup) : Effect
{
    public override string Describe() => $"take a final checkpoint of {Backup}";

    public override RiskClass Risk => RiskClass.Safe;
}
