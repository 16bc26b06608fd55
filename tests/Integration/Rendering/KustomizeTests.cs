using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Git;
using static GitOpsKafka.Tests.Support.Git.SampleRepository;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>Renders with the real Kustomize, through both the reconciler and the CLI.</summary>
public sealed class KustomizeTests : IDisposable
{
    private readonly SampleRepository _repository;

    public KustomizeTests()
    {
        Skip.If(
            TestDependencies.Current.RenderToolsSkipReason is not null,
            TestDependencies.Current.RenderToolsSkipReason
        );
        _repository = new SampleRepository(TestDependencies.Current.RenderToolPath)
            .Write("base/kustomization.yaml", "resources: [topics.yaml]")
            .Write("base/topics.yaml", Topic("orders", @namespace: null))
            .Write("prod/namespace.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: streaming}\n")
            .Write("prod/partitions.yaml", Patch(24))
            .Write("prod/kustomization.yaml", Overlay());
    }

    [SkippableTheory]
    [InlineData("prod")]
    [InlineData("")]
    public async Task Overlay_is_rendered_and_its_base_is_not_rendered_again(string path)
    {
        _repository.Options.Path = path;

        Assert.Equal(["streaming/orders"], await _repository.AcceptedAsync());
        var topic = (KafkaTopic)Assert.Single((await _repository.PollAsync()).Resources).Value.Value;
        Assert.Equal(24, topic.Spec.Partitions);
    }

    [SkippableTheory]
    [SoakData("prod/partitions.yaml")]
    [InlineData("base/kustomization.yaml")]
    public async Task Later_edit_of_the_kustomization_is_only_the_cause_of_what_it_changes(string editedFile)
    {
        _repository.Options.Path = "prod";
        await _repository.CommitAndReadAsync();
        var text =
            editedFile == "prod/partitions.yaml"
                ? Patch(48)
                : "resources: [topics.yaml]\ncommonAnnotations: {team: shop}";
        var edit = _repository.Write(editedFile, text).Commit();
        var addition = _repository
            .Write("prod/carts.yaml", Topic("carts"))
            .Write("prod/kustomization.yaml", Overlay().Replace("../base,", "../base, carts.yaml,"))
            .Commit();
        _repository.Write("prod/kustomization.yaml", $"# Production\n{_repository.Read("prod/kustomization.yaml")}");

        var revision = await _repository.CommitAndReadAsync();

        Assert.Equal(
            [addition[..8], edit[..8]],
            revision.Resources.Values.Select(desired => CommitOrigins.DescribeAuthor(desired, revision).Split(' ')[^1])
        );
    }

