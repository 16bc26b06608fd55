using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>Checks of <c>spec.image</c> for the kinds whose pods run Apache Kafka.</summary>
internal static class ImageChecks
{
    /// <summary>The reason that the documentation gives for the rules that use <see cref="CheckLayout"/>.</summary>
    public const string LayoutRationale = "Pods run the scripts in /opt/kafka/bin, and cannot start without them.";

    /// <summary>Distributions that install Kafka in a directory other than <c>/opt/kafka</c>.</summary>
    private static readonly string[] OtherLayouts =
    [
        "bitnami/kafka",
        "bitnamilegacy/kafka",
        "confluentinc/cp-kafka",
        "confluentinc/cp-server",
        "confluentinc/confluent-local",
        "confluentinc/cp-kafka-connect",
        "confluentinc/cp-kafka-connect-base",
        "confluentinc/cp-server-connect",
        "debezium/connect",
        "debezium/kafka",
        "redpandadata/redpanda",
    ];

    private static FieldPath Path => FieldPath.Spec.Field("image");

    /// <summary>Reports a tag that can move, or that names a Kafka version other than the expected one.</summary>
    /// <param name="version">The expected version. With null, only a moving tag is reported.</param>
    public static IEnumerable<Finding> CheckTag(string? reference, string? version)
    {
        if (reference is null)
            return [];
        var image = KafkaImage.Parse(reference);
        if (image is { HasDigest: false, Tag: null or "" or "latest" })
            return [Finding.Invalid(Path, Print.Value(reference), "a fixed tag or digest is required")];
        if (version is null || image.VersionInTag(version) is not { } tagged || tagged == version)
            return [];

        var finding = Finding.Invalid(
            Path,
            Print.Value(reference),
            $"is Kafka {tagged}, but spec.version is {version}; change one of them. "
                + "If the tag is not a Kafka version, replace it with the image's digest"
        );

        // A digest marks a custom image as deliberate, and the tag beside it may be the team's own version number.
        return [image is { HasDigest: true, IsOfficial: false } ? finding.AsWarning() : finding];
    }

    /// <summary>Reports a well-known image that the start script cannot run.</summary>
    public static IEnumerable<Finding> CheckLayout(string? reference)
    {
        const string Remedy = "use apache/kafka or an image built from it";
        if (reference is null)
            return [];
        var image = KafkaImage.Parse(reference);
        if (image.IsNamed("kafka-native"))
        {
            var detail = $"is a native build of Kafka without Java and start scripts; {Remedy}";
            return [Finding.Invalid(Path, Print.Value(reference), detail)];
        }

        if (!Array.Exists(OtherLayouts, image.IsNamed))
            return [];

        // Only a warning: a private registry may hold an adapted image under the same name.
        var warning = $"this distribution does not install Kafka in /opt/kafka; {Remedy}";
        return [Finding.Invalid(Path, Print.Value(reference), warning).AsWarning()];
    }
}
