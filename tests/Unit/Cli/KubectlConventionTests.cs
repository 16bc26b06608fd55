using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>The source has a live cluster and a live topic. The repository changes the topic.</summary>
public sealed class KubectlConventionTests : IDisposable
{
    private const string Topic = "kafkatopic.gitopskafka.io/orders.v1\n";
    private const string Cluster = "kafkacluster.gitopskafka.io/orders\n";

    private readonly CliHarness _harness = new();

    public KubectlConventionTests()
    {
        var live = new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic(partitions: 6));
        _harness.Kubernetes.Add(live);
        _harness.Input = YamlText.Write(World.Topic(partitions: 12).Manifest.Json);
        _harness
            .Write("topics/orders.yaml", _harness.Input)
            .Write("apps/namespace.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: streaming}\n")
            .Commit("Add partitions");
    }

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("diff", "plan")]
    [InlineData("diff -f topics/orders.yaml", "plan topics/orders.yaml")]
    [InlineData("diff -R -f topics -f apps", "plan topics apps")]
    [InlineData("diff -f -", "plan -")]
    [InlineData("diff --prune=false", "plan --prune=false")]
    public async Task Diff_with_kubectl_flags_equals_plan_and_exits_with_1(string line, string equivalent)
    {
        var result = await RunAsync(line);

        Assert.Equal(1, result.Code);
        Assert.Equal(await RunAsync(equivalent), result);
    }

    [Fact]
    public async Task Validate_reads_only_the_files_of_f()
    {
        _harness.Write("broken.yaml", "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\n");

        Assert.Equal(0, (await RunAsync("validate -f topics/orders.yaml")).Code);
        Assert.Equal(1, (await RunAsync("validate -f topics/orders.yaml -f broken.yaml")).Code);
    }

    [Fact]
    public async Task K_reads_a_kustomization_and_rejects_other_directories()
    {
        const string Error =
            "error: -k topics: not a directory with a kustomization.yaml; use -f for other manifests\n";
        Assert.Equal(new CliResult(2, "", Error), await RunAsync("diff -k topics"));

        _harness.Write("topics/kustomization.yaml", "resources: [orders.yaml]\n");
        Assert.Equal(await RunAsync("validate topics"), await RunAsync("validate -k topics"));
    }

    [Fact]
    public async Task Plan_prints_the_changed_resources_by_name() =>
        Assert.Equal("KafkaTopic/streaming/orders.v1\n", (await RunAsync("plan -f - -o name")).Output);

    [Theory]
    [InlineData("get topics", Topic)]
    [InlineData("get topic orders.v1", Topic)]
    [InlineData("get gkt/orders.v1 cluster/orders", Topic + Cluster)]
    [InlineData("get kafkatopic.gitopskafka.io/orders.v1", Topic)]
    [InlineData("get all", Cluster + Topic)]
    [InlineData("get topics -l no-such-label", "")]
    [InlineData("-n other get topics", "")]
    [InlineData("-nother get topics", "")]
    [InlineData("--namespace=other get topics", "")]
    [InlineData("-n get get topics", "")]
    [InlineData("get topics -n other", "")]
    [InlineData("--context dev -n streaming get topics", Topic)]
    [InlineData("-n other get -n streaming topics", Topic)]
    [InlineData("-n other -A get topics", Topic)]
    public async Task Get_accepts_the_forms_of_kubectl(string line, string names)
    {
        var result = await RunAsync($"{line} -o name");

        Assert.Equal((0, names), (result.Code, result.Output));
    }

    [Fact]
    public async Task Get_prints_the_resources_that_exist_and_reports_the_others() =>
        Assert.Equal(
            new CliResult(1, Topic, "error: KafkaTopic gone not found in namespace streaming\n"),
            await RunAsync("get topics orders.v1 gone -o name")
        );

    [Theory]
    [InlineData("sources", "GitSource")]
    [InlineData("User", "KafkaUser")]
    [InlineData("registries", "SchemaRegistry")]
    [InlineData("schemas", "Schema")]
    [InlineData("connect", "KafkaConnect")]
    [InlineData("connectors", "KafkaConnector")]
    [InlineData("proxy", "RestProxy")]
    public void Last_word_names_a_kind(string word, string kind) => Assert.Equal(kind, KindNames.Get(word).Type.Kind);

    [Theory]
    [InlineData("get topcis", "unknown kind topcis; did you mean topics?")]
    [InlineData("get topic/a b", "b: use either KIND NAME or KIND/NAME for all resources")]
    [InlineData("get topic/streaming/a", "topic/streaming/a: pass the namespace as a flag: topic/a -n streaming")]
    [InlineData("help apply", "unknown command apply; commit the change to Git, or use kubectl")]
    [InlineData("help audit lst", "unknown command lst; did you mean list?")]
    public async Task Mistake_is_reported_with_a_remedy(string line, string error) =>
        Assert.Equal(new CliResult(2, "", $"error: {error}\n"), await RunAsync(line));

    [Fact]
    public async Task Global_option_that_a_command_does_not_use_only_warns()
    {
        var result = await RunAsync("-n streaming version");

        Assert.Equal((0, "warning: --namespace has no effect on 'gitopskafka version'\n"), (result.Code, result.Error));
    }

    [Fact]
    public async Task Rebalance_status_accepts_a_kind_prefix_and_prints_json()
    {
        var result = await RunAsync("rebalance -n streaming status cluster/orders -o json");

        Assert.Equal(0, result.Code);
        Assert.Contains("\"inProgress\": false", result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("di", "diff")]
    [InlineData("--con", "--context")]
    [InlineData("reasons NameT", "NameTaken")]
    [InlineData("docs trouble", "troubleshooting.md")]
    [InlineData("help au", "audit")]
    [InlineData("help audit ", "list")]
    [InlineData("-n streaming get top", "topics")]
    [InlineData("diff --kus", "--kustomize")]
    public async Task Completion_offers_the_conventions(string line, string suggestion) =>
        Assert.Contains(suggestion, (await _harness.RunAsync($"[suggest:{line.Length}]", line)).Output.Split('\n'));

    private Task<CliResult> RunAsync(string line) => _harness.RunAsync(line.Split(' '));
}
