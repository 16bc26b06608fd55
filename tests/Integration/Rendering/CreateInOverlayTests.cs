using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>Runs <c>create</c> in an overlay that the real Kustomize renders, under the policy of the manual.</summary>
public sealed class CreateInOverlayTests : IDisposable
{
    private readonly SampleRepository _repository;

    public CreateInOverlayTests()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.RenderToolsSkipReason is not null, dependencies.RenderToolsSkipReason);
        _repository = new SampleRepository(dependencies.RenderToolPath);
        _repository.Write("platform/cluster.yaml", CodeBlock.Read("docs/guides/tenants.md")[0].Text);
        _repository.Write("base/kustomization.yaml", "resources: [orders.yaml]\n");
        _repository.Write(
            "base/orders.yaml",
            """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: shop.orders, namespace: default}
            spec:
              clusterRef: {name: shared, namespace: streaming}
              partitions: 3
              replicationFactor: 3
              config: {retention.ms: 86400000, retention.bytes: 1073741824, min.insync.replicas: 2}

            """
        );
        _repository.Write(
            "team/kustomization.yaml",
            """
            namespace: shop
            resources: [../base]
            labels: [{pairs: {owner: shop}}]
            patches:
              - target: {name: shop.orders}
                patch: '[{"op": "replace", "path": "/spec/partitions", "value": 12}]'

            """
        );
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Label_from_the_kustomization_satisfies_the_policy(bool isDryRun)
    {
        var result = await CreateAsync(["topic", "shop.carts", "--retention-bytes=1Gi", $"--dry-run={isDryRun}"]);

        Assert.True(result.Code == 0, result.Text);
        Assert.Equal(!isDryRun, Directory.Exists(Path.Combine(_repository.Root, "team", "topics")));
        Assert.Equal(0, (await _repository.RunAsync("validate", "team", "--among", "platform")).Code);
    }

    [SkippableFact]
    public async Task Topic_in_a_base_is_edited_unless_the_overlay_overrides_the_value()
    {
        var edited = await CreateAsync(["topic", "shop.orders", "--retention", "2d", "-n", "shop"]);
        var overridden = await CreateAsync(["topic", "shop.orders", "--partitions", "24"]);

        Assert.True(edited.Code == 0, edited.Text);
        Assert.Contains("an overlay changes it", overridden.Text, StringComparison.Ordinal);
        Assert.Matches("(?s)partitions: 3\n.*172800000", _repository.Read("base/orders.yaml"));
    }

    [SkippableFact]
    public async Task Base_that_another_overlay_uses_is_edited_only_on_request()
    {
        _repository.Write("staging/kustomization.yaml", "resources: [../base]\n");
        string[] edit = ["topic", "shop.orders", "--retention", "2d"];

        var refused = await CreateAsync(edit);
        var requested = await CreateAsync([.. edit, "--file", "base/orders.yaml"]);

        Assert.Matches("staging/kustomization.yaml.*add --file base/orders.yaml", refused.Text);
        Assert.Contains("updated base/orders.yaml", requested.Text, StringComparison.Ordinal);
    }

    public void Dispose() => _repository.Dispose();

    private Task<(int Code, string Text)> CreateAsync(string[] arguments) =>
        _repository.RunAsync(["create", .. arguments, "-C", "team", "--among", "platform", "--offline"]);
}
