using System.Text.RegularExpressions;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>Checks policies against the effective configuration that Kafka reports to its own clients.</summary>
internal sealed class PolicyOracle(KafkaBroker broker) : IDisposable
{
    private const string DefaultUser = "the default user-principal";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly IAdminClient _admin = new AdminClientBuilder(
        new AdminClientConfig { BootstrapServers = broker.BootstrapServers }
    ).Build();

    private readonly KafkaTools _tools = new(broker);

    private Dictionary<string, TopicMetadata> _topics = [];
    private Dictionary<string, Dictionary<string, ConfigEntryResult>> _configs = [];
    private List<AclBinding> _acls = [];
    private string[] _userConfigs = [];

    public void Dispose() => _admin.Dispose();

    /// <summary>Sets the declared default quota, which a worker sets only on brokers with the cluster's ID.</summary>
    public Task SetDefaultQuotaAsync(long producerByteRate) =>
        _tools.ConfigsAsync(
            "--alter",
            "--entity-type",
            "users",
            "--entity-default",
            "--add-config",
            $"producer_byte_rate={producerByteRate}"
        );

    public async Task ReadUsersAsync()
    {
        var named = await _tools.ConfigsAsync("--describe", "--entity-type", "users");
        var defaults = await _tools.ConfigsAsync("--describe", "--entity-type", "users", "--entity-default");
        _userConfigs = $"{named}\n{defaults}".Split('\n');
        Assert.True(FindQuota(DefaultUser, "producer_byte_rate") is not null, defaults);
        var everyAcl = new AclBindingFilter
        {
            PatternFilter = new() { Type = ResourceType.Topic, ResourcePatternType = ResourcePatternType.Any },
            EntryFilter = new() { Operation = AclOperation.Any, PermissionType = AclPermissionType.Allow },
        };
        _acls = (await _admin.DescribeAclsAsync(everyAcl)).AclBindings;
    }

    public async Task ReadTopicsAsync()
    {
        _topics = _admin.GetMetadata(Timeout).Topics.ToDictionary(topic => topic.Topic);
        var configs = await _admin.DescribeConfigsAsync(
            _topics.Keys.Select(name => new ConfigResource { Type = ResourceType.Topic, Name = name })
        );
        _configs = configs.ToDictionary(result => result.ConfigResource.Name, result => result.Entries);
    }

    /// <summary>Creates topics as their manifests declare them, without the product.</summary>
    public async Task CreateAsync(IReadOnlyList<GeneratedManifest> topics)
    {
        await _admin.CreateTopicsAsync(
            topics.Select(topic => new TopicSpecification
            {
                Name = topic.Name,
                NumPartitions = topic.Partitions ?? -1,
                ReplicationFactor = (short)(topic.ReplicationFactor ?? -1),
                Configs = topic.Config,
            }),
            new CreateTopicsOptions { RequestTimeout = Timeout, OperationTimeout = Timeout }
        );
        var names = topics.Select(topic => topic.Name).ToList();
        await Eventually.TrueAsync(
            () => Task.FromResult(!names.Except(_admin.GetMetadata(Timeout).Topics.Select(found => found.Topic)).Any()),
            "the brokers to report the new topics"
        );
    }

    public bool Exists(GeneratedManifest manifest) =>
        manifest.IsTopic ? _topics.ContainsKey(manifest.Name) : AclsOf(manifest).Any();

    /// <summary>Returns the result of each requirement that a denying policy has for a topic or a user.</summary>
    public IEnumerable<(string Rule, bool IsMet)> Check(GeneratedManifest manifest, GeneratedPolicy[] policies) =>
        from policy in policies
        where policy.Denies && policy.Covers(manifest)
        from result in Check(manifest, policy)
        where !policy.AllowsExceptions || manifest.AreExceptionsExpired || !manifest.Exceptions.Contains(result.Rule)
        select result;

    private IEnumerable<(string Rule, bool IsMet)> Check(GeneratedManifest manifest, GeneratedPolicy policy)
    {
        var results = manifest.IsTopic ? CheckTopic(manifest, policy) : CheckUser(manifest, policy);
        return policy.RequiresOwner ? results.Append(("PO-02", manifest.HasOwner)) : results;
    }

