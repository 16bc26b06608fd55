using System.Formats.Tar;
using System.IO.Compression;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Rendering;
using GitOpsKafka.Tests.Support.Git;
using static GitOpsKafka.Tests.Support.Git.SampleRepository;

namespace GitOpsKafka.Tests.Unit.Reconciler.Files;

/// <summary>
/// Tests the checks that run before Kustomize or Helm. No tool is on the PATH, so no address is ever contacted.
/// </summary>
public sealed class RenderGuardTests : IDisposable
{
    private const string Remote = "https://git.invalid/base";

    private readonly SampleRepository _repository = new SampleRepository().Write("prod/orders.yaml", Topic("orders"));

    public static TheoryData<string> FieldsWithPaths =>
        [
            "resources: [@]",
            "Resources: [@]",
            "bases: [@]",
            "components: [@]",
            "crds: [@]",
            "configurations: [@]",
            "openapi: {path: @}",
            "patches: [{path: @}]",
            "patches: [{<<: {PATH: @}}]",
            "patchesJson6902: [{path: @}]",
            "patchesStrategicMerge: [@]",
            "replacements: [{path: @}]",
            "generators: [@]",
            "transformers: [@]",
            "validators: [@]",
            "configMapGenerator: [{name: a, files: [@]}]",
            "configMapGenerator: [{name: a, env: @}]",
            "secretGenerator: [{name: a, envs: [@]}]",
            "transformers: ['{apiVersion: builtin, kind: PatchTransformer, path: @}']",
            "transformers: ['{apiVersion: builtin, kind: PatchStrategicMergeTransformer, paths: [@]}']",
            "transformers: ['{apiVersion: builtin, kind: ReplacementTransformer, replacements: [{path: @}]}']",
            "transformers: ['{apiVersion: builtin, kind: ValueAddTransformer, targetFilePath: @}']",
            "generators: ['{apiVersion: builtin, kind: ConfigMapGenerator, files: [@]}']",
        ];

    [Theory]
    [MemberData(nameof(FieldsWithPaths))]
    public async Task No_field_can_name_a_URL_or_a_file_outside_the_repository(string field)
    {
        var outside = Path.Combine(_repository.Outside, "secret.txt");
        await File.WriteAllTextAsync(outside, "secret");
        _repository.Link("prod/link.txt", outside);
        foreach (var reference in (string[])[Remote, outside, "../../outside/secret.txt", "link.txt"])
        {
            _repository.Write(
                "prod/kustomization.yaml",
                field.Replace("@", $"\"{reference}\"", StringComparison.Ordinal)
            );

            var (code, text) = await _repository.ValidateAsync("prod");

            Assert.Equal(1, code);
            Assert.Matches(@"^prod/kustomization.yaml:\d+:\d+: error: .* \[GIT-22\]\n", text);
        }
    }

