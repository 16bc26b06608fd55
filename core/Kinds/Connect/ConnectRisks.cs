using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>Rates what a new manifest of a Connect cluster means for its connectors. Pure.</summary>
internal static class ConnectRisks
{
    private const string OffsetReset = "consumer.auto.offset.reset";

    private static readonly string[] Converters = ["header.converter", "key.converter", "value.converter"];

    public static IEnumerable<Hazard> Between(KafkaConnectSpec previous, KafkaConnectSpec spec)
    {
        foreach (var plugin in PluginsOf(previous).Except(PluginsOf(spec), StringComparer.Ordinal))
            yield return new Hazard(RiskClass.Availability, $"the removal of plugin {plugin}");
        foreach (var secret in previous.Secrets.ExceptBy(spec.Secrets.Select(kept => kept.Name), old => old.Name))
            yield return new Hazard(RiskClass.Availability, $"the removal of Secret {secret.Name}");
        if (previous.BootstrapServers != spec.BootstrapServers || previous.UserRef != spec.UserRef)
            yield return new Hazard(RiskClass.Availability, "another connection to Kafka");
        if (IsOpen(spec) && !IsOpen(previous))
            yield return new Hazard(RiskClass.OpenAccess, "a REST API that every pod can call");
        if (
            !IsOpen(spec) && (IsOpen(previous) || PeersOf(previous).Except(PeersOf(spec), StringComparer.Ordinal).Any())
        )
            yield return new Hazard(RiskClass.AccessLoss, "fewer allowed sources for the REST API");

        var settings = new SettingComparison(
            SettingComparison.ConfigOf(previous.Config),
            SettingComparison.ConfigOf(spec.Config)
        );
        foreach (var key in Converters.Where(settings.IsChanged))
            yield return new Hazard(RiskClass.Availability, $"a change of {key}");
        if (ConnectorSettingRisks.SkipsOnReset(settings, OffsetReset))
            yield return new Hazard(RiskClass.SkippedRecords, settings.Describe(OffsetReset));
    }

    private static bool IsOpen(KafkaConnectSpec spec) => spec.RestApi?.Protection == RestApiProtection.None;

    private static List<string> PeersOf(KafkaConnectSpec spec) =>
        ListenerRisks.HashesOf(spec.RestApi?.NetworkPolicyPeers ?? []);

    private static IEnumerable<string> PluginsOf(KafkaConnectSpec spec) =>
        spec.Plugins.Select(plugin => plugin.Name).Concat(spec.PluginImages?.Select(plugin => plugin.Name) ?? []);
}
