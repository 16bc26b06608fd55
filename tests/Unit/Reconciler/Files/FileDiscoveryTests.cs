using GitOpsKafka.Tests.Support.Git;
using static GitOpsKafka.Tests.Support.Git.SampleRepository;

namespace GitOpsKafka.Tests.Unit.Reconciler.Files;

public sealed class FileDiscoveryTests : IDisposable
{
    private const string JsonTopic = """
        {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
         "metadata": {"name": "refunds", "namespace": "streaming"},
         "spec": {"clusterRef": {"name": "main"}, "partitions": 3, "replicationFactor": 3}}
        """;

    private readonly SampleRepository _repository = new SampleRepository().Write("kafka/orders.yaml", Topic("orders"));

    [Fact]
    public async Task Json_manifests_are_read_and_other_json_files_are_not()
    {
        _repository.Options.MaxFileBytes = 1_000;
        _repository
            .Write("kafka/refunds.JSON", [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(JsonTopic)])
            .Write("tsconfig.json", "// A comment\n{\"kind\": \"library\",}")
            .Write("empty.json", "")
            .Write("dashboard.json", $"{{\"title\": \"{new string('x', 2_000)}\"}}");

        Assert.Equal(["streaming/orders", "streaming/refunds"], await _repository.AcceptedAsync());
    }

    [Theory]
    [InlineData("3}}", "3}")]
    [InlineData("gitopskafka.io", "gitopkafka.io")]
    [InlineData("\"apiVersion\": \"gitopskafka.io/v1alpha1\",", "")]
    public async Task Damaged_json_manifest_is_an_error_and_not_a_deletion(string text, string replacement)
    {
        _repository.Write("refunds.json", JsonTopic.Replace(text, replacement, StringComparison.Ordinal));

        Assert.Equal("refunds.json", (await _repository.RejectedAsync()).File);
    }

    [Fact]
    public async Task Links_that_cannot_lead_to_manifests_are_ignored()
    {
        _repository
            .Write("README.md", "Kafka")
            .Write("renovate.json", "{}")
            .Link("kafka/index.md", "../README.md")
            .Link("kafka/README", "../README.md")
            .Link("kafka/renovate.json", "../renovate.json")
            .Link("notes.txt", "missing.txt");

        Assert.Equal(["streaming/orders"], await _repository.AcceptedAsync());
    }

    [Theory]
    [InlineData("topics", "kafka")]
    [InlineData("topics", "../outside")]
    [InlineData("topics.v1", "kafka")]
    [InlineData("loop", "loop")]
    [InlineData("refunds.json", "../outside/refunds.json")]
    public async Task Link_that_may_lead_to_manifests_is_an_error(string link, string target)
    {
        var error = await _repository.Link(link, target).RejectedAsync();

        Assert.Equal((link, "GIT-01"), (error.File, error.RuleId));
    }

    [Fact]
    public async Task Default_namespace_applies_only_to_manifests_without_a_namespace()
    {
        _repository.Options.DefaultNamespace = "shop";
        _repository.Write("carts.yaml", Topic("carts", @namespace: null));

        Assert.Equal(["shop/carts", "streaming/orders"], Names(await _repository.CommitAndReadAsync()));
    }

    [Fact]
    public async Task Folder_with_a_bare_Kustomization_file_keeps_all_its_plain_manifests()
    {
        _repository.Options.Path = "kafka";
        _repository
            .Write("kafka/unlisted.yaml", Topic("unlisted"))
            .Write("kafka/Kustomization", "namePrefix: prod-\nresources: [orders.yaml]\n");

        Assert.Equal(["streaming/orders", "streaming/unlisted"], await _repository.AcceptedAsync());
        Assert.Contains((await _repository.PollAsync()).Warnings, warning => warning.RuleId == "GIT-24");
    }

    [Theory]
    [InlineData("# Nothing yet\n")]
    [InlineData("apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: kafka}\n")]
    public async Task File_that_only_has_the_name_of_a_kustomization_starts_no_render(string content) =>
        Assert.Equal(
            ["streaming/orders"],
            await _repository.Write("kafka/kustomization.yaml", content).AcceptedAsync()
        );

