using Limit = GitOpsKafka.Tests.Integration.Policies.GeneratedPolicy.Limit;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>
/// Generates broker defaults, clusters with different policies, and manifests from a seed. The manifests violate no
/// other rules. A topic exceeds a storage budget either by itself or not at all, so that the order does not matter.
/// </summary>
internal sealed class PolicyScenario
{
    public const int Brokers = 2;

    private const long Hour = 3_600_000;
    private const long Day = 24 * Hour;
    private const long Mi = 1L << 20;
    private const long Budget = 10L << 40;

    private static readonly string[] ClusterNames = ["orders", "payments", "inventory", "ledger", "loans"];
    private static readonly string[] Tenants = ["shop", "web"];
    private static readonly string[] Rules = ["PO-02", "PO-03", "PO-04", "PO-05", "PO-07", "PO-09", "PO-10"];

    private readonly Random _random;

    public PolicyScenario(int seed, int count)
    {
        _random = new Random(seed);
        Defaults = CreateDefaults();
        DefaultProducerByteRate = Pick(8 * Mi, 8 * Mi, 32 * Mi);
        Policies = ClusterNames.ToDictionary(name => name, _ => CreatePolicies());
        Manifests = [.. Enumerable.Range(0, count).Select(CreateManifest)];
    }

    /// <summary>The configuration that each cluster declares and that the real brokers have.</summary>
    public Dictionary<string, string> Defaults { get; }

    public long DefaultProducerByteRate { get; }

    /// <summary>The policies of each cluster.</summary>
    public Dictionary<string, GeneratedPolicy[]> Policies { get; }

    public List<GeneratedManifest> Manifests { get; }

    public Dictionary<string, string?> ClusterFiles =>
        Policies.Keys.ToDictionary(name => $"{name}.yaml", string? (name) => ClusterText(name));

    private string ClusterText(string name) =>
        GeneratedManifest.Serialize(
            "KafkaCluster",
            new { name, @namespace = "streaming" },
            new
            {
                version = "4.2.1",
                controllers = new { replicas = 3, storage = new { ephemeral = true } },
                brokers = new { replicas = Brokers, storage = new { ephemeral = true } },
                rebalance = new { onScaleOut = "Manual" },
                internalTls = true,
                authorization = new { type = "simple" },
                listeners = new[]
                {
                    new
                    {
                        name = "clients",
                        port = 9093,
                        tls = true,
                        authentication = new { type = "scram-sha-512" },
                    },
                },
                config = Defaults,
                quotas = new[] { new { user = "<default>", producerByteRate = $"{DefaultProducerByteRate}" } },
                tenants = Tenants.Select(team => new
                {
                    namespaces = new[] { team },
                    // The clusters share their brokers, and a budget counts every topic there that has such a prefix.
                    topicPrefixes = new[] { $"{team}.", $"{team}{name}." },
                    userPrefixes = new[] { $"{team}-" },
                }),
                policies = Policies[name].Select(policy => policy.ToSpec()),
            }
        );

    private Dictionary<string, string> CreateDefaults()
    {
        var defaults = new Dictionary<string, string>
        {
            ["default.replication.factor"] = Pick("1", "2", "2"),
            ["min.insync.replicas"] = "1",
        };
        MaybeSet(defaults, "num.partitions", 0.7, 2, 4);
        MaybeSet(defaults, "log.retention.hours", 0.7, 48, 24 * 60);
        MaybeSet(defaults, "log.retention.minutes", 0.3, 3 * 24 * 60, 40 * 24 * 60);
        MaybeSet(defaults, "log.retention.ms", 0.2, 5 * Day, -1);
        MaybeSet(defaults, "log.retention.bytes", 0.6, 512 * Mi, 4096 * Mi);
        MaybeSet(defaults, "log.segment.bytes", 0.5, 128 * Mi, 256 * Mi);
        MaybeSet(defaults, "log.roll.hours", 0.5, 12, 24);
        MaybeSet(defaults, "compression.type", 0.5, "lz4", "gzip");
        return defaults;
    }

    /// <summary>Deals each requirement to at least one of four policies.</summary>
    private GeneratedPolicy[] CreatePolicies()
    {
        GeneratedPolicy[] policies =
        [
            new("everyone", Denies: true, Namespaces: null, AllowsExceptions: Chance(0.8)),
            new("teams", Denies: true, Tenants, AllowsExceptions: Chance(0.6)) { ExcludesScratch = Chance(0.5) },
            new("one-team", Denies: true, [Pick(Tenants)], AllowsExceptions: Chance(0.5)),
            new("advice", Denies: false, Pick(null, Tenants), AllowsExceptions: true) { ExcludesScratch = Chance(0.5) },
        ];
        Func<GeneratedPolicy, GeneratedPolicy>[] requirements =
        [
            policy => policy with { RequiresOwner = true },
            policy => policy with { TopicPattern = @"[a-z]+\.[a-z]+-[0-9]+" },
            policy => policy with { Partitions = Pick(new Limit(Max: 3), new Limit(2, 4), new(Values: ["2", "3"])) },
            policy => policy with { ReplicationFactor = Pick(new Limit(Min: 2), new Limit(Values: ["2"])) },
            policy => With(policy, "retention.ms", new Limit(Max: 30 * Day), new Limit(2 * Day, 7 * Day)),
            policy => With(policy, "retention.bytes", new Limit(Max: 1024 * Mi), new Limit(Min: 512 * Mi)),
            policy => With(policy, "local.retention.ms", new Limit(Max: 45 * Day)),
            policy => With(policy, "segment.ms", new Limit(Max: Day), new Limit(Min: 6 * Hour)),
            policy => With(policy, "cleanup.policy", new Limit(Values: ["delete", "delete,compact"])),
            policy => With(policy, "compression.type", new Limit(Values: ["producer", "lz4", "zstd"])),
            policy => policy with { StorageBudget = Budget },
            policy => policy with { UserPattern = "[a-z]+-app-[0-9]+" },
            policy => policy with { MaxProducerByteRate = Pick(8 * Mi, 16 * Mi) },
            policy => policy with { MaxConsumerByteRate = Pick(8 * Mi, 16 * Mi) },
            policy => policy with { ForbiddenAcl = (Pick("Read", "Delete"), Pick(null, "shop.pii.", "web.pii.")) },
        ];
        foreach (var add in requirements.Concat(requirements.Where(_ => Chance(0.2))))
        {
            var index = _random.Next(policies.Length);
            policies[index] = add(policies[index]);
        }

        return policies;

        GeneratedPolicy With(GeneratedPolicy policy, string key, params Limit[] limits) =>
            policy with
            {
                Config = [.. policy.Config.Where(entry => entry.Key != key), (key, Pick(limits))],
            };
    }

