namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>The quotas of one entity. Immutable.</summary>
/// <param name="Entity">Maps <c>user</c>, <c>client-id</c> or <c>ip</c> to a name, or to null for the default.</param>
/// <param name="Values">Maps keys such as <c>producer_byte_rate</c> to their limits.</param>
internal sealed record QuotaState(
    IReadOnlyDictionary<string, string?> Entity,
    IReadOnlyDictionary<string, double> Values
);
