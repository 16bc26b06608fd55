using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Cases for the rules about Kafka versions and images.</summary>
internal static class VersionCases
{
    private const string Digest = "@sha256:0123456789abcdef";

    private const string Unsupported = "must be an Apache Kafka release from 3.9.0 on, such as 4.2.1";

    private const string NativeBuild =
        "is a native build of Kafka without Java and start scripts; use apache/kafka or an image built from it";

    private const string OtherLayout =
        "this distribution does not install Kafka in /opt/kafka; use apache/kafka or an image built from it";

    private const string FixedTagRequired = "a fixed tag or digest is required";

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-017",
            Create(Prod.Version("3.8.1")),
            $"spec.version: Unsupported value: \"3.8.1\": {Unsupported}",
            Create(Prod.Version("3.9.0"))
        ),
        Denies(
            "KC-017",
            Create(Prod.Version("3.10.0")),
            $"spec.version: Unsupported value: \"3.10.0\": {Unsupported}",
            Create(Prod.Version("10.0.0"))
        ),
        Warns(
            "KC-121",
            Create(Prod.Version("4.10.0")),
            "spec.version: Kafka 4.10 is newer than this release of GitOpsKafka; the configuration is validated "
                + "against Kafka 4.3, and feature levels are read from the brokers",
            Create(Prod.Version("4.3.9"))
        ),
        Denies(
            "KC-018",
            Update(Prod.Version("4.1.0").Finalized("4.1-IV1"), Prod.Version("4.0.1")),
            "spec.version: Forbidden: cannot downgrade to 4.0.1: metadata version is 4.1-IV1",
            Update(Prod.Version("4.1.2").Finalized("4.1-IV1"), Prod.Version("4.1.0"))
        ),
        Denies(
            "KC-025",
            Create(Cluster($"apache/kafka:3.7.0{Digest}")),
            Mismatch($"apache/kafka:3.7.0{Digest}", "3.7.0"),
            Create(Cluster($"apache/kafka:4.2.1{Digest}"))
        ),
        Warns(
            "KC-025",
            Create(Cluster($"team/kafka:3.7.0{Digest}")),
            Mismatch($"team/kafka:3.7.0{Digest}", "3.7.0"),
            Create(Cluster($"team/kafka:12.0.1{Digest}"))
        ),
        Denies(
            "KC-025",
            Create(Cluster("mirror:5000/apache/kafka:5.0.0")),
            Mismatch("mirror:5000/apache/kafka:5.0.0", "5.0.0"),
            Create(Cluster($"apache/kafka:latest{Digest}"))
        ),
        Denies(
            "KC-025",
            Create(Cluster("team/kafka:0.45.0-kafka-3.9.0")),
            Mismatch("team/kafka:0.45.0-kafka-3.9.0", "3.9.0"),
            Create(Cluster("team/kafka:3.0.0-kafka-4.2.1"))
        ),
        Denies(
            "KC-122",
            Create(Cluster("apache/kafka-native:4.2.1")),
            Invalid("apache/kafka-native:4.2.1", NativeBuild),
            Create(Cluster("team/cloud-kafka-native:4.2.1"))
        ),
        Warns(
            "KC-122",
            Create(Cluster("docker.io/bitnami/kafka:4.2.1")),
            Invalid("docker.io/bitnami/kafka:4.2.1", OtherLayout),
            Create(Cluster("docker.io/apache/kafka:4.2.1"))
        ),
        Denies(
            "CN-20",
            Create(Connect("2.8.0")),
            $"spec.version: Unsupported value: \"2.8.0\": {Unsupported}",
            Create(Connect("2.8.0", "team/connect:build-7"))
        ),
        Warns(
            "CN-20",
            Create(Connect("3.8.1")),
            $"spec.version: Unsupported value: \"3.8.1\": {Unsupported}",
            Create(Connect("4.0.1"))
        ),
        Warns(
            "CN-20",
            Create(Connect("5.0.0")),
            "spec.version: Kafka 5.0 is newer than this release of GitOpsKafka; "
                + "the workers are configured as for Kafka 4.3",
            Create(Connect("4.3.2"))
        ),
        Denies(
            "CN-21",
            Create(Connect(null, "team/connect:latest")),
            Invalid("team/connect:latest", FixedTagRequired),
            Create(Connect(null, "team/connect:build-7"))
        ),
        Denies(
            "CN-21",
            Create(Connect("4.2.1", "team/connect")),
            Invalid("team/connect", FixedTagRequired),
            Create(Connect("4.2.1", $"team/connect{Digest}"))
        ),
        Denies(
            "CN-21",
            Create(Connect("4.2.1", "apache/kafka:3.9.2")),
            Mismatch("apache/kafka:3.9.2", "3.9.2"),
            Create(Connect("4.2.1", "team/connect:3.9.2"))
        ),
        Warns(
            "CN-21",
            Create(Connect(null, "apache/kafka:3.9.2"), Prod),
            Invalid(
                "apache/kafka:3.9.2",
                "is Kafka 3.9.2, but spec.version defaults to the cluster's 4.2.1; set spec.version"
            ),
            Create(Connect("3.9.2", "apache/kafka:3.9.2"), Prod)
        ),
        Denies(
            "CN-22",
            Create(Connect(null, $"apache/kafka-native{Digest}")),
            Invalid($"apache/kafka-native{Digest}", NativeBuild),
            Create(Connect(null, $"apache/kafka{Digest}"))
        ),
    ];

    private static KafkaCluster Cluster(string image) => Prod with { Spec = Prod.Spec with { Image = image } };

    private static KafkaConnect Connect(string? version, string? image = null) =>
        Etl with
        {
            Spec = Etl.Spec with { Version = version, Image = image },
        };

    private static string Invalid(string image, string detail) => $"spec.image: Invalid value: \"{image}\": {detail}";

    private static string Mismatch(string image, string tagVersion) =>
        Invalid(
            image,
            $"is Kafka {tagVersion}, but spec.version is 4.2.1; change one of them. "
                + "If the tag is not a Kafka version, replace it with the image's digest"
        );
}