    [Theory]
    [InlineData("drafts/", "kafka/drafts/a.yaml", true)]
    [InlineData("a.yaml/", "kafka/a.yaml", false)]
    [InlineData("/a.yaml", "kafka/a.yaml", false)]
    [InlineData("/kafka/a.yaml", "kafka/a.yaml", true)]
    [InlineData("kafka/*.yml", "kafka/eu/a.yml", false)]
    [InlineData("kafka/**/a.yaml", "kafka/a.yaml", true)]
    [InlineData("**/eu/**", "kafka/eu/west/a.yaml", true)]
    [InlineData("*.draft.yaml  ", "kafka/a.draft.yaml", true)]
    [InlineData("?.y[a-c]ml", "kafka/a.yaml", true)]
    [InlineData("[!a].yaml", "kafka/a.yaml", false)]
    [InlineData("A.yaml", "kafka/a.yaml", false)]
    [InlineData("#a.yaml", "kafka/#a.yaml", false)]
    [InlineData("\\#a.yaml", "kafka/#a.yaml", true)]
    [InlineData("[a.yaml", "kafka/a.yaml", false)]
    [InlineData("?.yaml\n!a.yaml", "kafka/a.yaml", false)]
    [InlineData("!a.yaml\n?.yaml", "kafka/a.yaml", true)]
    [InlineData("/*\n!/kafka/", "apps/a.yaml", true)]
    [InlineData("/apps\n!/apps/kafka/", "apps/kafka/a.yaml", false)]
    [InlineData("\uFEFFa.yaml\r\nb.yaml\r\n", "kafka/a.yaml", true)]
    public async Task Sourceignore_uses_the_syntax_of_gitignore(string patterns, string file, bool isIgnored)
    {
        _repository.Write(".sourceignore", patterns).Write(file, Topic("draft"));

        Assert.Equal(isIgnored, !(await _repository.AcceptedAsync()).Contains("streaming/draft"));
    }

    [Fact]
    public async Task Nested_sourceignore_applies_to_its_folder_and_overrides_its_parents()
    {
        _repository.Options.Path = "kafka";
        _repository
            .Write(".sourceignore", "*.yml")
            .Write("kafka/eu/.sourceignore", "/b.yaml\n!a.yml")
            .Write("kafka/a.yml", Topic("a"))
            .Write("kafka/b.yaml", Topic("b"))
            .Write("kafka/eu/a.yml", Topic("eu-a"))
            .Write("kafka/eu/b.yaml", Topic("eu-b"));

        Assert.Equal(["streaming/b", "streaming/eu-a", "streaming/orders"], await _repository.AcceptedAsync());
    }

    [Fact]
    public async Task Ignored_charts_overlays_and_links_are_not_inspected()
    {
        _repository
            .Chart("charts/web", "{{ broken")
            .Write("dev/kustomization.yaml", "resources: [missing]")
            .Link("result", "../outside")
            .Write(".sourceignore", "Chart.yaml\ndev/\nresult");

        Assert.Equal(["streaming/orders"], await _repository.AcceptedAsync());
    }

    [Fact]
    public async Task Pre_commit_check_skips_the_files_that_the_reconciler_ignores()
    {
        _repository
            .Write(".sourceignore", "drafts/")
            .Write("drafts/a.yaml", Topic("a", partitions: 0))
            .Chart("drafts/web", "{{ broken")
            .Write("tsconfig.json", "{,}");

        var result = await _repository.ValidateAsync(
            "drafts/a.yaml",
            "drafts/web/templates/topics.yaml",
            "tsconfig.json",
            "kafka/orders.yaml",
            "--among",
            "."
        );

        Assert.Equal((0, "1 file, 1 resource, 0 errors, 0 warnings\n"), result);
    }

    [Fact]
    public async Task Path_of_the_source_is_read_although_it_is_hidden_from_Flux()
    {
        _repository.Options.Path = "kafka";

        Assert.Equal(["streaming/orders"], await _repository.Write(".sourceignore", "kafka/").AcceptedAsync());
    }

    [Fact]
    public async Task Ignoring_every_manifest_is_rejected()
    {
        _repository.Options.Path = "kafka";

        Assert.Equal("GIT-26", (await _repository.Write(".sourceignore", "kafka/**").RejectedAsync()).RuleId);
    }

    public void Dispose() => _repository.Dispose();
}
