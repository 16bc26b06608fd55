namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>A dynamic change of one setting on running brokers. Immutable.</summary>
/// <param name="Broker">The broker id; null for all brokers.</param>
/// <param name="Before">The active value; null if there is none.</param>
/// <param name="After">
/// The value to set. Null removes the dynamic value, so that the value from the file or else Kafka's default applies.
/// </param>
/// <param name="Next">
/// The value to set first. It equals <paramref name="After"/> unless Kafka accepts the change only in steps.
/// </param>
public sealed record SettingChange(int? Broker, string Name, string? Before, string? After, string? Next)
{
    public override string ToString() =>
        $"{Name} {Before ?? "<default>"} → {After ?? "<default>"}{(Broker is { } id ? $" on broker {id}" : "")}";
}
