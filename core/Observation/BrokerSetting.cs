namespace GitOpsKafka.Core.Observation;

/// <summary>
/// The values that one broker has for one setting, in order of precedence. Null means that the setting is not set at
/// that level. Settings without any value are omitted. Immutable. Source:
/// https://kafka.apache.org/documentation/#dynamicbrokerconfigs.
/// </summary>
/// <param name="PerBroker">The dynamic value for this broker.</param>
/// <param name="ClusterWide">The dynamic default for all brokers.</param>
/// <param name="Static">The value in the file that the broker started with.</param>
public sealed record BrokerSetting(string? PerBroker, string? ClusterWide, string? Static)
{
    public static BrokerSetting None { get; } = new(null, null, null);
}
