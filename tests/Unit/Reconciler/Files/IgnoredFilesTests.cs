using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Git;
using static GitOpsKafka.Tests.Support.Git.SampleRepository;

namespace GitOpsKafka.Tests.Unit.Reconciler.Files;

public sealed class IgnoredFilesTests : IDisposable
{
    private const string Hidden = "hidden/eu/carts.yaml";

    private readonly SampleRepository _repository = new SampleRepository()
        .Write("kafka/orders.yaml", Topic("orders"))
        .Write(".sourceignore", "hidden/");

    [Theory]
    [InlineData("hidden/")]
    [InlineData("carts.yaml")]
    [InlineData("/*\n!/kafka/")]
    public async Task Hidden_manifest_is_listed_until_its_file_is_deleted(string patterns)
    {
        _repository.Write(".sourceignore", patterns).Write(Hidden, Topic("carts"));
        Assert.Equal([new(Hidden, "KafkaTopic", "streaming", "carts")], await IgnoredAsync());

        File.Move(Path.Combine(_repository.Root, Hidden), Path.Combine(_repository.Root, "hidden/carts.yaml"));
        Assert.Equal("hidden/carts.yaml", Assert.Single(await IgnoredAsync()).File);

        File.Delete(Path.Combine(_repository.Root, "hidden/carts.yaml"));
        Assert.Empty(await IgnoredAsync());
    }

    [Theory]
    [InlineData("partitions: 3", "partitions: many", "KafkaTopic", "streaming", "carts")]
    [InlineData(", namespace: streaming", "", "KafkaTopic", null, "carts")]
    [InlineData("carts", "'{{ .name }}'", "KafkaTopic", null, null)]
    [InlineData("spec:", "spec: [", "KafkaTopic", null, null)]
    [InlineData("KafkaTopic", "{{ .kind", null, null, null)]
    public async Task Invalid_file_matches_every_resource_that_it_may_describe(
        string text,
        string replacement,
        string? kind,
        string? @namespace,
        string? name
    )
    {
        _repository.Write(Hidden, Topic("carts").Replace(text, replacement, StringComparison.Ordinal));

        Assert.Equal([new(Hidden, kind, @namespace, name)], await IgnoredAsync());
    }

    [Fact]
    public async Task Broken_and_large_files_of_other_tools_match_nothing()
    {
        _repository.Options.MaxFileBytes = 1_000;
        _repository
            .Chart("hidden/web", "{{ broken")
            .Write("hidden/data.yaml", new string('[', 2_000))
            .Write("hidden/app/kustomization.yaml", "resources: [missing]");

        Assert.Empty(await IgnoredAsync());
    }

    [Fact]
    public async Task File_that_is_too_large_to_parse_matches_its_kinds()
    {
        _repository.Options.MaxFileBytes = 1_000;
        _repository.Write(Hidden, Topic("carts") + new string('#', 1_000));

        Assert.Equal([new(Hidden, "KafkaTopic", null, null)], await IgnoredAsync());
    }

    [Fact]
    public async Task Folder_that_exceeds_the_total_limit_matches_everything_also_when_cached()
    {
        _repository.Options.MaxFileBytes = 1_000;
        _repository.Options.MaxTotalBytes = 1_000;
        for (var index = 0; index < 10; index++)
            _repository.Write($"hidden/{index}.yaml", Topic($"topic-{index}"));

        var first = await IgnoredAsync();

        Assert.Equal(new IgnoredManifest("hidden", null, null, null), first[^1]);
        Assert.Equal(first, await IgnoredAsync());
    }

    [Theory]
    [InlineData("namespace: eu", null)]
    [InlineData("namePrefix: eu-", "eu-")]
    public async Task Hidden_kustomization_matches_the_resources_of_its_base(string setting, string? affixes)
    {
        _repository.Options.Path = "kafka";
        _repository
            .Write("base/kustomization.yaml", "resources: [carts.yaml]")
            .Write("base/carts.yaml", Topic("carts"))
            .Write("kafka/hidden/kustomization.yaml", $"resources: [../../base]\n{setting}\n");

        Assert.Equal(
            [new("kafka/hidden/kustomization.yaml", "KafkaTopic", null, "carts") { Affixes = affixes }],
            await IgnoredAsync()
        );
    }

    [Fact]
    public async Task Hidden_chart_matches_the_kinds_of_its_templates()
    {
        _repository.Write(".sourceignore", "Chart.yaml").Chart("topics", Topic("'{{ .Values.name }}'"));

        Assert.Equal([new("topics/templates/topics.yaml", "KafkaTopic", null, null)], await IgnoredAsync());
    }

    [Fact]
    public async Task Editor_schema_matches_nothing()
    {
        var schema = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs/spec/gitopskafka.schema.json"));
        _repository.Write(".vscode/gitopskafka.schema.json", schema);

        Assert.Empty(await IgnoredAsync());
    }

    public void Dispose() => _repository.Dispose();

    /// <summary>Also asserts that the hidden files cause no errors and are not applied.</summary>
    private async Task<IgnoredManifest[]> IgnoredAsync()
    {
        var revision = await _repository.CommitAndReadAsync();
        Assert.Equal(["streaming/orders"], Names(revision));
        return [.. revision.Ignored];
    }
}
