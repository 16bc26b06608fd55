namespace GitOpsKafka.Cli.Import.Strimzi.Input;

/// <summary>
/// The kinds that users of Strimzi write. Source: https://strimzi.io/docs/operators/latest/configuring.
/// </summary>
internal static class StrimziKinds
{
    public const string Kafka = "Kafka";

    public const string NodePool = "KafkaNodePool";

    public const string Topic = "KafkaTopic";

    public const string User = "KafkaUser";

    public const string Connect = "KafkaConnect";

    public const string Connector = "KafkaConnector";

    public const string MirrorMaker2 = "KafkaMirrorMaker2";

    public const string MirrorMaker = "KafkaMirrorMaker";

    public const string Bridge = "KafkaBridge";

    public const string Rebalance = "KafkaRebalance";

    public const string Access = "KafkaAccess";

    /// <summary>
    /// The supported versions, in the order in which they are requested. A server that serves both removes the
    /// deprecated fields from a <c>v1</c> response, so they could be neither converted nor reported.
    /// </summary>
    public static ImmutableArray<string> Versions { get; } = ["v1beta2", "v1"];

    /// <summary>Each kind in each version that it can have on a server.</summary>
    public static ImmutableArray<ResourceType> Types { get; } =
    [
        .. from kind in (string[])
            [Kafka, NodePool, Topic, User, Connect, Connector, MirrorMaker2, MirrorMaker, Bridge, Rebalance]
        from version in Versions
        select new ResourceType(StrimziResource.Group, version, $"{kind.ToLowerInvariant()}s", kind),
        new("access.strimzi.io", "v1alpha1", "kafkaaccesses", Access),
    ];

    /// <summary>
    /// Returns whether the converters know the version. The older versions of topics and users have the same fields as
    /// <c>v1beta2</c>, and Strimzi served them until 1.0.
    /// </summary>
    public static bool HasSupportedVersion(StrimziResource resource) =>
        resource.ApiVersion.Split('/') is [StrimziResource.Group, var version]
        && (Versions.Contains(version) || (resource.Kind is Topic or User && version is "v1alpha1" or "v1beta1"));
}
