using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class RevisionReaderTests
{
    private static readonly Commit Head = new(
        ResourceKey.Parse("GitSource/streaming/platform"),
        "https://git.example.com/platform.git",
        "main",
        new string('a', 40),
        "Ada <ada@example.com>",
        "Ada <ada@example.com>",
        "Add topics",
        new DateTimeOffset(2026, 1, 31, 12, 0, 0, TimeSpan.Zero),
        7
    );

    [Fact]
    public void Valid_files_yield_all_resources_sorted_by_key()
    {
        var revision = Read([Topics("b.yaml", "returns"), Topics("a.yaml", "orders")]);

        Assert.True(revision.IsValid);
        Assert.Equal(
            ["KafkaTopic/streaming/orders", "KafkaTopic/streaming/returns"],
            revision.Resources.Keys.Select(key => key.ToString())
        );
    }

    [Fact]
    public void Duplicate_resource_is_rejected_with_both_locations()
    {
        var revision = Read([Topics("b.yaml", "returns", "orders"), Topics("a.yaml", "orders")]);

        Assert.Equal(
            ["b.yaml:12:12: metadata.name: KafkaTopic/streaming/orders is already defined at a.yaml:2 [SCHEMA-11]"],
            revision.Errors.Select(error => error.ToString())
        );
        Assert.Empty(revision.Resources);
    }

    [Fact]
    public void Violations_become_errors_and_warnings_at_the_position_of_the_field()
    {
        var revision = Read([Topics("a.yaml", "orders")], (topic, _) =>
            new ValidationResult([
                new Violation(
                    "KT-07",
                    Severity.Deny,
                    FieldPath.Spec.Field("partitions"),
                    FieldErrorType.Invalid,
                    "12",
                    "must be at most 6"
                ),
                new Violation(
                    "KT-20",
                    Severity.Warn,
                    FieldPath.Spec.Field("config"),
                    FieldErrorType.Required,
                    null,
                    "say how long records are kept"
                ),
            ])
        );

        Assert.Equal(
            ["a.yaml:7:3: spec.partitions: Invalid value: 12: must be at most 6 [KT-07]"],
            revision.Errors.Select(error => error.ToString())
        );
        Assert.Equal(
            ["a.yaml:5:1: spec.config: Required value: say how long records are kept [KT-20]"],
            revision.Warnings.Select(error => error.ToString())
        );
        Assert.Empty(revision.Resources);
    }

    [Fact]
    public void Rules_see_the_related_resources_of_the_same_revision()
    {
        var seen = new List<string>();
        Read([Topics("a.yaml", "orders", "returns"), Cluster("c.yaml")], (resource, related) =>
        {
            if (resource is KafkaTopic topic)
                seen.Add(
                    $"{topic.Metadata.Name} in {related.FindCluster(topic.ClusterKey)?.Spec.Version} of "
                        + $"{related.TopicsOf(topic.ClusterKey).Count()}"
                );
            return ValidationResult.Valid;
        });

        Assert.Equal(["orders in 4.2.1 of 2", "returns in 4.2.1 of 2"], seen);
    }

    [Fact]
    public void Rule_violation_replaces_the_schema_error_for_the_same_field()
    {
        var file = File("a.yaml", Manifest("orders").Replace("partitions: 12", "partitions: 0\n  partition: 1"));

        var revision = Read([file], (_, _) =>
            new ValidationResult([
                new Violation(
                    "KT-07",
                    Severity.Deny,
                    FieldPath.Spec.Field("partitions"),
                    FieldErrorType.Invalid,
                    "0",
                    "must be at least 1"
                ),
            ])
        );

        Assert.Equal(
            ["a.yaml:7:3 KT-07", "a.yaml:8:3 SCHEMA-01"],
            revision.Errors.Select(error => $"{error.File}:{error.Line}:{error.Column} {error.RuleId}")
        );
    }

    [Fact]
    public void Missing_field_is_reported_only_by_the_schema()
    {
        var file = File("a.yaml", Manifest("orders").Replace("  clusterRef: {name: orders}\n", ""));

        var revision = Read([file], (_, _) =>
            new ValidationResult([
                new Violation(
                    "GEN-01",
                    Severity.Deny,
                    FieldPath.Spec.Field("clusterRef"),
                    FieldErrorType.Invalid,
                    "\"\"",
                    "no such cluster"
                ),
            ])
        );

        Assert.Equal(
            ["a.yaml:5:1: spec.clusterRef: Required value: set it to an object [SCHEMA-03]"],
            revision.Errors.Select(error => error.ToString())
        );
    }

    [Fact]
    public void Rules_run_even_if_another_file_cannot_be_parsed()
    {
        var unparsable = ManifestParser.Parse("z.yaml", "a: b: c"u8.ToArray(), ManifestLimits.Default);

        var revision = Read([unparsable, Topics("a.yaml", "orders")], (_, _) =>
            new ValidationResult([
                new Violation("KT-07", Severity.Deny, FieldPath.Spec, FieldErrorType.Forbidden, null, "not today"),
            ])
        );

        Assert.Equal(["KT-07", "YAML-01"], revision.Errors.Select(error => error.RuleId));
    }

    [Fact]
    public void Long_error_list_is_truncated_and_ends_with_the_number_of_omitted_errors()
    {
        var files = Enumerable
            .Range(0, 20)
            .Select(i =>
                ManifestParser.Parse(
                    $"{i:00}.yaml",
                    "apiVersion: gitopskafka.io/v1alpha1\na: 1\nb: 1\n"u8.ToArray(),
                    new ManifestLimits { MaxErrors = 2 }
                )
            );

        var revision = RevisionReader.Read(Head, files, (_, _) => ValidationResult.Valid, maxErrors: 5);

        Assert.Equal(6, revision.Errors.Length);
        Assert.Equal("02.yaml: +75 more errors [YAML-99]", revision.Errors[^1].ToString());
    }

    /// <summary>
    /// An expired exception is only a warning. Otherwise the next commit would be rejected as a whole, no matter what
    /// it changes.
    /// </summary>
    [Theory]
    [InlineData(3, "rule KC-016 is waived until 2027-03-31")]
    [InlineData(4, "the exception for rule KC-016 expired on 2027-03-31")]
    public void Commit_is_accepted_before_and_after_an_exception_expires(int month, string warning)
    {
        const string ClusterWithException = """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: orders, namespace: streaming}
            spec:
              version: 4.3.1
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              profile: production
              controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}
              brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 100Gi}]}}
              config: {min.insync.replicas: 1}
              exceptions: [{rule: KC-016, owner: team-streaming, reason: the topics say it themselves, until: 2027-03-31}]

            """;

        var revision = RevisionReader.Read(
            Head with
            {
                Time = new DateTimeOffset(2027, month, 30, 12, 0, 0, TimeSpan.Zero),
            },
            [File("orders.yaml", ClusterWithException)]
        );

        Assert.Empty(revision.Errors);
        Assert.Contains(revision.Warnings, actual => actual.ToString().Contains(warning, StringComparison.Ordinal));
    }

    private static Revision Read(
        IEnumerable<ManifestFile> files,
        Func<Resource, IRelatedResources, ValidationResult>? validate = null
    ) => RevisionReader.Read(Head, files, validate ?? ((_, _) => ValidationResult.Valid));

    private static ManifestFile Topics(string file, params string[] names) =>
        File(file, string.Concat(names.Select(Manifest)));

    private static ManifestFile File(string file, string text) =>
        ManifestParser.Parse(file, Encoding.UTF8.GetBytes(text), ManifestLimits.Default);

    private static string Manifest(string name) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: streaming}
            spec:
              clusterRef: {name: orders}
              partitions: 12
              replicationFactor: 3

            """;

    private static ManifestFile Cluster(string file) =>
        ManifestParser.Parse(
            file,
            "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaCluster\nmetadata: {name: orders, namespace: streaming}\nspec: {version: 4.2.1, brokers: {replicas: 3}}\n"u8.ToArray(),
            ManifestLimits.Default
        );
}
