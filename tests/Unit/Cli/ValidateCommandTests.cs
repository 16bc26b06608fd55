using LibGit2Sharp;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class ValidateCommandTests : IDisposable
{
    internal const string ValidTopic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders.v1, namespace: streaming}
        spec: {clusterRef: {name: orders}, partitions: 6, replicationFactor: 3}

        """;

    /// <summary>A topic that causes exactly one warning.</summary>
    internal const string TopicWithWarning = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: returns.v1, namespace: streaming}
        spec: {clusterRef: {name: orders}, partitions: 6, replicationFactor: 3, config: {unclean.leader.election.enable: true}}

        """;

    internal const string InvalidTopic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: payments.v1, namespace: streaming}
        spec:
          clusterRef: {name: orders}
          partitions: 0
          replicationFactor: 3
          confg: {retention.ms: 1000}

        """;

    private const string Cluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: streaming}
        spec: {version: 4.2.1, brokers: {replicas: 1, storage: {volumes: [{id: 0, size: 10Gi}]}}, internalTls: false, authorization: {type: none}, listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]}

        """;

    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Validate_accepts_a_valid_file()
    {
        var result = await _harness.Write("orders.yaml", ValidTopic).RunAsync("validate", "orders.yaml");

        Assert.Equal(new CliResult(0, "", "1 file, 1 resource, 0 errors, 0 warnings\n"), result);
    }

    [Fact]
    public async Task Validate_prints_every_problem_with_its_position_and_rule()
    {
        var result = await _harness
            .Write("topics/payments.yaml", InvalidTopic)
            .Write("topics/returns.yml", TopicWithWarning)
            .RunAsync("validate");

        Assert.Equal(1, result.Code);
        Assert.Equal(
            """
            topics/payments.yaml:6:3: error: spec.partitions: Invalid value: 0: must be at least 1 [KT-07]
            topics/payments.yaml:8:3: error: spec.confg: Forbidden: unknown field "confg"; did you mean "config"? [SCHEMA-01]
            topics/returns.yml:4:82: warning: spec.config[unclean.leader.election.enable]: unclean.leader.election.enable=true can lose acknowledged records [KT-23]

            """,
            result.Output
        );
        Assert.Equal("2 files, 1 resource, 2 errors, 1 warning\n", result.Error);
    }

    [Fact]
    public async Task Validate_skips_hidden_and_non_manifest_files_in_folders()
    {
        _harness
            .Write(".github/workflow.yaml", "on: push")
            .Write("README.md", "# Orders")
            .Write(".draft.yaml", InvalidTopic)
            .Write("orders.yaml", ValidTopic);

        var result = await _harness.RunAsync("validate", ".");

        Assert.Equal("1 file, 1 resource, 0 errors, 0 warnings\n", result.Error);
    }

    [Fact]
    public async Task Validate_reads_standard_input()
    {
        _harness.Input = InvalidTopic;

        var result = await _harness.RunAsync("validate", "-");

        Assert.Equal(1, result.Code);
        Assert.StartsWith("stdin:6:3: error: spec.partitions", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Standard_input_can_contain_a_whole_repository()
    {
        _harness.Input = string.Join(
            "---\n",
            Enumerable
                .Range(0, 1_100)
                .Select(id => ValidTopic.Replace("orders.v1", $"orders-{id}", StringComparison.Ordinal))
        );

        Assert.Equal(
            new CliResult(0, "", "1 file, 1100 resources, 0 errors, 0 warnings\n"),
            await _harness.RunAsync("validate", "-")
        );
    }

    [Fact]
    public async Task Validate_rejects_empty_standard_input() =>
        Assert.Equal(
            new CliResult(
                2,
                "",
                "error: stdin: the input is empty; did the previous command in the pipeline fail?\n"
                    + "0 files, 0 resources, 0 errors, 0 warnings\n"
            ),
            await _harness.RunAsync("validate", "-")
        );

    [Fact]
    public async Task Validate_reads_a_file_only_once_when_it_is_listed_twice() =>
        Assert.Equal(
            0,
            (await _harness.Write("orders.yaml", ValidTopic).RunAsync("validate", "orders.yaml", "./orders.yaml")).Code
        );

    [Theory]
    [InlineData("./topics")]
    [InlineData("topics/")]
    [InlineData("topics/../topics//payments.yaml")]
    public async Task File_paths_are_normalized_in_the_output(string path) =>
        Assert.StartsWith(
            "topics/payments.yaml:",
            (await _harness.Write("topics/payments.yaml", InvalidTopic).RunAsync("validate", path)).Output,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Validate_reports_a_resource_that_two_files_define()
    {
        var result = await _harness.Write("a.yaml", ValidTopic).Write("b.yaml", ValidTopic).RunAsync("validate");

        Assert.Contains(
            "b.yaml:3:12: error: metadata.name: KafkaTopic/streaming/orders.v1 is already defined at "
                + "a.yaml:1 [SCHEMA-11]",
            result.Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Validate_rejects_a_symbolic_link()
    {
        _harness.Write("orders.yaml", ValidTopic);
        File.CreateSymbolicLink(Path.Combine(_harness.Folder, "link.yaml"), "/etc/passwd");

        var result = await _harness.RunAsync("validate");

        Assert.Equal(1, result.Code);
        Assert.StartsWith("link.yaml: error: is a symbolic link", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Validate_ignores_a_submodule_with_a_warning()
    {
        _harness
            .Write("orders.yaml", ValidTopic)
            .Write("charts/.git", "gitdir: ../.git/modules/charts\n")
            .Write("charts/templates/pods.yaml", "{{ .Values.pods }}");

        var result = await _harness.RunAsync("validate");

        Assert.Equal((0, "1 file, 1 resource, 0 errors, 1 warning\n"), (result.Code, result.Error));
        Assert.StartsWith("charts: warning: is a submodule and was ignored", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Validate_fails_on_a_missing_path_and_still_checks_the_others()
    {
        var result = await _harness
            .Write("payments.yaml", InvalidTopic)
            .RunAsync("validate", "payments.yaml", "gone.yaml");

        Assert.Equal(2, result.Code);
        Assert.Contains("KT-07", result.Output, StringComparison.Ordinal);
        Assert.Contains("error: gone.yaml: no such file or directory\n", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Strict_treats_warnings_as_errors()
    {
        _harness.Write("returns.yaml", TopicWithWarning);

        Assert.Equal(0, (await _harness.RunAsync("validate")).Code);
        Assert.Equal(1, (await _harness.RunAsync("validate", "--strict")).Code);
    }

    /// <summary>
    /// A team's own repository may contain no clusters. The reconciler would otherwise warn about every topic on every
    /// commit.
    /// </summary>
    [Fact]
    public async Task Missing_cluster_is_reported_only_if_the_input_defines_clusters()
    {
        Assert.Equal("", (await _harness.Write("topics/orders.yaml", ValidTopic).RunAsync("validate")).Output);

        var result = await _harness
            .Write("clusters/returns.yaml", Cluster.Replace("name: orders", "name: returns", StringComparison.Ordinal))
            .RunAsync("validate");

        Assert.Contains(
            "topics/orders.yaml:4:21: warning: spec.clusterRef.name: Not found: \"orders\": "
                + "no KafkaCluster \"orders\" in namespace \"streaming\"",
            result.Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Namespace_option_applies_to_manifests_without_a_namespace()
    {
        _harness.Write("orders.yaml", ValidTopic.Replace(", namespace: streaming", "", StringComparison.Ordinal));

        Assert.Equal(1, (await _harness.RunAsync("validate", "orders.yaml")).Code);
        Assert.Equal(0, (await _harness.RunAsync("validate", "orders.yaml", "-n", "streaming")).Code);
    }

    [Fact]
    public async Task Revision_reads_a_commit_instead_of_the_working_tree()
    {
        _harness.Write("topics/payments.yaml", InvalidTopic).Commit("Add payments");
        _harness.Write("topics/payments.yaml", ValidTopic).Commit("Mend payments");

        Assert.Equal(
            "2 errors",
            (await _harness.RunAsync("validate", "topics", "--revision", "HEAD~1")).Error.Split(", ")[2]
        );
        Assert.Equal(0, (await _harness.RunAsync("validate", "--revision", "HEAD")).Code);
        Assert.Equal(
            new CliResult(2, "", "error: --revision release: no such commit\n"),
            await _harness.RunAsync("validate", "--revision", "release")
        );
        Assert.Contains(
            "has no folder \"users\"",
            (await _harness.RunAsync("validate", "users", "--revision", "HEAD")).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Revision_is_resolved_in_the_repository_that_contains_the_folder()
    {
        using var other = new CliHarness();
        other.Write("topics/payments.yaml", InvalidTopic).Commit("Add payments");

        Assert.Equal(
            1,
            (await _harness.RunAsync("validate", Path.Combine(other.Folder, "topics"), "--revision", "HEAD")).Code
        );
    }

    [Theory]
    [InlineData("2026-02-28", "expired on 2026-02-28")]
    [InlineData("2026-03-01", "is waived until 2026-03-01")]
    public async Task Exceptions_are_evaluated_as_if_the_files_were_committed_today(string until, string expected)
    {
        _harness.Write(
            "orders.yaml",
            Cluster.Replace(
                "spec: {",
                $"spec: {{exceptions: [{{rule: KC-016, owner: streaming, reason: a test cluster, until: {until}}}], ",
                StringComparison.Ordinal
            )
        );

        Assert.Contains(expected, (await _harness.RunAsync("validate")).Output, StringComparison.Ordinal);
    }

    /// <summary>
    /// Like the reconciler, the command uses the commit time, even if the author time is much earlier.
    /// </summary>
    [Fact]
    public async Task Revision_is_validated_as_of_its_commit_time()
    {
        _harness.Write(
            "orders.yaml",
            Cluster.Replace(
                "spec: {",
                "spec: {exceptions: [{rule: KC-016, owner: streaming, reason: a test cluster, until: 2026-02-28}], ",
                StringComparison.Ordinal
            )
        );
        _harness.Commit("Add a cluster");
        using (var repository = new Repository(_harness.Folder))
        {
            var author = new Signature("Ada", "ada@example.org", _harness.Time.GetUtcNow().AddDays(-30));
            repository.Commit(
                "Rebase",
                author,
                new Signature("Ada", "ada@example.org", _harness.Time.GetUtcNow()),
                new CommitOptions { AllowEmptyCommit = true }
            );
        }

        Assert.Contains(
            "expired on 2026-02-28",
            (await _harness.RunAsync("validate", "--revision", "HEAD")).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Among_validates_a_file_against_the_clusters_and_topics_of_other_files()
    {
        _harness
            .Write("clusters/orders.yaml", Cluster)
            .Write("topics/orders.yaml", ValidTopic)
            .Write("topics/payments.yaml", InvalidTopic);

        Assert.Equal(0, (await _harness.RunAsync("validate", "topics/orders.yaml")).Code);
        var result = await _harness.RunAsync("validate", "./topics/orders.yaml", "--among", ".");

        Assert.Equal((1, "1 file, 1 resource, 1 error, 0 warnings\n"), (result.Code, result.Error));
        Assert.Equal(
            "topics/orders.yaml:4:51: error: spec.replicationFactor: Invalid value: 3: "
                + "cluster \"orders\" has 1 broker [KT-11]\n",
            result.Output
        );
    }

    [Fact]
    public async Task Among_reports_the_errors_that_a_file_causes_in_other_files()
    {
        _harness
            .Write("clusters/orders.yaml", Cluster)
            .Write("topics/orders.yaml", ValidTopic)
            .Write("topics/payments.yaml", InvalidTopic)
            .Write("a.yaml", ValidTopic);

        Assert.Contains(
            "topics/orders.yaml:4:51: error: spec.replicationFactor",
            (await _harness.RunAsync("validate", "clusters/orders.yaml", "--among", ".")).Output,
            StringComparison.Ordinal
        );
        var duplicate = await _harness.RunAsync("validate", "a.yaml", "--among", ".");

        Assert.Contains(
            "topics/orders.yaml:3:12: error: metadata.name: KafkaTopic/streaming/orders.v1 is already "
                + "defined at a.yaml:1 [SCHEMA-11]",
            duplicate.Output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("payments", duplicate.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Among_reports_the_errors_of_a_file_even_if_other_files_have_many()
    {
        var others = string.Join(
            "---\n",
            Enumerable
                .Range(0, 450)
                .Select(id => InvalidTopic.Replace("payments", $"payments-{id}", StringComparison.Ordinal))
        );
        _harness
            .Write("a.yaml", others)
            .Write("b.yaml", others.Replace("payments", "refunds", StringComparison.Ordinal))
            .Write("z.yaml", InvalidTopic);

        Assert.Equal(
            "1 file, 0 resources, 2 errors, 0 warnings\n",
            (await _harness.RunAsync("validate", "z.yaml", "--among", ".")).Error
        );
        Assert.Equal("3 files, 0 resources, 1802 errors, 0 warnings\n", (await _harness.RunAsync("validate")).Error);
    }

    [Fact]
    public async Task Among_fails_on_a_missing_folder() =>
        Assert.Equal(
            2,
            (
                await _harness.Write("orders.yaml", ValidTopic).RunAsync("validate", "orders.yaml", "--among", "gone")
            ).Code
        );
}
