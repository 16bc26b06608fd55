using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>Checks the unquoted values that the real Kustomize and Helm rewrite.</summary>
public sealed class RewrittenValueTests : IDisposable
{
    private const string Plain = "resources: [sink.yaml]\n";
    private const string Patched = Plain + "patches: [{path: patch.yaml, target: {kind: KafkaConnector}}]\n";

    private readonly SampleRepository _repository;

    public RewrittenValueTests()
    {
        Skip.If(
            TestDependencies.Current.RenderToolsSkipReason is not null,
            TestDependencies.Current.RenderToolsSkipReason
        );
        _repository = new SampleRepository(TestDependencies.Current.RenderToolPath);
    }

    [SkippableTheory]
    [InlineData("0123")]
    [InlineData("1.10")]
    [InlineData("2024-01-02")]
    [InlineData("2024-01-02 10:00:00")]
    [InlineData("2024-01-02T10:00:00.50Z")]
    public async Task Value_of_a_resource_is_rejected_until_it_is_quoted(string value)
    {
        _repository.Write("kustomization.yaml", Plain).Write("sink.yaml", Connector(value));
        await AssertRejectedAsync("sink.yaml", 9);

        await _repository.Write("sink.yaml", Connector($"'{value}'")).AcceptedAsync();
    }

    [SkippableTheory]
    [InlineData("off")]
    [InlineData("True")]
    [InlineData("0.5")]
    [InlineData("2024-01-02T10:00:00+02:00")]
    [InlineData("9223372036854775807")]
    public async Task Value_that_keeps_its_meaning_is_accepted(string value) =>
        Assert.Single(
            await _repository.Write("kustomization.yaml", Plain).Write("sink.yaml", Connector(value)).AcceptedAsync()
        );

    [SkippableFact]
    public async Task Value_of_a_patch_is_reported_in_the_patch()
    {
        _repository.Write("kustomization.yaml", Patched).Write("sink.yaml", Connector("first"));

        _repository.Write("patch.yaml", Connector("0123"));
        await AssertRejectedAsync("patch.yaml", 9);

        _repository.Write("patch.yaml", "- op: replace\n  path: /spec/config/start\n  value: off\n");
        await AssertRejectedAsync("patch.yaml", 3);

        var inline = "patches:\n- target: {kind: KafkaConnector}\n  patch: |\n";
        _repository.Write(
            "kustomization.yaml",
            $"{Plain}{inline}    - {{op: replace, path: /spec/config/start, value: 1.10}}\n"
        );
        await AssertRejectedAsync("kustomization.yaml", 5);
    }

    [SkippableFact]
    public async Task Integer_that_any_JSON_patch_rounds_is_reported_in_the_resource()
    {
        _repository
            .Write("kustomization.yaml", Patched)
            .Write("sink.yaml", Connector("9007199254740993"))
            .Write("patch.yaml", "- {op: add, path: /spec/tasksMax, value: 2}");

        await AssertRejectedAsync("sink.yaml", 9);
    }

    [SkippableTheory]
    [InlineData("start", "off", "")]
    [InlineData("offset", "0123", "")]
    [InlineData("offset", "5000000", " | quote")]
    public async Task Helm_value_is_reported_in_its_values_file(string key, string value, string filter)
    {
        _repository
            .Chart("sink", Connector($"{{{{ .Values.{key}{filter} }}}}"))
            .Write("sink/values.yaml", $"unused: 1.10\n{key}: {value}\n");

        await AssertRejectedAsync("sink/values.yaml", 2);
    }

    public void Dispose() => _repository.Dispose();

    private static string Connector(string start) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnector
            metadata: {name: sink, namespace: streaming}
            spec:
              connectRef: {name: etl}
              class: com.example.Sink
              config:
                topics: orders
                start: {{start}}

            """;

    private async Task AssertRejectedAsync(string file, int line)
    {
        var error = await _repository.RejectedAsync();

        Assert.Equal(
            (file, line, "spec.config[start]", "YAML-21"),
            (error.File, error.Line, $"{error.Path}", error.RuleId)
        );
        Assert.Contains($"{file}:{line}:", (await _repository.ValidateAsync(".")).Text);
    }
}
