using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>Rates a change of the configuration of the brokers, including the defaults of their topics. Pure.</summary>
internal static class BrokerSettingRisks
{
    /// <summary>StandardAuthorizer reads this key, so it is not in the catalog.</summary>
    private const string AllowEveryone = "allow.everyone.if.no.acl.found";

    /// <summary>An interval above this is taken to suspend a task, and not to tune it.</summary>
    private const int SuspendingIntervalMs = 3_600_000;

    /// <summary>The settings that decide when Kafka deletes data, other than the defaults of topics.</summary>
    private static readonly string[] CleanupKeys =
    [
        "log.cleaner.backoff.ms",
        "log.cleaner.enable",
        "log.cleaner.threads",
        "log.initial.task.delay.ms",
        "log.retention.check.interval.ms",
        "offsets.retention.minutes",
    ];

    private static readonly Rating[] Ratings =
    [
        // Compaction starts, and removes the records that have accumulated.
        new(RiskClass.DataLoss, (settings, key) => settings.Becomes(key, "true"), "log.cleaner.enable"),
        new(
            RiskClass.DataLoss,
            (settings, key) => SettingComparison.Number(settings.Before, key) == 0,
            "log.cleaner.threads"
        ),
        new(
            RiskClass.DataLoss,
            EndsSuspension,
            "log.cleaner.backoff.ms",
            "log.initial.task.delay.ms",
            "log.retention.check.interval.ms"
        ),
        // This is the default of flush.ms, and the interval at which Kafka checks that limit.
        new(RiskClass.Durability, IsRaised, "log.flush.scheduler.interval.ms"),
        // Another plugin does not find the segments that were uploaded.
        new(
            RiskClass.DataLoss,
            (settings, _) => SettingComparison.Has(settings.Before, "remote.log.storage.system.enable", "true"),
            "remote.log.metadata.manager.class.name",
            "remote.log.metadata.manager.impl.prefix",
            "remote.log.storage.manager.class.name",
            "remote.log.storage.manager.impl.prefix"
        ),
        // A group that has lost its offsets starts at the end, and a share group archives a record at its limit.
        new(
            RiskClass.SkippedRecords,
            IsLowered,
            "group.share.delivery.count.limit",
            "group.share.max.delivery.count.limit",
            "offsets.retention.minutes"
        ),
        new(RiskClass.AccessLoss, IsDisabled, AllowEveryone),
        new(RiskClass.OpenAccess, (settings, key) => settings.Becomes(key, "true"), AllowEveryone),
        new(RiskClass.AccessLoss, IsNarrowed, "ssl.cipher.suites", "ssl.enabled.protocols"),
        new(RiskClass.AccessLoss, (settings, key) => !settings.Becomes(key, "TLSv1.3"), "ssl.protocol"),
        new(
            RiskClass.AccessLoss,
            (settings, key) => settings.Before.ContainsKey(key),
            "delegation.token.master.key",
            "delegation.token.secret.key"
        )
        {
            IsSecret = true,
        },
        new(
            RiskClass.AccessLoss,
            IsLowered,
            "delegation.token.expiry.time.ms",
            "delegation.token.max.lifetime.ms",
            "sasl.server.max.receive.size"
        ),
        new(
            RiskClass.Availability,
            IsLowered,
            "group.consumer.max.size",
            "group.max.session.timeout.ms",
            "group.max.size",
            "group.share.max.groups",
            "group.share.max.share.sessions",
            "group.share.max.size",
            "group.streams.max.size",
            "max.connection.creation.rate",
            "max.connections",
            "max.connections.per.ip",
            "offset.metadata.max.bytes",
            "producer.id.expiration.ms",
            "queued.max.request.bytes",
            "remote.log.manager.fetch.max.bytes.per.second",
            "socket.request.max.bytes",
            "transaction.max.timeout.ms",
            "transactional.id.expiration.ms"
        ),
        // A shorter timeout evicts a slow broker, replica or group member.
        new(
            RiskClass.Availability,
            IsLowered,
            "broker.session.timeout.ms",
            "group.consumer.session.timeout.ms",
            "group.share.session.timeout.ms",
            "group.streams.session.timeout.ms",
            "replica.lag.time.max.ms",
            "zookeeper.session.timeout.ms"
        ),
        new(
            RiskClass.Availability,
            IsRaised,
            "group.min.session.timeout.ms",
            "share.coordinator.state.topic.min.isr",
            "transaction.state.log.min.isr"
        ),
        new(
            RiskClass.Availability,
            IsDisabled,
            "auto.create.topics.enable",
            "controlled.shutdown.enable",
            "delete.topic.enable",
            "group.coordinator.new.enable",
            "group.share.enable",
            "remote.log.storage.system.enable",
            "transaction.two.phase.commit.enable"
        ),
        // Without compaction, the topic of the consumer offsets fills the disks.
        new(RiskClass.Availability, IsDisabled, "log.cleaner.enable"),
        new(RiskClass.Availability, (settings, key) => settings.Becomes(key, "0"), "log.cleaner.threads"),
        new(
            RiskClass.Availability,
            (settings, key) => settings.LosesItem(key),
            "group.coordinator.rebalance.protocols"
        ),
        new(
            RiskClass.Availability,
            (settings, key) => !settings.Becomes(key, "bidirectional"),
            "group.consumer.migration.policy"
        ),
        new(
            RiskClass.Availability,
            (settings, key) => settings.After.ContainsKey(key),
            "alter.config.policy.class.name",
            "create.topic.policy.class.name",
            "max.connections.per.ip.overrides"
        ),
    ];