    private GeneratedManifest CreateManifest(int number)
    {
        var team = Pick(["streaming", .. Tenants]);
        var cluster = ClusterNames[number % ClusterNames.Length];
        var manifest = _random.Next(10) switch
        {
            < 2 => CreateModestTopic(team, number, cluster),
            < 6 => CreateTopic(team, number, cluster),
            _ => CreateUser(team, number, cluster),
        };
        return manifest with
        {
            HasOwner = Chance(0.88),
            Exceptions = Chance(0.3) ? [.. Rules.Where(_ => Chance(0.7))] : [],
            AreExceptionsExpired = Chance(0.3),
        };
    }

    /// <summary>Chooses among common values, because few random combinations satisfy every policy.</summary>
    private GeneratedManifest CreateModestTopic(string team, int number, string cluster)
    {
        var config = new Dictionary<string, string>();
        MaybeSet(config, "retention.ms", 0.9, 2 * Day, 7 * Day);
        MaybeSet(config, "retention.bytes", 0.9, 512 * Mi, 1024 * Mi);
        MaybeSet(config, "segment.ms", 0.9, 6 * Hour, Day);
        MaybeSet(config, "compression.type", 0.9, "producer", "zstd");
        return new GeneratedManifest("KafkaTopic", team, $"{team}{cluster}.carts-{number}", cluster)
        {
            Partitions = Pick<int?>(null, 2, 2, 3, 3),
            ReplicationFactor = Brokers,
            Config = config,
        };
    }

    private GeneratedManifest CreateTopic(string team, int number, string cluster)
    {
        var config = new Dictionary<string, string>();
        MaybeSet(config, "retention.ms", 0.7, 2 * Day, 3 * Day, 7 * Day, 7 * Day, 30 * Day, (30 * Day) + 1, -1);
        MaybeSet(config, "retention.bytes", 0.8, 512 * Mi, 512 * Mi, 1024 * Mi, 1024 * Mi, 1024 * Mi, 2 * Budget, -1);
        MaybeSet(config, "segment.ms", 0.6, 6 * Hour, 12 * Hour, Day, Day, 2 * Day);
        MaybeSet(config, "cleanup.policy", 0.3, "delete", "compact", "compact,delete");
        MaybeSet(config, "compression.type", 0.5, "producer", "lz4", "zstd", "snappy");
        var stem = Pick(".carts-", ".orders-", ".visits-", ".prices-", ".stock-", GeneratedPolicy.Scratch, ".v1.old-");
        return new GeneratedManifest("KafkaTopic", team, $"{team}{cluster}{stem}{number}", cluster)
        {
            Partitions = Pick<int?>(null, null, 1, 2, 2, 2, 3, 3, 3, 4),
            ReplicationFactor = Pick<int?>(null, null, 1, 2, 2, 2, 2),
            Config = config,
        };
    }

    private GeneratedManifest CreateUser(string team, int number, string cluster)
    {
        var owner = team == "streaming" ? Pick(Tenants) : team;
        (string Name, string Pattern)[] resources =
        [
            ($"{owner}.carts", "literal"),
            ($"{owner}.pii.cards", "literal"),
            ($"{owner}.", "prefixed"),
            ($"{owner}.pii.cards.", "prefixed"),
            (team == "streaming" ? "*" : $"{owner}.pii", "literal"),
        ];
        _random.Shuffle(resources);
        return new GeneratedManifest("KafkaUser", team, $"{team}-{(Chance(0.85) ? "app" : "old")}-{number}", cluster)
        {
            Quotas = new
            {
                producerByteRate = Pick(null, null, "4Mi", "8Mi", "8Mi", "16Mi", "20M"),
                consumerByteRate = Pick(null, "1Mi", "4Mi", "8Mi", "8Mi", "8388609", "1Gi"),
            },
            Acls =
            [
                .. resources
                    .Take(_random.Next(1, 3))
                    .Select(resource => new
                    {
                        resource = new
                        {
                            type = "topic",
                            name = resource.Name,
                            patternType = resource.Pattern,
                        },
                        operations = new[] { Pick("Read", "Write", "Describe", "Delete", "All") },
                    }),
            ],
        };
    }

    private void MaybeSet<T>(Dictionary<string, string> config, string key, double chance, params T[] values)
    {
        if (Chance(chance))
            config[key] = Convert.ToString(Pick(values), CultureInfo.InvariantCulture)!;
    }

    private bool Chance(double probability) => _random.NextDouble() < probability;

    private T Pick<T>(params T[] values) => values[_random.Next(values.Length)];
}
