using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.TestCluster;
using LibGit2Sharp;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>The base has a guarded cluster and a topic. Any access to a server fails the command.</summary>
public sealed class PlanBaseTests : IDisposable
{
    private const string ClusterFile = "kafka/cluster.yaml";
    private const string TopicFile = "kafka/topics/orders.yaml";
    private const string Approved =
        "streaming, annotations: {gitopskafka.io/approve: retention.ms=3600000 until 2099-01-01}}";
    private const string Gate = "kafka --base HEAD --fail-on data-loss";
    private const string Waiver = "exceptions: [{rule: PO-02, owner: shop, reason: legacy, until: '2036-01-01'}]";

    private const string Cluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: main, namespace: streaming}
        spec:
          version: 4.2.1
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          controllers: {replicas: 3, storage: {ephemeral: true} }
          brokers: {replicas: 3, template: {priorityClassName: kafka}, storage: {ephemeral: true} }
        """;

    private const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders, namespace: streaming}
        spec:
          clusterRef: {name: main}
          partitions: 6
          replicationFactor: 3
          config: {retention.ms: 2592000000}
        """;

    private readonly CliHarness _harness = new();

    public PlanBaseTests() => _harness.Write(ClusterFile, Cluster).Write(TopicFile, Topic).Commit("Add the platform");

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("main", false)]
    [InlineData("added", true)]
    public async Task Reset_needs_an_approval_if_it_comes_with_its_cluster(string cluster, bool needsApproval)
    {
        _harness.Write("kafka/added.yaml", Cluster.Replace("name: main", "name: added", StringComparison.Ordinal));
        _harness.Write(
            "kafka/group.yaml",
            $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaGroup
            metadata: {name: billing, namespace: streaming}
            spec:
              clusterRef: {name: {{cluster}} }
              offsetReset: {id: replay, until: '2026-03-10', topics: [{name: orders, to: earliest}]}
            """
        );

        var result = await _harness.RunAsync("plan", "kafka", "--base", "HEAD");

        Assert.Contains("reset the offsets", result.Output, StringComparison.Ordinal);
        Assert.Equal(needsApproval, result.Error.Contains("replay needs an approval", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Unchanged_manifests_make_no_claim_about_the_live_state()
    {
        var plan = await PlanAsync(0);

        Assert.Equal("no changes: the manifests match the base", (string?)plan["summary"]);
        Assert.Contains("only a live plan knows drift", TextOf(plan, "notes"), StringComparison.Ordinal);
        Assert.Empty(TextOf(plan, "unchecked"));
    }

    [Fact]
    public async Task Examples_of_all_kinds_are_created_without_a_server_and_then_have_no_changes()
    {
        foreach (var file in Directory.GetFiles(Path.Join(Checkout.Root, "docs", "examples")))
            _harness.Write($"examples/{Path.GetFileName(file)}", await File.ReadAllTextAsync(file));
        // The example proxy forwards the passwords of its clients.
        var listener = "{name: scram, port: 9094, tls: true, authentication: {type: scram-sha-512}}";
        Edit("examples/KafkaCluster.yaml", "  listeners:\n", $"  listeners:\n    - {listener}\n");

        var created = await PlanAsync(1, "examples --base HEAD");
        _harness.Commit("Add the examples");

        Assert.Contains("has no directory examples", TextOf(created, "unchecked"), StringComparison.Ordinal);
        await PlanAsync(0, "examples --base HEAD");
    }

    [Fact]
    public async Task Node_that_restarts_repeatedly_counts_once()
    {
        Edit(ClusterFile, "kafka}, storage: {ephemeral: true}", "kafka}, storage: {volumes: [{id: 0, size: 1Ti}]}");
        _harness.Commit("Add a volume");
        Edit(ClusterFile, "id: 0", "id: 1");
        Edit(ClusterFile, "4.2.1", "4.3.1");

        var plan = await PlanAsync(1);

        Assert.Equal("1 to update; 6 nodes to restart, with up to 12 restarts in total", (string?)plan["summary"]);
    }

    [Theory]
    [InlineData(TopicFile, "partitions: 6", "partitions: 3", "denied", "PartitionsCannotDecrease")]
    [InlineData(TopicFile, "2592000000", "3600000", "blocked", "ApprovalRequired")]
    [InlineData(TopicFile, "retention.ms: 2592000000", "", "data-loss", "spec.config[retention.ms]")]
    [InlineData(ClusterFile, "4.2.1", "4.3.1", "restart", "main-brokers-2")]
    [InlineData(ClusterFile, ", template: {priorityClassName: kafka}", "", "restart", "main-brokers-2")]
    [InlineData(ClusterFile, "4.2.1", "3.9.2", "denied", "whether the last upgrade is finalized")]
    public async Task Edit_meets_its_condition(string file, string from, string to, string condition, string expected)
    {
        Edit(file, from, to);

        var plan = await PlanAsync(3, $"kafka --base HEAD --fail-on {condition}");

        Assert.Contains(expected, plan.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deletion_is_guarded_and_has_no_claim_about_backups()
    {
        File.Delete(Path.Join(_harness.Folder, TopicFile));

        var change = Assert.Single((await PlanAsync(1))["changes"]!.AsArray())!;

        Assert.Equal("ApprovalRequired", (string?)change["blocked"]!["code"]);
        Assert.Null(change["backups"]);
    }

    [Fact]
    public async Task Change_without_its_cluster_is_unchecked()
    {
        Edit(TopicFile, "2592000000", "3600000");

        var plan = await PlanAsync(3, "kafka/topics --base HEAD --fail-on unchecked");

        Assert.Contains("policies of KafkaCluster/streaming/main", TextOf(plan, "unchecked"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kafka/topics/refunds.yaml", 3)]
    [InlineData("elsewhere/refunds.yaml", 0)]
    public async Task Branch_does_not_revert_newer_commits_of_the_base(string added, int code)
    {
        _harness.Write(added, Topic.Replace("orders", "refunds", StringComparison.Ordinal)).Commit("Add refunds");

        var plan = await PlanAsync(code, "kafka --base HEAD --revision HEAD~1 --fail-on unchecked");

        Assert.Empty(plan["changes"]!.AsArray());
    }

    [Theory]
    [InlineData("partitions: [")]
    [InlineData("partitions: 6\n  topicName: __consumer_offsets")]
    public async Task Repair_of_a_rejected_base_shows_the_risks_that_it_releases(string mistake)
    {
        Edit(TopicFile, "2592000000", "3600000");
        Edit(TopicFile, "partitions: 6", mistake);
        _harness.Commit("Lower the retention");
        _harness.Write("README.md", "Kafka").Commit("Add a README");
        Edit(TopicFile, mistake, "partitions: 6");

        var plan = await PlanAsync(3, "kafka --base HEAD --fail-on data-loss");

        Assert.Contains("the last valid commit", TextOf(plan, "unchecked"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TopicFile, "streaming}", Approved)]
    public async Task Only_the_release_of_a_blocked_change_has_its_risk(string file, string from, string to)
    {
        Edit(TopicFile, "2592000000", "3600000");
        _harness.Commit("Lower the retention");
        _harness.Write("README.md", "Kafka").Commit("Add a README");
        _harness.Write("kafka/refunds.yaml", Topic.Replace("orders", "refunds", StringComparison.Ordinal));
        await PlanAsync(1, "kafka --base HEAD --fail-on blocked,data-loss");
        Edit(file, from, to);

        var plan = await PlanAsync(3, "kafka --base HEAD --fail-on data-loss");

        Assert.Contains("is still live", TextOf(plan, "unchecked"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TopicFile, "streaming}", Approved)]
    [InlineData(TopicFile, "partitions: 6", $"partitions: 6\n  {Waiver}")]
    public async Task Release_of_an_older_block_fails_the_gate(string file, string from, string to)
    {
        Edit(TopicFile, "2592000000", "3600000");
        await CommitBeforeOtherChangesAsync();
        Edit(file, from, to);

        Assert.Matches("older commit.*with a live plan", TextOf(await PlanAsync(3, Gate), "unchecked"));
    }

    [Fact]
    public async Task Fix_of_an_older_denial_fails_the_gate_for_the_loss_that_it_releases()
    {
        AllowDataLoss();
        Edit(TopicFile, "2592000000", "3600000");
        Edit(TopicFile, "partitions: 6", "partitions: 2");
        await CommitBeforeOtherChangesAsync();
        Edit(TopicFile, "partitions: 2", "partitions: 6");

        Assert.Matches("older commit.*retention.ms", TextOf(await PlanAsync(3, Gate), "unchecked"));
    }

    [Fact]
    public async Task Plan_prints_the_line_that_approves_its_loss()
    {
        Edit(TopicFile, "2592000000", "3600000");
        var block = (string)Assert.Single((await PlanAsync(1))["changes"]!.AsArray())!["blocked"]!["explanation"]!;
        var line = block.Split("metadata.annotations: ")[1].Split(';')[0];

        Edit(TopicFile, "streaming}", $"streaming, annotations: {{{line}}}}}");

        await PlanAsync(1, "kafka --base HEAD --fail-on blocked");
    }

    [Fact]
    public async Task Ordinary_edit_reports_an_incomplete_replay_and_passes_the_gate()
    {
        Edit(TopicFile, "2592000000", "5184000000");
        Assert.DoesNotContain("older blocked", TextOf(await PlanAsync(1, Gate), "notes"), StringComparison.Ordinal);
        using (var repository = new Repository(_harness.Folder))
            _harness.Write(".git/shallow", $"{repository.Head.Tip.Sha}\n");

        Assert.Matches("older blocked.*shallow", TextOf(await PlanAsync(1, Gate), "notes"));
    }

    [Fact]
    public async Task Removal_of_a_skipped_manifest_fails_the_gate()
    {
        AllowDataLoss();
        var file = Path.Join(_harness.Folder, TopicFile);
        File.Move(file, $"{file}.disabled");
        await CommitBeforeOtherChangesAsync();
        File.Delete($"{file}.disabled");

        Assert.Matches("orders: this edit may release", TextOf(await PlanAsync(3, Gate), "unchecked"));
    }

    [Theory]
    [InlineData("max: 48", "max: 24", 1)]
    [InlineData("max: 48", "min: 2, max: 48", 1)]
    [InlineData("name: guard", "name: safety, message: Ask us, allowExceptions: false", 1)]
    [InlineData("24h", "48h", 1)]
    [InlineData("max: 48", "max: 96", 3)]
    [InlineData("name: guard", "name: guard, action: Warn", 3)]
    [InlineData("24h", "1h", 3)]
    public async Task Only_a_weaker_guard_fails_the_gate(string from, string to, int code)
    {
        Edit(
            ClusterFile,
            "internalTls: false",
            "internalTls: false\n  policies: [{name: guard, topics: {partitions: {max: 48}}}]\n  deletionDelay: 24h"
        );
        Edit(TopicFile, "2592000000", "3600000");
        await CommitBeforeOtherChangesAsync();
        Edit(ClusterFile, from, to);

        await PlanAsync(code, Gate);
    }

    [Fact]
    public async Task Exception_passes_the_gate_only_if_the_history_rules_out_a_loss()
    {
        Edit(TopicFile, "2592000000", "5184000000");
        await CommitBeforeOtherChangesAsync();
        Edit(TopicFile, "partitions: 6", $"partitions: 6\n  {Waiver}");
        await PlanAsync(1, Gate);
        using (var repository = new Repository(_harness.Folder))
            _harness.Write(".git/shallow", $"{repository.Head.Tip.Sha}\n");

        Assert.Contains("fetch-depth: 0", TextOf(await PlanAsync(3, Gate), "unchecked"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Revert_of_a_denied_change_changes_nothing()
    {
        Edit(TopicFile, "partitions: 6", "partitions: 2");
        _harness.Commit("Remove partitions");
        _harness.Write(TopicFile, Topic);

        Assert.Contains("denied by KT-08", TextOf(await PlanAsync(0), "unchecked"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Revert_of_a_delayed_deletion_creates_nothing()
    {
        AllowDataLoss();
        Edit(ClusterFile, "internalTls: false", "internalTls: false\n  deletionDelay: 24h");
        _harness.Commit("Delay deletions");
        File.Delete(Path.Join(_harness.Folder, TopicFile));
        _harness.Commit("Delete the topic");
        _harness.Write(TopicFile, Topic);

        Assert.Contains("whose delay", TextOf(await PlanAsync(0), "unchecked"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Violation_is_an_error_unless_the_base_has_inherited_it()
    {
        Edit(TopicFile, "replicationFactor: 3", "replicationFactor: 5");
        var added = await RunAsync("kafka --base HEAD");
        _harness.Commit("Add replicas");
        _harness.Write("README.md", "Kafka").Commit("Add a README");

        Assert.Contains("cannot plan a revision that has errors", added.Error, StringComparison.Ordinal);
        Assert.Contains("rule violation", TextOf(await PlanAsync(0), "unchecked"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kafka --base release", "--base release: no such commit")]
    [InlineData("kafka --base production", "did you mean origin/production?")]
    [InlineData("kafka --base origin/production", "no common ancestor with HEAD")]
    [InlineData("kafka --base HEAD --with-kafka", "--base contacts no server")]
    [InlineData("kafka --base HEAD --context production", "--base contacts no server")]
    [InlineData("kafka/cluster.yaml --base HEAD", "pass the directory")]
    [InlineData("- --base HEAD", "pass the directory")]
    public async Task Unusable_base_is_an_error(string arguments, string expected)
    {
        using var repository = new Repository(_harness.Folder);
        var tip = repository.Head.Tip;
        var unrelated = repository.ObjectDatabase.CreateCommit(tip.Author, tip.Author, "Start", tip.Tree, [], false);
        repository.Refs.Add("refs/remotes/origin/production", unrelated.Id);

        var result = await RunAsync(arguments);

        Assert.Equal((2, ""), (result.Code, result.Output));
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("origin/main")]
    [InlineData("HEAD~1")]
    [InlineData("HEAD")]
    public async Task Shallow_clone_without_a_usable_base_names_the_remedy(string revision)
    {
        _harness.Write(TopicFile, Topic + "\n  [").Commit("Break the topic");
        using (var repository = new Repository(_harness.Folder))
            _harness.Write(".git/shallow", $"{repository.Head.Tip.Sha}\n").Write(TopicFile, Topic);

        var result = await RunAsync($"kafka --base {revision}");

        Assert.Equal(2, result.Code);
        Assert.Contains("fetch-depth: 0", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Directory_outside_the_repository_does_not_count_as_new()
    {
        using var other = new CliHarness();
        other.Write("refunds.yaml", Topic.Replace("orders", "refunds", StringComparison.Ordinal));

        var result = await RunAsync($"kafka {other.Folder} --base HEAD");

        Assert.Equal(2, result.Code);
        Assert.Contains("is outside the repository", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("text")]
    [InlineData("markdown")]
    public async Task Long_list_shows_only_the_edited_entry(string format)
    {
        await _harness.RunAsync(["init", "starter"]);
        _harness.Commit("Add the starter files");
        Edit("starter/users/checkout.yaml", "[Read]", "[Read, Delete]");

        var result = await RunAsync($"starter --base HEAD -o {format}");

        Assert.Matches("""spec.acls\[1\]: .*"checkout".*\["Read","Delete"\]""", result.Output);
        Assert.DoesNotMatch("orders|patternType|…", result.Output);
    }

    [Fact]
    public async Task Connect_workers_that_follow_an_upgrade_show_no_internals()
    {
        const string Connect = """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnect
            metadata: {name: shop, namespace: streaming}
            spec: {clusterRef: {name: main}, replicas: 2}
            """;
        _harness.Write("kafka/connect.yaml", Connect).Commit("Add Kafka Connect");
        Edit(ClusterFile, "4.2.1", "4.3.1");

        var result = await RunAsync("kafka --base HEAD");

        Assert.Matches("restart 2 nodes because of a change of a referenced resource: shop-connect", result.Output);
        Assert.DoesNotMatch(@"StatefulSet|containers\[", result.Output);
    }

    [Fact]
    public async Task Connect_workers_follow_the_port_in_the_Secret_of_their_user()
    {
        const string Connect = """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: pipes, namespace: streaming}
            spec: {clusterRef: {name: main}, authentication: {type: scram-sha-512}}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnect
            metadata: {name: shop, namespace: streaming}
            spec: {clusterRef: {name: main}, userRef: {name: pipes}, restApi: {protection: networkPolicy}, replicas: 2}
            """;
        var listener = "{name: scram, port: 9094, tls: true, authentication: {type: scram-sha-512}}";
        Edit(ClusterFile, OpenCluster.Listener, listener);
        Edit(ClusterFile, "internalTls: false", $"internalTls: false\n  {Waiver}");
        Edit(ClusterFile, "PO-02", "KC-037");
        _harness.Write("kafka/connect.yaml", Connect).Commit("Add Kafka Connect");
        _harness.Write("kafka/refunds.yaml", Topic.Replace("orders", "refunds", StringComparison.Ordinal));
        _harness.Commit("Add refunds");
        Edit(ClusterFile, "9094", "9095");

        var result = await RunAsync("kafka --base HEAD");

        Assert.Matches("restart 2 nodes because of a change of a referenced resource: shop-connect", result.Output);
    }

    private static string TextOf(JsonNode plan, string list) =>
        string.Join('\n', plan[list]!.AsArray().Select(item => (string?)item));

    private void Edit(string file, string from, string to) =>
        _harness.Write(file, _harness.Read(file).Replace(from, to, StringComparison.Ordinal));

    private void AllowDataLoss()
    {
        const string Approval = "annotations: {gitopskafka.io/approve: allowDataLoss=true until 2099-01-01}";
        Edit(ClusterFile, "streaming}", $"streaming, {Approval}}}");
        Edit(ClusterFile, "internalTls: false", "internalTls: false\n  allowDataLoss: true");
        _harness.Commit("Allow data loss");
    }

    /// <summary>Commits the edits and then another topic, and checks that a third topic passes the gate.</summary>
    private async Task CommitBeforeOtherChangesAsync()
    {
        _harness.Commit("Edit the platform");
        _harness.Write("kafka/refunds.yaml", Topic.Replace("orders", "refunds", StringComparison.Ordinal));
        _harness.Commit("Add refunds");
        _harness.Write("kafka/returns.yaml", Topic.Replace("orders", "returns", StringComparison.Ordinal));
        await PlanAsync(1, Gate);
    }

    private async Task<JsonNode> PlanAsync(int code, string arguments = "kafka --base HEAD")
    {
        var result = await RunAsync($"{arguments} -o json");
        Assert.True(result.Code == code, $"{result}");
        return JsonNode.Parse(result.Output)!;
    }

    private async Task<CliResult> RunAsync(string arguments)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var services = _harness.CreateServices(new CliConsole(output, error)) with
        {
            Kubernetes = _ => throw Unexpected.Call(),
            Kafka = (_, _) => throw Unexpected.Call(),
        };
        var code = await CommandRunner.InvokeAsync(["plan", .. arguments.Split(' ')], services, CancellationToken.None);
        return new CliResult(code, output.ToString(), error.ToString());
    }
}
