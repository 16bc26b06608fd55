using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>KG-01 to KG-05, and the checks of TN-02 and TN-03 for groups.</summary>
internal static class GroupRules
{
    private static readonly ResourceIndex<KafkaGroup> ById = new(group => group.GroupId);
    private static readonly FieldPath ResetPath = FieldPath.Spec.Field("offsetReset");

    /// <summary>The keys with a text value in <c>GroupConfig</c> of Kafka 4.3, and their values.</summary>
    private static readonly Dictionary<string, string[]> Choices = new(StringComparer.Ordinal)
    {
        ["share.auto.offset.reset"] = ["earliest", "latest", "by_duration:<ISO 8601 duration>"],
        ["share.isolation.level"] = ["read_committed", "read_uncommitted"],
        ["share.renew.acknowledge.enable"] = ["true", "false"],
    };

    /// <summary>The other keys of that class. The brokers decide their ranges.</summary>
    private static readonly string[] NumericKeys =
    [
        "consumer.assignment.interval.ms",
        "consumer.heartbeat.interval.ms",
        "consumer.session.timeout.ms",
        "share.assignment.interval.ms",
        "share.delivery.count.limit",
        "share.heartbeat.interval.ms",
        "share.partition.max.record.locks",
        "share.record.lock.duration.ms",
        "share.session.timeout.ms",
        "streams.assignment.interval.ms",
        "streams.heartbeat.interval.ms",
        "streams.initial.rebalance.delay.ms",
        "streams.num.standby.replicas",
        "streams.session.timeout.ms",
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Transition<KafkaGroup>(
            "KG-01",
            Severity.Deny,
            "The group ID does not change",
            "The previous group would keep a configuration that no resource manages.",
            (old, group, _) =>
                old.GroupId == group.GroupId
                    ? []
                    :
                    [
                        Finding.Invalid(
                            FieldPath.Spec.Field("groupId"),
                            Print.Value(group.GroupId),
                            "is immutable; create another KafkaGroup"
                        ),
                    ]
        ),
        Rule.State<KafkaGroup>(
            "KG-02",
            Severity.Deny,
            "Only one resource manages a group of a cluster",
            "Two resources would keep overwriting each other's configuration.",
            (subject, input) =>
                from other in input.Related.ActiveSiblings(subject, ById).Take(1)
                select Finding.Duplicate(
                    IdPath(subject),
                    Print.Value(subject.GroupId),
                    $"also managed by {Declarations.Describe(subject, other)}"
                )
        ),
        Rule.State<KafkaGroup>(
            "KG-03",
            Severity.Deny,
            "The group configuration has valid values, and the cluster supports it",
            "Kafka would reject the whole configuration. An unknown key only causes a warning.",
            CheckConfig
        ),
        Rule.State<KafkaGroup>(
            "KG-04",
            Severity.Deny,
            "An offset reset has a valid date and one valid position for each topic",
            "The worker could not decide where the group resumes.",
            (group, _) => group.Spec.OffsetReset is { } reset ? CheckReset(reset) : []
        ),
        Rule.Transition<KafkaGroup>(
            "KG-05",
            Severity.Warn,
            "An offset reset that has a result is not edited without a new ID",
            "Each ID is applied once, so the edit has no effect.",
            CheckNewId
        ),
    ];

    public static IEnumerable<KafkaGroup> FindWithSameId(KafkaGroup group, IRelatedResources related) =>
        related.WithSameKey(group, ById);

    public static IEnumerable<Finding> CheckName(KafkaGroup group, TenantGrant grant)
    {
        if (!TenantGrant.Covers(grant.Tenant.GroupPrefixes, group.GroupId))
            yield return Finding.Invalid(
                IdPath(group),
                Print.Value(group.GroupId),
                TenantGrant.Requirement(grant.Tenant.GroupPrefixes, "groupPrefixes")
            );
    }

    /// <summary>The result of a reset would reveal the offsets of a topic that the tenant may not read.</summary>
    public static IEnumerable<Finding> CheckTopics(KafkaGroup subject, TenantGrant grant)
    {
        string[] prefixes = [.. grant.Tenant.TopicPrefixes ?? [], .. grant.Tenant.ReadableTopicPrefixes ?? []];
        return from entry in TopicsOf(subject.Spec.OffsetReset)
            where !TenantGrant.Covers(prefixes, entry.Topic.Name ?? "")
            select Finding.Invalid(
                entry.Path.Field("name"),
                Print.Value(entry.Topic.Name ?? ""),
                TenantGrant.Requirement(prefixes, "topicPrefixes")
            );
    }

