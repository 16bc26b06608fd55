namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>
/// Blocks the topic writes that a managed service does not support through the Kafka protocol. A topic setting is
/// checked only if it would be written, so a manifest can declare any value that the topic already has. Pure. Sources:
/// https://docs.aws.amazon.com/msk/latest/developerguide/serverless-config.html and
/// https://docs.confluent.io/cloud/current/topics/manage.html.
/// </summary>
internal static class ProviderLimits
{
    private const string CleanupPolicyKey = "cleanup.policy";
    private const string CompressionKey = "compression.type";
    private const string MessageSizeKey = "max.message.bytes";
    private const int ServerlessMaxMessageBytes = 8 << 20;
    private const int ConfluentReplicationFactor = 3;

    public static BlockReason? CheckCreation(KafkaProvider provider, TopicEffect.CreateTopic creation)
    {
        if (
            provider == KafkaProvider.ConfluentCloud
            && creation.ReplicationFactor is not (null or ConfluentReplicationFactor)
        )
            return Block(
                provider,
                $"supports only {ConfluentReplicationFactor} replicas; remove spec.replicationFactor"
            );
        return Block(provider, creation.Config.Select(setting => CheckSetting(provider, setting.Key, setting.Value)));
    }

    public static BlockReason? CheckConfigChange(
        KafkaProvider provider,
        TopicView view,
        IReadOnlyDictionary<string, string?> changes
    ) =>
        Block(
            provider,
            changes.Select(change =>
                change.Key == CleanupPolicyKey
                    ? CheckCleanupChange(provider, view.Config.GetValueOrDefault(change.Key, "delete"), change.Value!)
                    : CheckSetting(provider, change.Key, change.Value!)
            )
        );

    private static string? CheckSetting(KafkaProvider provider, string key, string value) =>
        provider switch
        {
            KafkaProvider.AmazonMSKServerless when !IsEditableOnServerless(key) => NotEditable(key),
            KafkaProvider.AmazonMSKServerless
                when key == MessageSizeKey
                    && long.TryParse(value, CultureInfo.InvariantCulture, out var bytes)
                    && bytes > ServerlessMaxMessageBytes => $"limits {key} to {ServerlessMaxMessageBytes}; lower it",
            KafkaProvider.ConfluentCloud when key == CompressionKey => NotEditable(key),
            _ => null,
        };

    private static string? CheckCleanupChange(KafkaProvider provider, string current, string desired) =>
        provider switch
        {
            KafkaProvider.AmazonMSKServerless =>
                $"accepts {CleanupPolicyKey} only for a new topic; remove it from spec.config, or set it to {current}",
            KafkaProvider.ConfluentCloud when current == "delete" && desired.Contains(',') =>
                $"cannot change {CleanupPolicyKey} from delete to {desired} directly; change it to compact first",
            _ => null,
        };

    private static bool IsEditableOnServerless(string key) =>
        key is CleanupPolicyKey or CompressionKey or MessageSizeKey or "retention.bytes" or "retention.ms"
        || key.StartsWith("message.timestamp.", StringComparison.Ordinal);

    private static string NotEditable(string key) => $"does not allow {key} to be set; remove it from spec.config";

    private static BlockReason? Block(KafkaProvider provider, params IEnumerable<string?> problems) =>
        problems.FirstOrDefault(problem => problem is not null) is { } first
            ? new BlockReason(ExternalReasons.UnsupportedByProvider, $"{provider} {first}")
            : null;
}
