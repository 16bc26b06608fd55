using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class AliasLimitTests
{
    /// <summary>A document whose aliases add about 46,000 values, which is within the limit for one resource.</summary>
    internal const string DocumentWithAliases = """
        ---
        a: &a [x, x, x, x, x, x, x, x, x, x]
        b: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a, *a]
        c: &c [*b, *b, *b, *b, *b, *b, *b, *b, *b, *b]
        d: &d [*c, *c, *c, *c, *c, *c, *c, *c, *c, *c]
        e: [*d, *d, *d]

        """;

    [Fact]
    public void Aliases_of_all_documents_count_toward_the_limit_of_a_file()
    {
        var file = Read("a.yaml", string.Concat(Enumerable.Repeat(DocumentWithAliases, 200)));

        Assert.Equal("YAML-17", Assert.Single(RevisionReader.Read(World.Commit, [file]).Errors).RuleId);
        Assert.InRange(file.AliasNodes, 1_000_001, 1_020_000);
    }

    [Fact]
    public void Aliases_of_all_files_count_toward_the_limit_of_a_revision()
    {
        var files = Enumerable.Range(10, 30).Select(number => Read($"{number}.yaml", DocumentWithAliases)).ToList();

        Assert.True(RevisionReader.Read(World.Commit, files.Take(20)).IsValid);
        var error = Assert.Single(RevisionReader.Read(World.Commit, files).Errors);
        Assert.Equal(("31.yaml", "YAML-17"), (error.File, error.RuleId));
    }

    [Fact]
    public void List_of_20000_topics_that_merge_one_anchor_is_within_the_limits()
    {
        var list = new StringBuilder(
            """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopicList
            defaults: &defaults
              clusterRef: {name: main}
              replicationFactor: 3
              config: {retention.ms: 6.048e+08, cleanup.policy: delete, min.insync.replicas: 2}
            items:

            """
        );
        foreach (var number in Enumerable.Range(0, 20_000))
            list.Append(
                $"- metadata: {{name: t{number}, namespace: shop}}\n  spec: {{<<: *defaults, partitions: 6}}\n"
            );

        var file = Read("topics.yaml", list.ToString());

        Assert.Empty(file.Errors);
        Assert.Equal(20_000, file.Resources.Length);
    }

    private static ManifestFile Read(string file, string content) =>
        ManifestParser.Parse(file, Encoding.UTF8.GetBytes(content), ManifestLimits.Default);
}