    private IEnumerable<(string Rule, bool IsMet)> CheckTopic(GeneratedManifest topic, GeneratedPolicy policy)
    {
        if (!policy.Selects(topic))
            yield break;
        var partitions = _topics[topic.Name].Partitions;
        if (policy.TopicPattern is { } pattern)
            yield return ("PO-03", Matches(pattern, topic.Name));
        if (policy.Partitions is { } count)
            yield return ("PO-04", count.Allows($"{partitions.Count}"));
        if (policy.ReplicationFactor is { } factor)
            yield return ("PO-04", partitions.TrueForAll(partition => factor.Allows($"{partition.Replicas.Length}")));
        foreach (var (key, limit) in policy.Config)
            yield return ("PO-05", limit.Allows(ValueOf(key)));
        if (policy.StorageBudget is { } budget)
        {
            var isLimited = ValueOf("cleanup.policy").Split(',').Contains("delete") && NumberOf("retention.bytes") >= 0;
            var replicas = partitions.Sum(partition => partition.Replicas.Length);
            var bytes = replicas * (NumberOf("retention.bytes") + NumberOf("segment.bytes"));
            yield return ("PO-07", isLimited && bytes <= budget);
        }

        // Kafka reports -2 for a local retention that equals the total retention.
        string ValueOf(string key) =>
            (key, _configs[topic.Name][key].Value) switch
            {
                ("local.retention.ms", "-2") => ValueOf("retention.ms"),
                (_, var value) => value,
            };

        long NumberOf(string key) => long.Parse(ValueOf(key), CultureInfo.InvariantCulture);
    }

    private IEnumerable<(string Rule, bool IsMet)> CheckUser(GeneratedManifest user, GeneratedPolicy policy)
    {
        if (policy.UserPattern is { } pattern)
            yield return ("PO-03", Matches(pattern, user.Name));
        if (policy.MaxProducerByteRate is { } producer)
            yield return ("PO-09", QuotaOf(user, "producer_byte_rate") <= producer);
        if (policy.MaxConsumerByteRate is { } consumer)
            yield return ("PO-09", QuotaOf(user, "consumer_byte_rate") <= consumer);
        if (policy.ForbiddenAcl is var (operation, prefix))
        {
            var allowing = AclsOf(user)
                .Where(acl => acl.Entry.Operation == AclOperation.All || $"{acl.Entry.Operation}" == operation);
            yield return ("PO-10", !allowing.Any(acl => ReachesPrefix(acl.Pattern, prefix ?? "")));
        }
    }

    private IEnumerable<AclBinding> AclsOf(GeneratedManifest user) =>
        _acls.Where(acl => acl.Entry.Principal == $"User:{user.Name}");

    private double QuotaOf(GeneratedManifest user, string key) =>
        FindQuota($"user-principal '{user.Name}'", key) ?? FindQuota(DefaultUser, key) ?? double.PositiveInfinity;

    private double? FindQuota(string entity, string key) =>
        _userConfigs
            .Where(line => line.StartsWith($"Quota configs for {entity} ", StringComparison.Ordinal))
            .SelectMany(line => line.Split(' ', ','))
            .Where(word => word.StartsWith($"{key}=", StringComparison.Ordinal))
            .Select(word => (double?)double.Parse(word[(key.Length + 1)..], CultureInfo.InvariantCulture))
            .FirstOrDefault();

    private static bool ReachesPrefix(ResourcePattern pattern, string prefix) =>
        pattern.Name == "*"
        || pattern.Name.StartsWith(prefix, StringComparison.Ordinal)
        || (
            pattern.ResourcePatternType == ResourcePatternType.Prefixed
            && prefix.StartsWith(pattern.Name, StringComparison.Ordinal)
        );

    private static bool Matches(string pattern, string name) =>
        Regex.IsMatch(name, $"^{pattern}$", RegexOptions.None, Timeout);
}
