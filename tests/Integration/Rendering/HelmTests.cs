using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Reconciler.Rendering;
using GitOpsKafka.Tests.Support.Git;
using static GitOpsKafka.Tests.Support.Git.SampleRepository;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>Renders with the real Helm, through both the reconciler and the CLI.</summary>
public sealed class HelmTests : IDisposable
{
    private const string Template = """
        {{- range .Values.topics }}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata:
          name: {{ $.Release.Name }}.{{ . }}
          annotations: {random: x{{ randAlphaNum 16 }}}
        spec:
          clusterRef: {name: main}
          partitions: {{ $.Values.partitions }}
          replicationFactor: 3
          config: {retention.ms: {{ $.Values.retention }}}
        {{- end }}
        """;

    private readonly SampleRepository _repository;

    public HelmTests()
    {
        Skip.If(
            TestDependencies.Current.RenderToolsSkipReason is not null,
            TestDependencies.Current.RenderToolsSkipReason
        );
        _repository = new SampleRepository(TestDependencies.Current.RenderToolPath)
            .Chart("charts/topics", Template)
            .Write("charts/topics/values.yaml", "topics: [orders]\npartitions: 3\nretention: 604800000\n");
        _repository.Options.DefaultNamespace = "streaming";
    }

    [SkippableFact]
    public async Task Inline_values_override_values_files_which_override_the_chart()
    {
        _repository
            .Write("env/a.yaml", "topics: [a]\npartitions: 4")
            .Write("env/b.yaml", "topics: [b, c]\npartitions: 5");
        _repository.Options.Helm = new HelmOptions
        {
            ValuesFiles = "env/a.yaml,env/b.yaml",
            Values = "{\"partitions\": 6}",
            ReleaseName = "shop",
            Namespace = "eu",
        };

        var revision = await _repository.CommitAndReadAsync();
        var (code, text) = await _repository.ValidateAsync(
            "--helm-values-files",
            "env/a.yaml",
            "--helm-values-files",
            "env/b.yaml",
            "--helm-values",
            "partitions: 0",
            "--helm-release-name",
            "shop",
            "--helm-namespace",
            "eu"
        );

        Assert.Equal(["eu/shop.b", "eu/shop.c"], Names(revision));
        var topic = (KafkaTopic)revision.Resources.Values.First().Value;
        Assert.Equal((6, "604800000"), (topic.Spec.Partitions, topic.Spec.Config["retention.ms"].ToString()));
        Assert.Equal(1, code);
        Assert.StartsWith("charts/topics/templates/topics.yaml: error: spec.partitions", text);
        Assert.Contains(
            "(in KafkaTopic/shop.c, rendered from charts/topics/Chart.yaml) [KT-07]",
            text,
            StringComparison.Ordinal
        );
    }

    [SkippableFact]
    public async Task Chart_is_rendered_again_only_when_its_input_changes()
    {
        var first = await HashAsync();
        _repository.Write("README.md", "Topics");
        var unrelated = await HashAsync();
        _repository.Write("charts/topics/README.md", "The chart");

        Assert.Equal(first, unrelated);
        Assert.NotEqual(first, await HashAsync());

        async Task<string> HashAsync() => Assert.Single((await _repository.CommitAndReadAsync()).Resources).Value.Hash;
    }

    [SkippableFact]
    public async Task Template_that_is_named_on_the_command_line_renders_its_chart() =>
        Assert.Equal(
            (0, "1 file, 1 resource, 0 errors, 0 warnings\n"),
            await _repository.ValidateAsync("charts/topics/templates/topics.yaml", "-n", "streaming")
        );

    [SkippableFact]
    public async Task Local_dependencies_are_rendered_once_and_library_charts_not_at_all()
    {
        _repository
            .Chart("charts/helpers", "", "type: library")
            .Chart(
                "charts/shop",
                "",
                """
                dependencies: [{name: topics, version: 1.0.0, repository: "file://../topics"}]
                """
            );

        Assert.Equal(["streaming/shop.orders"], Names(await _repository.CommitAndReadAsync()));
    }

    [SkippableFact]
    public async Task Template_error_includes_the_message_from_Helm()
    {
        var error = await _repository
            .Chart("charts/topics", "{{ required \"set cluster\" .Values.cluster }}")
            .RejectedAsync();

        Assert.Equal(("charts/topics/Chart.yaml", "GIT-20"), (error.File, error.RuleId));
        Assert.Contains("topics/templates/topics.yaml:1:3): set cluster", error.Message, StringComparison.Ordinal);
    }

    [SkippableTheory]
    [InlineData(
        "Chart.yaml",
        "apiVersion: v2\nname: a\nversion: 1.0.0\ndependencies: [{name: b, repository: 'URL'}]",
        "missing in charts/"
    )]
    [InlineData(
        "values.schema.json",
        "{\"$ref\": \"URL/schema.json\"}",
        "charts/topics/values.schema.json: $ref in line 1"
    )]
    public async Task Chart_that_needs_the_network_is_rejected_without_a_connection(
        string file,
        string content,
        string message
    )
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        _repository.Write(
            $"charts/topics/{file}",
            content.Replace("URL", $"http://{server.LocalEndpoint}", StringComparison.Ordinal)
        );

        Assert.Contains(message, (await _repository.RejectedAsync()).Message, StringComparison.Ordinal);
        Assert.False(server.Pending());
    }

    [SkippableTheory]
    [InlineData("{{ range until 50000 }}{{ range until 50000 }}{{ end }}{{ end }}", 1, "did not finish within 1 s")]
    [InlineData("{{ range until 5000 }}\n---\na: {{ repeat 100 \"x\" }}{{ end }}", 60, "exceed 100000 bytes")]
    [InlineData(
        "{{ $a := repeat 200000000 \"x\" }}{{ range until 50 }}{{ sha256sum $a }}{{ end }}",
        60,
        "bytes of memory"
    )]
    public async Task Render_that_exceeds_a_limit_is_stopped(string template, int seconds, string message)
    {
        _repository.Options.RenderTimeout = TimeSpan.FromSeconds(seconds);
        _repository.Options.MaxTotalBytes = 100_000;
        _repository.Options.MaxRenderMemoryBytes = 128 << 20;

        var error = Assert.Single((await _repository.Chart("charts/topics", template).CommitAndReadAsync()).Errors);

        Assert.Equal("GIT-23", error.RuleId);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _repository.Dispose();
}
