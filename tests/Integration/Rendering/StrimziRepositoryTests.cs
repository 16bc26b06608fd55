using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>Imports Strimzi's resources from repositories that the real Kustomize and Helm render.</summary>
public sealed class StrimziRepositoryTests : IDisposable
{
    private const string Topic = """
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: clicks, labels: {strimzi.io/cluster: orders}}
        spec:

        """;

    private readonly SampleRepository _repository;

    public StrimziRepositoryTests()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.RenderToolsSkipReason is not null, dependencies.RenderToolsSkipReason);
        _repository = new SampleRepository(dependencies.RenderToolPath);
    }

    [SkippableTheory]
    [InlineData(".")]
    [InlineData("prod/kustomization.yaml")]
    public async Task Overlay_is_rendered_and_the_report_names_the_source_file(string path)
    {
        _repository
            .Write("base/kustomization.yaml", "resources: [topic.yaml]")
            .Write("base/topic.yaml", Topic + "  partitions: 3\n  replicaz: 3\n")
            .Write("prod/patch.yaml", Topic + "  partitions: 24\n")
            .Write("prod/kustomization.yaml", "namespace: shop\nresources: [../base]\npatches: [{path: patch.yaml}]");

        var (_, text) = await _repository.RunAsync("import", "out", "--from=strimzi", "--file", path);

        Assert.Contains("base/topic.yaml:6: KafkaTopic shop/clicks: spec.replicaz", text, StringComparison.Ordinal);
        Assert.Contains("partitions: 24", _repository.Read("out/topics/clicks.yaml"), StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Chart_is_rendered_with_its_values_next_to_a_broken_one()
    {
        _repository.Chart("kafka", Topic + "  partitions: {{ .Values.size }}\n").Chart("app", "{{ broken");

        var (code, text) = await _repository.RunAsync(
            "import out --from=strimzi -f . -n shop --helm-values {\"size\":12}".Split(' ')
        );

        Assert.True(code == 0, text);
        Assert.Contains("app/Chart.yaml was skipped", text, StringComparison.Ordinal);
        Assert.Contains("partitions: 12", _repository.Read("out/topics/clicks.yaml"), StringComparison.Ordinal);
    }

    public void Dispose() => _repository.Dispose();
}
