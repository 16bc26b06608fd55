using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-20 to CN-22: validates the Kafka version and the image of Connect workers.</summary>
internal static class ConnectVersionRules
{
    /// <summary>The first release that has an <c>apache/kafka</c> image (KIP-975).</summary>
    private const string FirstVersionWithImage = "3.7.0";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnect>(
            "CN-20",
            Severity.Deny,
            "The version is supported",
            "The version selects the default image, the logging configuration and the readiness probe.",
            CheckVersionIsSupported
        ),
        Rule.State<KafkaConnect>(
            "CN-21",
            Severity.Deny,
            "The image is pinned and matches the version",
            "A floating tag can upgrade a worker at any restart. A different version may not support the "
                + "configuration.",
            CheckImageTag
        ),
        Rule.State<KafkaConnect>(
            "CN-22",
            Severity.Deny,
            "The image has Java and Kafka's start scripts",
            ImageChecks.LayoutRationale,
            (connect, _) => ImageChecks.CheckLayout(connect.Spec.Image)
        ),
    ];

    private static IEnumerable<Finding> CheckVersionIsSupported(KafkaConnect connect, RuleInput input)
    {
        if (connect.Spec.Version is not { } text)
            return [];
        var version = KafkaVersions.Find(text);
        if (version is { IsKnown: true })
            return [];

        var path = FieldPath.Spec.Field("version");
        if (version is not null)
        {
            var warning =
                $"Kafka {version.Line} is newer than this release of GitOpsKafka; "
                + $"the workers are configured as for Kafka {version.Minor}";
            return [Finding.FieldRemark(path, warning).AsWarning()];
        }

        // Older workers are not tested, but they run if an image exists.
        var hasImage = connect.Spec.Image is not null || !KafkaVersions.IsOlder(text, FirstVersionWithImage);
        var finding = new Finding(path, FieldErrorType.NotSupported, Print.Value(text), KafkaVersions.Requirement);
        return [hasImage && KafkaVersions.IsOlder(text, KafkaVersions.Oldest) ? finding.AsWarning() : finding];
    }

    private static IEnumerable<Finding> CheckImageTag(KafkaConnect connect, RuleInput input)
    {
        if (connect.Spec.Image is not { } reference)
            return [];
        var image = KafkaImage.Parse(reference);
        if (connect.Spec.Version is { } version)
        {
            // Most Connect images are custom builds with plugins, and their tags are often not Kafka versions.
            var isUncertain = !image.IsOfficial && image.VersionInTag(version) is not null;
            return ImageChecks
                .CheckTag(reference, version)
                .Select(finding => isUncertain ? finding.AsWarning() : finding);
        }

        // The version is inherited. This is only a warning, because a denial would block the cluster's upgrade.
        var inherited = input.Related.ClusterOf(connect)?.Spec.Version;
        if (inherited is null || image.VersionInTag(inherited) is not { } tagVersion || tagVersion == inherited)
            return ImageChecks.CheckTag(reference, version: null);
        var detail = $"is Kafka {tagVersion}, but spec.version defaults to the cluster's {inherited}; set spec.version";
        return [Finding.Invalid(FieldPath.Spec.Field("image"), Print.Value(reference), detail).AsWarning()];
    }
}