    private static readonly ILookup<string, Rating> RatingsByKey = Ratings
        .SelectMany(rating => rating.Keys, (rating, key) => (Key: key, Rating: rating))
        .ToLookup(entry => entry.Key, entry => entry.Rating, StringComparer.Ordinal);

    /// <summary>The broker settings that are rated as the topic settings whose defaults they are.</summary>
    private static readonly HashSet<string> TopicDefaultKeys =
    [
        .. TopicDefaults.Sources.Select(source => source.BrokerKey),
        .. from version in KafkaVersions.All
        from definition in SettingTable.Of(SettingScope.Topic, version)
        select definition.BrokerName ?? "",
    ];

    /// <summary>The settings that have a risk of their own, and not as the default of a topic setting.</summary>
    public static IEnumerable<string> RiskyKeys => RatingsByKey.Select(ratings => ratings.Key);

    /// <summary>Returns whether the effect of a broker setting is known.</summary>
    public static bool IsRated(string key) =>
        RatingsByKey.Contains(key) || TopicDefaultKeys.Contains(key) || HarmlessBrokerSettings.Names.Contains(key);

    /// <summary>Rates the configured values. A key that is not configured has the default of its release.</summary>
    public static IEnumerable<Hazard> Of(SettingComparison configured, KafkaVersion previous, KafkaVersion version)
    {
        var (settings, topicDefaults) = CompareEffective(configured, previous, version);
        foreach (var hazard in Hazard.Combine(TopicSettingRisks.Of(topicDefaults, areDefaults: true)))
            yield return hazard with
            {
                Cause = $"the topic defaults {hazard.Cause}",
            };

        foreach (var key in settings.ChangedKeys)
        {
            var value = settings.After.GetValueOrDefault(key) ?? "default";
            foreach (var rating in RatingsByKey[key].Where(rating => rating.Applies(settings, key)))
            {
                var cause = rating.IsSecret ? $"another {key}" : settings.Describe(key);
                yield return rating.Risk == RiskClass.DataLoss
                    ? Hazard.Loss(cause, Approval.OfSetting(key, value))
                    : new Hazard(rating.Risk, cause);
            }

            // The setting of a plugin can be a secret, so its result is a short hash.
            if (LocatesRemoteSegments(settings, key))
                yield return Hazard.Loss($"another {key}", Approval.OfSetting(key, TextHash.Of(value)[..6]));
            else if (!IsRated(key))
                yield return new Hazard(RiskClass.Availability, $"the unknown key {key}");
        }
    }

    /// <summary>
    /// Returns whether Kafka may delete records or committed offsets sooner. Weaker durability does not count, because
    /// it deletes nothing by itself and may be needed for a repair.
    /// </summary>
    public static bool DeletesSooner(SettingComparison configured, KafkaVersion version)
    {
        var (settings, topicDefaults) = CompareEffective(configured, version, version);
        return new CleanupChange(topicDefaults, areDefaults: true).FindHarmfulKeys().Any()
            || CleanupKeys.Any(key =>
                settings.IsChanged(key)
                && RatingsByKey[key]
                    .Any(rating => rating.Risk >= RiskClass.SkippedRecords && rating.Applies(settings, key))
            );
    }

    /// <summary>
    /// Only the name of a plugin's setting shows whether it is needed to find or to read the uploaded segments.
    /// </summary>
    private static bool LocatesRemoteSegments(SettingComparison settings, string key) =>
        key.StartsWith("rsm.config.", StringComparison.Ordinal)
        && SettingComparison.Has(settings.Before, "remote.log.storage.system.enable", "true")
        && key.Split('.')
            .Any(word =>
                word
                    is "backend"
                        or "bucket"
                        or "container"
                        or "encryption"
                        or "endpoint"
                        or "folder"
                        or "prefix"
                        or "root"
            );

    private static (SettingComparison Settings, SettingComparison TopicDefaults) CompareEffective(
        SettingComparison configured,
        KafkaVersion previous,
        KafkaVersion version
    )
    {
        var (before, after) = configured;
        return (
            new(WithDefaults(before, previous), WithDefaults(after, version)),
            new(TopicSettingRisks.DefaultsOf(before, previous), TopicSettingRisks.DefaultsOf(after, version))
        );
    }

    private static Dictionary<string, string> WithDefaults(
        IReadOnlyDictionary<string, string> config,
        KafkaVersion version
    )
    {
        var effective = new Dictionary<string, string>(config, StringComparer.Ordinal);
        effective.TryAdd(AllowEveryone, "false");
        foreach (var key in RiskyKeys)
        {
            if (SettingTable.Find(SettingScope.Broker, version, key)?.Default is { } value)
                effective.TryAdd(key, value);
        }

        return effective;
    }

    private static bool IsLowered(SettingComparison settings, string key) => settings.IsLowered(key);

    private static bool IsRaised(SettingComparison settings, string key) => settings.IsRaised(key);

    private static bool IsDisabled(SettingComparison settings, string key) =>
        SettingComparison.Has(settings.Before, key, "true") && settings.Becomes(key, "false");

    /// <summary>An empty list allows everything that Java supports.</summary>
    private static bool IsNarrowed(SettingComparison settings, string key) =>
        SettingComparison.Items(settings.After, key) is [_, ..]
        && (SettingComparison.Items(settings.Before, key) is null or [] || settings.LosesItem(key));

    private static bool EndsSuspension(SettingComparison settings, string key) =>
        settings.IsLowered(key) && SettingComparison.Limit(settings.Before, key) > SuspendingIntervalMs;

    /// <param name="Applies">Returns whether a key has the risk. It is called only for changed keys.</param>
    private sealed record Rating(RiskClass Risk, Func<SettingComparison, string, bool> Applies, params string[] Keys)
    {
        public bool IsSecret { get; init; }
    }
}
