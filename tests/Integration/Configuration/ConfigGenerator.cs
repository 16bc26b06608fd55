using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Integration.Configuration;

/// <summary>
/// Generates configurations from the catalog. It does not read the startup checks, so it also finds a missing check. It
/// leaves out managed and removed settings, which are denied by policy (KC-050, KC-051, KT-21). Not thread-safe.
/// </summary>
internal sealed class ConfigGenerator(string version, int seed)
{
    private const string TieredStorageSetting = "remote.log.storage.system.enable";
    private const string StorageManagerSetting = "remote.log.storage.manager.class.name";

    /// <summary>Patterns of settings that may depend on each other.</summary>
    private static readonly string[] Families =
    [
        "^group.consumer.*(heartbeat|session)",
        "^group.share.*(heartbeat|session.t)",
        "^group.streams.*(heartbeat|session)",
        "^group.*assignment",
        "^group.share.*lock",
        "^group.share.*(count|max.size|sessions)",
        "^group.*standby",
        "^group",
        "^offsets",
        "^share",
        "^transaction|^producer",
        "^controller|^broker",
        "^metadata",
        "^remote",
        "compaction.lag",
        "^log.cleaner.(threads|dedupe|enable)",
        "^log.*retention",
        "^log.(roll|flush|segment)",
        "^log.message",
        "^replica.*ms$",
        "request.*bytes|message.max",
        "^connection",
        "^max.conn",
        "^ssl",
        "^reserved|rebalance.protocols",
        "^remote.*(name|enable)$",
        "^add.part",
        ".",
    ];

    private static readonly string[] TopicFamilies =
    [
        "compaction.lag",
        "retention.(ms|minutes|hours)$|^remote.log.(copy|delete)",
        "retention.bytes|copy.disable",
        "cleanup|^remote.log.(copy|delete)",
        "timestamp|segment|flush",
    ];

    private readonly Random _random = new(seed);
    private readonly KafkaVersion _catalog = KafkaVersions.Find(version)!;
    private readonly Dictionary<(SettingScope Scope, string Family), SettingDefinition[]> _families = [];

    /// <summary>Returns each setting alone with each of its boundary values.</summary>
    public IEnumerable<ConfigCase> Boundaries()
    {
        foreach (var fact in Facts(SettingScope.Broker, "."))
        {
            foreach (var value in ConfigValues.Of(fact))
                yield return new ConfigCase(GenerateCluster(IsRemote(fact)).Set((fact.Name, value)));
        }

        foreach (var fact in Facts(SettingScope.Topic, "."))
        {
            foreach (var value in ConfigValues.Of(fact))
                yield return new ConfigCase(
                    GenerateCluster(isTiered: OneIn(2)),
                    Samples.Orders.Set((fact.Name, value))
                );
        }

        foreach (var value in ConfigValues.Spellings("8"))
            yield return new ConfigCase(GenerateCluster(isTiered: false).Set(("num.io.threads", value)));
        foreach (var name in new[] { "EnvVarConfigProvider", "EnvConfigProvider", "EnvVarConfigProvider;" })
        {
            var provider = ("config.providers.env.class", $"org.apache.kafka.common.config.provider.{name}");
            yield return new ConfigCase(GenerateCluster(isTiered: false).Set(("config.providers", "env"), provider));
            yield return new ConfigCase(GenerateCluster(isTiered: false).Set(provider));
        }
    }

    /// <summary>Returns a cluster with up to four related settings whose values are close to each other.</summary>
    public ConfigCase NextCluster() =>
        new(
            GenerateCluster(isTiered: OneIn(2))
                .Set(PickRelatedSettings(SettingScope.Broker, Pick(Families), _random.Next(2, 5), []))
        );

    /// <summary>Returns a topic whose values are close to the defaults that its cluster sets.</summary>
    public ConfigCase NextTopic()
    {
        var family = Pick(TopicFamilies);
        var numbers = new List<decimal>();
        var defaults = PickRelatedSettings(SettingScope.Broker, family, _random.Next(3), numbers);
        var topic = Samples.Orders.Set(PickRelatedSettings(SettingScope.Topic, family, _random.Next(1, 4), numbers));
        var isRemote = !OneIn(3);
        var cluster = GenerateCluster(isTiered: isRemote && !OneIn(10)).Set(defaults);
        return new ConfigCase(cluster, isRemote ? topic.Set(("remote.storage.enable", "true")) : topic);
    }

