using CsCheck;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class IncrementalRevisionReaderTests
{
    private const string Exception = """exceptions: [{rule: KT-13, until: "1970-01-10", owner: ada, reason: test}]""";

    /// <summary>Manifests that collide with each other, reference each other and replace each other.</summary>
    private static readonly string[] Manifests =
    [
        Cluster(brokers: 3),
        Cluster(brokers: 1),
        Cluster(brokers: 3, "profile: production"),
        Topic("a.b", "replicationFactor: 3"),
        Topic("a.b", "topicName: renamed"),
        Topic("a-b", "topicName: a_b"),
        Topic("c", "topicName: a.b"),
        Topic("d", "replicationFactor: 1"),
        Topic("e", $"replicationFactor: 1, {Exception}"),
        Topic("f", "partitions: 0"),
        Topic("d", "partitions: many"),
        Topic("h", "topicName: a.b") + "\n---\n" + Topic("i", "replicationFactor: 1"),
        Topic("g", "partitions: many"),
        Manifest("KafkaUser", "u", "clusterRef: {name: orders}, authentication: {type: scram-sha-512}"),
        Manifest("KafkaUser", "v", "clusterRef: {name: orders}, userName: u"),
        World.Registry().Manifest.Json.GetRawText(),
        World.Subject().Manifest.Json.GetRawText(),
        World.Proxy().Manifest.Json.GetRawText(),
        World.Connect().Manifest.Json.GetRawText(),
        World.Connector().Manifest.Json.GetRawText(),
    ];

    [Theory]
    [InlineData(1)]
    [InlineData(1_000)]
    public void Incremental_validation_equals_full_validation_after_every_commit_of_any_history(int maxErrors) =>
        Gen.Select(Gen.Int[0, 7], Gen.Int[-4, Manifests.Length - 1], Gen.Bool)
            .Array[50]
            .Sample(
                commits =>
                {
                    var reader = new IncrementalRevisionReader(maxErrors);
                    var files = new SortedDictionary<int, ManifestFile>();
                    var commit = World.Commit;

                    var withLiveTopic = new World().Has(World.Cluster(brokers: 1)).Has(World.Topic("a.b")).Observed;
                    foreach (var (file, manifest, isTopicLive) in commits)
                    {
                        if (manifest < 0)
                            files.Remove(file);
                        else
                            files[file] = Parse($"{file}.yaml", Manifests[manifest]);
                        commit = commit with { Time = commit.Time.AddHours(12) };
                        var live = isTopicLive ? withLiveTopic : new World().Observed;

                        var full = RevisionReader.Read(commit, files.Values, LiveRatchet.For(commit, live), maxErrors);
                        var incremental = reader.Read(commit, [.. files.Values], live);

                        Assert.Equal(Describe(full), Describe(incremental));
                        Assert.Equal<object>(
                            full.Resources.Values,
                            incremental.Resources.Values,
                            ReferenceEqualityComparer.Instance
                        );
                    }
                },
                iter: 40,
                threads: 1
            );

    [Fact]
    public void Only_changed_resources_and_those_whose_rules_query_them_are_validated_again()
    {
        var reader = new IncrementalRevisionReader();
        var files = Enumerable.Range(0, 50).Select(number => Parse($"{number:00}.yaml", Topic($"t{number}"))).ToList();
        files.Add(Parse("cluster.yaml", Cluster(brokers: 3)));
        Assert.Equal(51, CountValidated());
        Assert.Equal(0, CountValidated());

        files[0] = Parse("00.yaml", Topic("t0", "partitions: 12"));
        Assert.Equal(1, CountValidated());

        // The rules of every topic query the cluster.
        files[50] = Parse("cluster.yaml", Cluster(brokers: 4));
        Assert.Equal(51, CountValidated());

        int CountValidated()
        {
            var revision = reader.Read(World.Commit, files, new World().Observed);
            Assert.Empty(revision.Errors);
            return reader.ValidatedCount;
        }
    }

    [Fact]
    public void Previous_revision_contributes_no_removed_or_edited_resource()
    {
        var cluster = Parse("cluster.yaml", Cluster(brokers: 3));
        var reader = new IncrementalRevisionReader();
        var previous = reader.Read(
            World.Commit,
            [Parse("a.yaml", Topic("audit")), cluster, Parse("o.yaml", Topic("orders"))]
        );
        ManifestFile[] files =
        [
            cluster,
            Parse("o.yaml", Topic("orders", "partitions: 6")),
            Parse("p.yaml", Topic("pay")),
        ];

        var revision = reader.Read(World.Commit, files);

        Assert.Equal(3, previous.Resources.Count);
        Assert.Equal(files.SelectMany(file => file.Resources), revision.Resources.Values);
        Assert.Equal(
            ["audit", "orders", "pay"],
            SnapshotChanges.Between(previous.Resources, revision.Resources).Select(change => change.Key.Name).Order()
        );
    }

    [Fact]
    public void Warnings_beyond_the_limit_are_counted_exactly()
    {
        var topics = Enumerable.Range(0, 9).Select(n => Parse($"{n}.yaml", Topic($"t{n}", "replicationFactor: 1")));
        ManifestFile[] files = [Parse("cluster.yaml", Cluster(brokers: 3)), .. topics];
        var all = RevisionReader.Read(World.Commit, files).Warnings;

        var listed = RevisionReader.Read(World.Commit, files, maxErrors: 3).Warnings;

        Assert.True(all.Length >= 9);
        Assert.Equal(all.Take(3), listed.SkipLast(1));
        Assert.Equal((all[3].File, $"+{all.Length - 3} more errors"), (listed[^1].File, listed[^1].Message));
    }

    private static string[] Describe(Revision revision) =>
        [
            .. revision.Errors.Select(error => $"error {error}"),
            .. revision.Warnings.Select(warning => $"warning {warning}"),
            .. revision.Resources.Keys.Select(key => key.ToString()),
        ];

    private static ManifestFile Parse(string file, string text) =>
        ManifestParser.Parse(file, Encoding.UTF8.GetBytes(text), ManifestLimits.Default);

    private static string Cluster(int brokers, string spec = "config: {}") =>
        Manifest(
            "KafkaCluster",
            "orders",
            $"version: 4.2.1, controllers: {{replicas: 3, storage: {{ephemeral: true}}}}, {OpenCluster.Fields}, "
                + $"brokers: {{replicas: {brokers}, storage: {{ephemeral: true}}}}, {spec}"
        );

    private static string Topic(string name, string spec = "partitions: 3") =>
        Manifest("KafkaTopic", name, $"clusterRef: {{name: orders}}, {spec}");

    private static string Manifest(string kind, string name, string spec) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{kind}}
            metadata: {name: {{name}}, namespace: streaming}
            spec: { {{spec}} }
            """;
}
