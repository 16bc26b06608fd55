using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests the ratings of settings against the catalog that is generated from Kafka's ConfigDefs.</summary>
public sealed class SettingCatalogRiskTests
{
    private static readonly ObservedState Live = new World().Has(World.Cluster()).Observed;

    [Fact]
    public void Every_topic_setting_of_Kafka_is_rated() =>
        Assert.Equal([], NamesOf(SettingScope.Topic).Where(name => !TopicSettingRisks.IsRated(name)));

    [Fact]
    public void Every_broker_setting_that_a_manifest_can_have_is_rated() =>
        Assert.Equal(
            [],
            NamesOf(SettingScope.Broker)
                .Where(name => !ManagedSettings.IsManaged(name) && !BrokerSettingRisks.IsRated(name))
        );

    [Fact]
    public void Every_rated_broker_setting_exists_and_has_one_classification()
    {
        var rated = BrokerSettingRisks.RiskyKeys.Concat(HarmlessBrokerSettings.Names);

        Assert.Equal(["allow.everyone.if.no.acl.found"], rated.Except(NamesOf(SettingScope.Broker)));
        Assert.Empty(BrokerSettingRisks.RiskyKeys.Intersect(HarmlessBrokerSettings.Names));
    }

    [Fact]
    public void Broker_default_has_every_risk_of_the_topic_setting_that_Kafka_derives_from_it()
    {
        var version = KafkaVersions.Find("4.2.1")!;
        var edits =
            from name in SettingTable.NamesOf(SettingScope.Topic, version)
            let setting = SettingTable.Find(SettingScope.Topic, version, name)!
            where setting.BrokerName is not null
            from before in ValuesOf(setting)
            from after in ValuesOf(setting)
            where before != after
            select (Setting: setting, Before: before, After: after);
        var lossy = new HashSet<string>();

        foreach (var (setting, before, after) in edits)
        {
            var ofTopic = RisksOf(Topic(setting.Name, before), Topic(setting.Name, after));
            var ofCluster = RisksOf(Cluster(setting.BrokerName!, before), Cluster(setting.BrokerName!, after));

            Assert.True(ofTopic.IsSubsetOf(ofCluster), $"{setting.BrokerName} {before} → {after}");
            if (ofTopic.Contains(RiskClass.DataLoss))
                lossy.Add(setting.Name);
        }

        Assert.Equal(
            ["cleanup.policy", "delete.retention.ms", "min.compaction.lag.ms", "retention.bytes", "retention.ms"],
            lossy.Order(StringComparer.Ordinal)
        );
    }

    private static IEnumerable<string> NamesOf(SettingScope scope) =>
        KafkaVersions.All.SelectMany(version => SettingTable.NamesOf(scope, version)).Distinct();

    /// <summary>Returns Kafka's default and other values of the setting's type.</summary>
    private static string[] ValuesOf(SettingDefinition setting) =>
        setting switch
        {
            { Values.IsEmpty: false } => [.. setting.Values],
            { Type: SettingType.Boolean } => ["true", "false"],
            _ => [setting.Default!, Math.Max(setting.Min ?? 1, 1).ToString(CultureInfo.InvariantCulture)],
        };

    private static DesiredResource Topic(string key, string value) =>
        World.Topic(
            config: JsonSerializer.Serialize(
                new Dictionary<string, string> { ["cleanup.policy"] = "compact,delete", [key] = value }
            )
        );

    private static DesiredResource Cluster(string key, string value) =>
        World.Cluster(config: JsonSerializer.Serialize(new Dictionary<string, string> { [key] = value }));

    private static HashSet<RiskClass> RisksOf(DesiredResource before, DesiredResource after) =>
        [.. ManifestRisks.Between(before.Value, after.Value, Live).Select(hazard => hazard.Risk)];
}
