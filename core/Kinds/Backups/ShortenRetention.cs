namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>Lets a backup apply its retention to the checkpoints of an earlier KafkaBackup. Immutable.</summary>
public sealed record ShortenRetention(string Retention) : Effect
{
    public override string Describe() => $"expire the stored checkpoints that are older than {Retention}";

    /// <summary>Safe, because <see cref="BackupRisks"/> rates the effect with the result to approve.</summary>
    public override RiskClass Risk => RiskClass.Safe;
}