    [Theory]
    [InlineData("resources: ['git@git.invalid:team/base.git']", "GIT-22", "no network access")]
    [InlineData("resources: ['https://user:hunter2@git.invalid/base']", "GIT-22", "no network access")]
    [InlineData(
        "generators: ['{apiVersion: example.com/v1, kind: SecretGenerator}']",
        "GIT-22",
        "plugins are not allowed"
    )]
    [InlineData(
        "generators: ['{apiVersion: builtin, kind: HelmChartInflationGenerator}']",
        "GIT-22",
        "plugins are not"
    )]
    [InlineData("helmCharts: [{name: topics, repo: 'https://charts.invalid'}]", "GIT-22", "no chart at charts/topics")]
    [InlineData("helmCharts: [{name: topics, releaseName: --debug}]", "GIT-22", "releaseName must start with")]
    [InlineData("helmGlobals: {configHome: .}", "GIT-20", "\"configHome\" is repeated, unknown or not supported")]
    [InlineData("resources: [orders.yaml]\nRESOURCES: [other.yaml]", "GIT-20", "\"RESOURCES\" is repeated")]
    [InlineData("re\u017Fources: [orders.yaml]", "GIT-20", "unknown or not supported")]
    [InlineData("resources: [missing.yaml]", "GIT-20", "\"missing.yaml\" does not exist")]
    [InlineData("resources: [.]", "GIT-20", "includes itself")]
    public async Task Unsupported_kustomization_is_rejected(string kustomization, string rule, string message)
    {
        var error = await _repository.Write("prod/kustomization.yaml", kustomization).RejectedAsync();

        Assert.Equal(rule, error.RuleId);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Remote_base_of_a_base_is_reported_where_it_is_written()
    {
        _repository
            .Write("prod/kustomization.yaml", "resources: [../base]")
            .Write("base/kustomization.yaml", $"resources:\n  - {Remote}\n");

        Assert.StartsWith(
            "base/kustomization.yaml:2:5: remote references",
            (await _repository.RejectedAsync()).ToString()
        );
    }

    [Fact]
    public async Task Kustomizations_that_include_each_other_are_an_error_and_not_an_empty_source()
    {
        _repository
            .Write("prod/kustomization.yaml", "resources: [../base]")
            .Write("base/kustomization.yaml", "resources: [../prod]");

        Assert.Contains((await _repository.CommitAndReadAsync()).Errors, error => error.RuleId == "GIT-20");
    }

    [Fact]
    public async Task Chart_cannot_link_to_a_file_outside_the_repository()
    {
        var error = await _repository
            .Chart("topics", "")
            .Link("topics/files/a.txt", "../../../outside")
            .RejectedAsync();

        Assert.Equal(("topics/files/a.txt", "GIT-22"), (error.File, error.RuleId));
    }

    [Theory]
    [InlineData("{\"$ref\": \"https://schemas.invalid/values.json\"}", true)]
    [InlineData("{\"properties\": {\"a\": {\"\\u0024ref\": \"../other.json\"}}}", true)]
    [InlineData("{\"$schema\": \"https://schemas.invalid/meta\"}", true)]
    [InlineData("{\"$schema\": \"http://json-schema.org/draft-07/schema#\", \"$ref\": \"#/$defs/a\"}", false)]
    [InlineData("{\"properties\": {\"$ref\": {\"type\": \"string\"}}}", false)]
    public void Values_schema_cannot_refer_to_another_document(string schema, bool isRejected)
    {
        var content = Encoding.UTF8.GetBytes(schema);
        var nested = Archive(
            "a/charts/b-1.0.0.tgz",
            [.. Encoding.UTF8.Preamble, .. Archive("b/values.schema.json", content)]
        );

        Assert.Equal(
            isRejected,
            new ValuesSchemaGuard(1 << 20).Check("topics/values.schema.json", content) is not null
        );
        Assert.Equal(isRejected, new ValuesSchemaGuard(1 << 20).Check("topics/charts/a-1.0.0.tgz", nested) is not null);
    }

    [Fact]
    public void Archive_that_unpacks_beyond_the_limit_is_rejected() =>
        Assert.Contains(
            "exceed 10000 bytes",
            new ValuesSchemaGuard(10_000).Check("topics/charts/a-1.0.0.tgz", Archive("a/data", new byte[100_000])),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Missing_tool_rejects_the_revision_and_keeps_the_previous_one()
    {
        var plain = await _repository.CommitAndReadAsync();

        var error = await _repository.Write("prod/kustomization.yaml", "resources: [orders.yaml]").RejectedAsync();
        var rejected = await _repository.PollAsync();

        Assert.Equal(("prod/kustomization.yaml", "GIT-21"), (error.File, error.RuleId));
        Assert.Same(plain, rejected.LastValid);
        Assert.Same(rejected, await _repository.PollAsync());
    }

    [Fact]
    public void Tools_inherit_no_environment_variable()
    {
        var exit = new ToolProcess(new GitSourceOptions()).Run("/usr/bin/env", [], _repository.Outside, default);

        var variables = Encoding.UTF8.GetString(exit.Output).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(
            ["GOMEMLIMIT", "HELM_NO_PLUGINS", "HTTPS_PROXY", "HTTP_PROXY"],
            variables
                .Where(variable => !variable.EndsWith($"={_repository.Outside}/home", StringComparison.Ordinal))
                .Select(variable => variable.Split('=')[0])
                .Order(StringComparer.Ordinal)
        );
    }

    public void Dispose() => _repository.Dispose();

    private static byte[] Archive(string name, byte[] content)
    {
        using var archive = new MemoryStream();
        using (var gzip = new GZipStream(archive, CompressionLevel.Fastest))
        using (var writer = new TarWriter(gzip))
            writer.WriteEntry(
                new PaxTarEntry(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(content) }
            );
        return archive.ToArray();
    }
}