    private static FieldPath IdPath(KafkaGroup group) =>
        group.Spec.GroupId is null ? FieldPath.Name : FieldPath.Spec.Field("groupId");

    private static IEnumerable<(FieldPath Path, TopicReset Topic)> TopicsOf(OffsetReset? reset) =>
        from entry in (reset?.Topics ?? []).Index()
        where entry.Item is not null
        select (ResetPath.Field("topics").Index(entry.Index), entry.Item);

    private static IEnumerable<Finding> CheckConfig(KafkaGroup group, RuleInput input)
    {
        if (
            group.Spec.Config.Count > 0
            && input.Related.FindParent<KafkaCluster>(group)?.Spec.Version is ['3', '.', ..] version
        )
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("config"),
                $"needs Kafka 4.0 or later, but the cluster has version {version}"
            );

        foreach (var (key, value) in group.Spec.Config.Where(setting => setting.Value is not null))
        {
            var path = Settings.Path(key);
            if (Choices.TryGetValue(key, out var choices))
            {
                if (!choices.Contains(value.Text, StringComparer.OrdinalIgnoreCase) && !IsDuration(key, value.Text))
                    yield return Finding.Unsupported(path, Print.Value(value.Text), choices);
            }
            else if (!NumericKeys.Contains(key))
                yield return Finding
                    .FieldRemark(
                        path,
                        $"is not a group configuration of Kafka {KafkaVersions.Newest.Minor}, so Kafka may reject it"
                    )
                    .AsWarning();
            else if (!int.TryParse(value.Text, NumberStyles.None, CultureInfo.InvariantCulture, out _))
                yield return Finding.Invalid(
                    path,
                    Print.Value(value.Text),
                    "must be a whole number that is not negative"
                );
        }

        static bool IsDuration(string key, string value) =>
            key == "share.auto.offset.reset" && value.StartsWith("by_duration:P", StringComparison.Ordinal);
    }

    private static IEnumerable<Finding> CheckReset(OffsetReset reset)
    {
        if (reset.LastDay is null)
            yield return Finding.Invalid(
                ResetPath.Field("until"),
                Print.Value(reset.Until ?? ""),
                "must be a date such as 2027-03-31"
            );
        if (Settings.HasControlCharacter(reset.Id ?? ""))
            yield return Finding.Invalid(ResetPath.Field("id"), Print.Value(reset.Id!), "must be a single line");

        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (path, topic) in TopicsOf(reset))
        {
            if (!names.Add(topic.Name ?? ""))
                yield return Finding.Duplicate(path.Field("name"), Print.Value(topic.Name ?? ""));
            if ((topic.To is null) == (topic.Offsets is not { Count: > 0 }))
                yield return Finding.Required(path, "set either to or offsets");
            if (
                topic.To is not (null or TopicReset.Earliest or TopicReset.Latest)
                && !(topic.ParseTime() >= DateTimeOffset.UnixEpoch)
            )
                yield return Finding.Invalid(
                    path.Field("to"),
                    Print.Value(topic.To),
                    "must be earliest, latest, or a time with a zone, such as 2027-03-01T08:00:00Z"
                );

            foreach (var (partition, offset) in topic.Offsets ?? new Dictionary<string, long>())
            {
                if (TopicReset.ParsePartition(partition) is null || offset < 0)
                    yield return Finding.InvalidWithoutValue(
                        path.Field("offsets").Key(partition),
                        "must be a partition number with an offset that is not negative"
                    );
            }
        }
    }

    private static IEnumerable<Finding> CheckNewId(KafkaGroup old, KafkaGroup group, RuleInput input)
    {
        if (
            group.Spec.OffsetReset is { } reset
            && old.Status?.OffsetReset?.Id == reset.Id
            && !JsonElement.DeepEquals(ToJson(old.Spec.OffsetReset), ToJson(reset))
        )
            yield return Finding.FieldRemark(
                ResetPath.Field("id"),
                "has been used, so this edit resets nothing; choose a new ID"
            );

        static JsonElement ToJson(OffsetReset? value) => JsonSerializer.SerializeToElement(value, ResourceJson.Options);
    }
}
