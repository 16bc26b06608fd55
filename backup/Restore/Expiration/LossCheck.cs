using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Expiration;

/// <summary>
/// Determines the final configuration of the target topics, and what Kafka deletes under it. It changes nothing. Use
/// an instance for one check. Not thread-safe.
/// </summary>
/// <param name="live">The brokers, and the targets that exist.</param>
/// <param name="declaredTopics">The KafkaTopics whose configuration is applied after the restore.</param>
internal sealed class LossCheck(
    BackupReader reader,
    ClusterClient client,
    LiveCluster live,
    IEnumerable<DeclaredTopic> declaredTopics
)
{
    private readonly ILookup<string, DeclaredTopic> _declared = declaredTopics.ToLookup(
        topic => topic.Name,
        StringComparer.Ordinal
    );
    private Dictionary<string, TopicConfiguration> _existing = [];

    public List<RecordLoss> Losses { get; } = [];

    public List<string> Warnings { get; } = [];

    /// <param name="targets">The target of each topic, with the configuration from the backup.</param>
    /// <returns>The targets with their final configuration.</returns>
    public async Task<List<TargetTopic>> RunAsync(
        List<PlannedTopic> topics,
        List<TargetTopic> targets,
        string? compression,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        _existing = await client.DescribeConfigsAsync(live.Topics.Keys, cancellationToken);
        var negotiation = new ConfigNegotiation(client, live, compression);
        targets = await negotiation.RunAsync(targets.ConvertAll(Merge), cancellationToken);
        Warnings.AddRange(negotiation.Warnings);

        var defaults = await ReadDefaultsAsync(targets, cancellationToken);
        topics =
        [
            .. topics.Zip(targets, (topic, target) => topic with { Cleanup = Resolve(target, defaults, compression) }),
        ];
        var recounted = await RestorePlanner.CountAsync(reader, topics.FindAll(NeedsRecount), now, cancellationToken);
        var byName = recounted.ToDictionary(topic => topic.Name, StringComparer.Ordinal);
        topics = topics.ConvertAll(topic => byName.GetValueOrDefault(topic.Name, topic));
        Losses.AddRange(topics.SelectMany(topic => RecordLoss.Find(topic, now)));
        return [.. targets.Zip(topics, (target, topic) => target with { ExpiringRecords = topic.ExpiringRecords })];
    }

    private static bool NeedsRecount(PlannedTopic topic)
    {
        var assumed = CleanupSettings.AssumedFor(topic.State);
        return CleanupSettings.Keys.Any(key => topic.Cleanup![key] != assumed[key]);
    }

    /// <summary>An existing topic takes precedence over the backup, and a KafkaTopic over both.</summary>
    private TargetTopic Merge(TargetTopic target)
    {
        var config = new Dictionary<string, string>(target.Configuration, StringComparer.Ordinal);
        foreach (var (key, value) in OverridesOf(target))
            config[key] = value;
        if (_declared[target.Name].FirstOrDefault() is { } declared)
        {
            foreach (var key in DeclaredTopic.Keys)
            {
                if (declared.Config.TryGetValue(key, out var value))
                    config[key] = value;
                else
                    config.Remove(key);
            }
        }

        return target with
        {
            Configuration = config,
        };
    }

    private Dictionary<string, string> OverridesOf(TargetTopic target) =>
        _existing.TryGetValue(target.Name, out var topic) ? TopicConfigs.WithoutOverlay(topic.Overrides) : [];

    private CleanupSettings Resolve(TargetTopic target, CleanupSettings defaults, string? compression)
    {
        var config = target.Configuration;
        var settings = defaults
            .With(config, CleanupSettings.BackupOrigin)
            .With(config.Intersect(OverridesOf(target)), "the existing topic");
        if (_declared[target.Name].FirstOrDefault() is { } declared)
            settings = settings.With(config.Intersect(declared.Config), "its KafkaTopic");
        return compression is null
            ? settings
            : settings.With([new(CleanupSettings.CompressionKey, compression)], "the restore");
    }

    private async Task<CleanupSettings> ReadDefaultsAsync(
        List<TargetTopic> targets,
        CancellationToken cancellationToken
    )
    {
        var brokers = new BrokerDefaults(client);
        var defaults = await brokers.ReadAsync(live.Brokers, cancellationToken);
        var inherited = _existing.Values.SelectMany(topic => topic.Defaults);
        defaults = defaults.Or(CleanupSettings.Unknown.With(inherited, "the defaults of the target's brokers"));
        var unknown = DeclaredTopic
            .Keys.Where(key =>
                defaults[key] is null && targets.Exists(target => !target.Configuration.ContainsKey(key))
            )
            .ToList();
        if (unknown.Count > 0 && targets.Find(target => !live.Topics.ContainsKey(target.Name)) is { } missing)
            defaults = defaults.Or(await brokers.ReadControllerAsync(missing, cancellationToken));
        defaults = defaults.Or(CleanupSettings.KafkaDefaults);
        if (unknown.Count > 0)
        {
            Warnings.Add(
                "The brokers did not report their defaults, so the restore assumes "
                    + $"{RestoreErrors.List(unknown.Select(defaults.Describe))}. To have them checked, grant "
                    + "DescribeConfigs on the cluster, or create the empty topics first."
            );
        }

        return defaults;
    }
}