    [SkippableFact]
    public async Task Error_is_reported_in_the_patch_that_sets_the_value()
    {
        _repository
            .Write("prod/partitions.yaml", Patch(0))
            .Write("prod/kustomization.yaml", Overlay("namePrefix: eu-"));

        var error = await _repository.RejectedAsync();

        Assert.Equal(("prod/partitions.yaml", 4, 8, "KT-07"), (error.File, error.Line, error.Column, error.RuleId));
        Assert.EndsWith("(in KafkaTopic/streaming/eu-orders, rendered from prod/kustomization.yaml)", error.Message);
        Assert.StartsWith(
            "prod/partitions.yaml:4:8: error",
            (await _repository.ValidateAsync("--revision", "HEAD")).Text
        );
        Assert.Contains("<failure", (await _repository.ValidateAsync("-o", "junit")).Text, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Plan_names_the_patch_instead_of_a_line_of_the_rendered_output()
    {
        await _repository.CommitAndReadAsync();
        _repository.Write("prod/partitions.yaml", Patch(48));

        var result = await _repository.RunAsync("plan", "prod", "--base", "HEAD");

        Assert.Contains("from prod/partitions.yaml:1", result.Text, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Failed_render_includes_the_message_from_Kustomize_and_keeps_the_previous_revision()
    {
        var good = await _repository.CommitAndReadAsync();
        _repository.Write("prod/partitions.yaml", Patch(24).Replace("orders", "absent", StringComparison.Ordinal));

        var error = await _repository.RejectedAsync();

        Assert.Equal(("prod/kustomization.yaml", "GIT-20"), (error.File, error.RuleId));
        Assert.Contains("failed to find unique target for patch", error.Message, StringComparison.Ordinal);
        Assert.Same(good, (await _repository.PollAsync()).LastValid);
    }

    [SkippableTheory]
    [InlineData("secretGenerator: [{name: a, literals: [key=hunter2, =]}]", "key=[redacted]")]
    [InlineData("patches: [{patch: 'stringData: {key: hunter2'}]", "unable to parse")]
    public async Task Message_from_Kustomize_does_not_reveal_secrets(string kustomization, string message)
    {
        _repository.Options.Path = "prod";

        var error = await _repository.Write("prod/kustomization.yaml", kustomization).RejectedAsync();

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", error.Message, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Overlays_with_the_same_resources_are_validated_separately_and_never_applied_together()
    {
        _repository
            .Write("dev/kustomization.yaml", Overlay())
            .Write("dev/partitions.yaml", Patch(1))
            .Write("dev/namespace.yaml", "");

        var valid = await _repository.ValidateAsync();
        var rejected = await _repository.CommitAndReadAsync();
        var invalid = await _repository.Write("dev/partitions.yaml", Patch(0)).ValidateAsync();

        Assert.Equal(0, valid.Code);
        Assert.Contains("[GIT-25]", valid.Text, StringComparison.Ordinal);
        Assert.Equal("SCHEMA-11", Assert.Single(rejected.Errors).RuleId);
        Assert.Contains("dev/partitions.yaml:4:8: error", invalid.Text, StringComparison.Ordinal);
        Assert.Contains(" 1 error,", invalid.Text, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Pre_commit_check_of_a_changed_patch_validates_its_overlay()
    {
        var valid = await _repository.ValidateAsync("prod/partitions.yaml", "base/kustomization.yaml", "--among", ".");
        var invalid = await _repository
            .Write("prod/partitions.yaml", Patch(0))
            .ValidateAsync("prod/partitions.yaml", "--among", ".");

        Assert.True(valid.Code == 0, valid.Text);
        Assert.StartsWith("prod/partitions.yaml:4:8: error", invalid.Text);
    }

    [SkippableFact]
    public async Task Components_links_built_in_plugins_and_files_of_other_folders_work()
    {
        _repository
            .Write("library/refunds.yaml", Topic("refunds"))
            .Link("prod/common", "../base")
            .Write("labels/kustomization.yaml", "kind: Component\ncommonAnnotations: {team: \"shop \U0001F6D2\"}")
            .Write(
                "prod/suffix.yaml",
                """
                apiVersion: builtin
                kind: SuffixTransformer
                metadata: {name: suffix}
                suffix: -v1
                fieldSpecs: [{path: metadata/name}]
                """
            )
            .Write(
                "prod/kustomization.yaml",
                $"""
                namespace: streaming
                resources: [common, ../library/refunds.yaml]
                components: [../labels]
                transformers: [suffix.yaml]
                patchesStrategicMerge:
                  - |
                    {Patch(12).ReplaceLineEndings("\n    ")}
                """
            );

        Assert.Equal(["streaming/orders-v1", "streaming/refunds-v1"], await _repository.AcceptedAsync());
        var topic = (KafkaTopic)(await _repository.PollAsync()).Resources.Values.First().Value;
        Assert.Equal(12, topic.Spec.Partitions);
        Assert.Equal("shop \U0001F6D2", topic.Metadata.Annotations["team"]);
    }

    [SkippableFact]
    public async Task Overlay_can_patch_a_chart_of_the_repository()
    {
        _repository
            .Chart("charts/topics", Topic("NAME").Replace("NAME", "{{ .Values.topic }}", StringComparison.Ordinal))
            .Write(
                "prod/kustomization.yaml",
                Overlay(
                    """
                    helmGlobals: {chartHome: ../charts}
                    helmCharts: [{name: topics, releaseName: shop, valuesInline: {topic: carts}}]
                    nameSuffix: -v1
                    """
                )
            );

        Assert.Equal(["streaming/carts-v1", "streaming/orders-v1"], await _repository.AcceptedAsync());
    }

    [SkippableFact]
    public async Task Base_cannot_be_reached_through_the_copy_of_a_link_in_a_chart()
    {
        _repository
            .Chart("prod/charts/topics", "")
            .Link("prod/charts/topics/base", "../../../base")
            .Write("prod/kustomization.yaml", "resources: [charts/topics/base]\nhelmCharts: [{name: topics}]");

        Assert.Equal("GIT-22", (await _repository.RejectedAsync()).RuleId);
    }

    [SkippableFact]
    public async Task Schema_file_is_relative_to_the_file_that_names_it()
    {
        _repository.Options.Path = "prod";
        _repository
            .Write("base/kustomization.yaml", "resources: [topics.yaml, schemas/order.yaml]")
            .Write("base/schemas/order.avsc", "\"int\"")
            .Write(
                "base/schemas/order.yaml",
                """
                apiVersion: gitopskafka.io/v1alpha1
                kind: Schema
                metadata: {name: orders-value}
                spec: {schemaRegistryRef: {name: main}, schemaFile: order.avsc}
                """
            );
        await _repository.AcceptedAsync();

        var revision = await _repository.Write("base/schemas/order.avsc", "\"long\"").CommitAndReadAsync();

        Assert.Equal(
            "\"long\"",
            revision.Resources.Values.Select(resource => resource.Value).OfType<Schema>().Single().Spec.Schema
        );
    }

    [SkippableFact]
    public async Task Bare_Kustomization_file_is_rendered_when_the_path_has_no_manifests()
    {
        _repository.Options.Path = "eu";

        Assert.Equal(
            ["eu/orders"],
            await _repository.Write("eu/Kustomization", "namespace: eu\nbases: [../base]").AcceptedAsync()
        );
    }

    [SkippableFact]
    public async Task Commit_is_rendered_once_the_tool_is_available()
    {
        _repository.Options.ToolPath = "";
        Assert.Equal("GIT-21", Assert.Single((await _repository.CommitAndReadAsync()).Errors).RuleId);

        _repository.Options.ToolPath = TestDependencies.Current.RenderToolPath;

        Assert.Equal(["streaming/orders"], Names(await _repository.PollAsync()));
    }

    public void Dispose() => _repository.Dispose();

    private static string Overlay(string extraFields = "") =>
        $"namespace: streaming\nresources: [../base, namespace.yaml]\npatches: [{{path: partitions.yaml}}]\n"
        + $"{extraFields}\n";

    private static string Patch(int partitions) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: orders}
            spec: {partitions: {{partitions}}}
            """;
}