    private static bool IsRemote(SettingDefinition fact) => fact.Name.StartsWith("remote.", StringComparison.Ordinal);

    private static decimal? DefaultOf(SettingDefinition fact) =>
        long.TryParse(fact.Default, CultureInfo.InvariantCulture, out var number) ? number : null;

    private (string Name, string PickValue)[] PickRelatedSettings(
        SettingScope scope,
        string family,
        int count,
        List<decimal> numbers
    )
    {
        var facts = Facts(scope, family);
        if (facts.Length == 0)
            return [];
        var chosen = Enumerable.Range(0, count).Select(_ => Pick(facts)).DistinctBy(fact => fact.Name);
        return [.. chosen.Select(fact => (fact.Name, PickValue(fact, facts, numbers)))];
    }

    /// <summary>Returns a value next to an earlier value of the case, or next to a default in the family.</summary>
    private string PickValue(SettingDefinition fact, SettingDefinition[] family, List<decimal> numbers)
    {
        if (fact.Type is not (SettingType.Short or SettingType.Int or SettingType.Long) || OneIn(12))
            return Pick([.. ConfigValues.Of(fact)]);
        var anchor =
            numbers.Count > 0 && !OneIn(3) ? Pick([.. numbers]) : DefaultOf(OneIn(2) ? fact : Pick(family)) ?? 60_000;
        // These are the factors between related settings: bytes for each thread, and minutes or hours.
        var factor = OneIn(5) ? Pick<decimal>([2, 0.5m, (1 << 20) + 1, 1m / (1 << 20), 60_000, 3_600_000]) : 1;
        var limit = fact.Type switch
        {
            SettingType.Short => short.MaxValue,
            SettingType.Int => int.MaxValue,
            _ => long.MaxValue,
        };
        var near = decimal.Round(anchor * factor) + _random.Next(-1, 2);
        var number = Math.Clamp(near, fact.Min ?? -2, fact.Max ?? limit);
        numbers.Add(number);
        return number.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Returns a cluster with one of the layouts that change the settings rendered for it.</summary>
    private KafkaCluster GenerateCluster(bool isTiered)
    {
        var spec = Samples.Prod.Spec with { Version = version, Config = Samples.Config() };
        if (_catalog.Minor == "3.9" && OneIn(3))
            spec = spec with
            {
                Controllers = null,
                Zookeeper = new ZooKeeperNodes { Replicas = 3 },
            };
        else if (!OneIn(4))
            spec = spec with { Controllers = null };
        if (OneIn(3))
        {
            var scram = new ListenerAuthentication { Type = ListenerAuthenticationType.ScramSha512 };
            Listener[] listeners =
            [
                new()
                {
                    Name = "secure",
                    Port = 9093,
                    Tls = true,
                    Authentication = scram,
                },
                new()
                {
                    Name = "outside",
                    Port = 9094,
                    Type = ListenerType.NodePort,
                    Authentication = scram,
                },
            ];
            spec = spec with { InternalTls = OneIn(2), Listeners = listeners };
        }

        var cluster = Samples.Prod with { Spec = spec };
        return isTiered
            ? cluster.Set((TieredStorageSetting, "true"), (StorageManagerSetting, KafkaConfigOracle.Plugin))
            : cluster;
    }

    private SettingDefinition[] Facts(SettingScope scope, string family)
    {
        if (_families.TryGetValue((scope, family), out var cached))
            return cached;
        return _families[(scope, family)] = [
            .. SettingTable
                .NamesOf(scope, _catalog)
                .Where(name => Regex.IsMatch(name, family, RegexOptions.None, TimeSpan.FromSeconds(10)))
                .Select(name => SettingTable.Find(scope, _catalog, name)!)
                .Where(fact => !fact.IsManaged && !ManagedSettings.IsManagedTopicSetting(fact.Name)),
        ];
    }

    private bool OneIn(int count) => _random.Next(count) == 0;

    private T Pick<T>(T[] values) => values[_random.Next(values.Length)];
}
