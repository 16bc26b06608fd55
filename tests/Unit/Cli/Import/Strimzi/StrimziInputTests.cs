namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>Tests how <c>import --from strimzi</c> reads files and handles bad input.</summary>
public sealed class StrimziInputTests : IDisposable
{
    private const string Topic = """
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: clicks, labels: {strimzi.io/cluster: orders}}
        spec: {partitions: 6}

        """;

    private const string Kafka = """
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec: {kafka: {listeners: [{name: plain, port: 9092, type: internal, tls: false}]}}
        """;

    private const string OtherKafka = "{apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: orders}}";

    private readonly CliHarness _cli = new();

    [Fact]
    public async Task Standard_input_is_converted_and_a_complete_conversion_exits_with_0()
    {
        _cli.Input = Topic;

        var result = await ImportAsync("-f", "-", "-n", "streaming");

        Assert.Equal(0, result.Code);
        Assert.Contains("partitions: 6", _cli.Read("out/topics/clicks.yaml"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Folder_is_read_recursively_in_any_encoding_without_hidden_files()
    {
        _cli.Write("in/.github/broken.yaml", "{").Write("in/README.md", "{").Write("in/topics/clicks.YML", "");
        await File.WriteAllTextAsync(
            Path.Combine(_cli.Folder, "in/topics/clicks.YML"),
            Topic.ReplaceLineEndings("\r\n"),
            Encoding.Unicode
        );

        var result = await ImportAsync("-f", "in", "-f", "in/topics/clicks.YML", "-n", "streaming");

        Assert.Equal(0, result.Code);
        Assert.Contains("partitions: 6", _cli.Read("out/topics/clicks.yaml"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("copy.yaml", Topic)]
    [InlineData("mixed.yaml", Topic + "---\napiVersion: v1\nkind: ConfigMap\ndata: {{ .Values.data }\n")]
    [InlineData("archive/broken.yaml", Topic + "spec: {}")]
    [InlineData("ansible/site.yml", "{% for host in hosts %}\n- a: b\n")]
    [InlineData("stack.yaml", "a: !Ref b\na: 2\n")]
    [InlineData("tsconfig.json", "// A comment.\n{\"a\": 1,}")]
    [InlineData("ui/Chart.yaml", "apiVersion: v2\nname: ui\nversion: 1.0.0\n")]
    public async Task Unrelated_ignored_or_identical_file_does_not_stop_the_import(string path, string text)
    {
        _cli.Write(".sourceignore", "archive/\n").Write("topic.yaml", Topic).Write(path, text);

        var result = await ImportAsync("-f", ".", "-n", "streaming");

        Assert.True(result.Code == 0, result.Output + result.Error);
        Assert.Contains("Imported 1 KafkaTopic", result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("broken.yaml", Topic + "spec: {}", 2)]
    [InlineData("broken.json", "{\"apiVersion\": \"kafka.strimzi.io/v1\", \"kind\": \"Kafka\"", 2)]
    [InlineData("kustomization.yaml", "resources: [topic.yaml]", 1)]
    public async Task File_that_affects_the_result_and_cannot_be_read_is_named(string path, string text, int code)
    {
        _cli.Write("topic.yaml", Topic).Write(path, text);

        var result = await ImportAsync("-f", ".", "-n", "streaming");

        Assert.Equal(code, result.Code);
        Assert.Contains($"{path}:", result.Output + result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task File_that_a_kustomization_does_not_list_is_named()
    {
        _cli.Write("topic.yaml", Topic).Write("app/kustomization.yaml", "resources: []").Write("app/a/b.yaml", Topic);

        var result = await ImportAsync("-f", ".", "-n", "streaming");

        Assert.Contains("b.yaml is not part of a kustomization", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Misspelled_field_is_reported_with_its_line_and_exits_with_1()
    {
        _cli.Write("topic.yaml", Topic.Replace("partitions", "partitons", StringComparison.Ordinal) + "extra: 1\n");

        var result = await ImportAsync("-f", "topic.yaml", "-n", "streaming");

        Assert.Equal(1, result.Code);
        Assert.Contains(
            "topic.yaml:4: KafkaTopic streaming/clicks: spec.partitons: ",
            result.Output,
            StringComparison.Ordinal
        );
        Assert.Contains("topic.yaml:5: KafkaTopic streaming/clicks: extra: ", result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Topic, "-f -", "stdin:1: KafkaTopic clicks has no namespace; set one with --namespace")]
    [InlineData(Kafka + "\n---\n" + OtherKafka, "-f - -n shop", "is also defined in stdin:1")]
    [InlineData(Topic + "spec: {}", "-f - -n shop", "stdin:5:1: ")]
    [InlineData("spec: {{ .Values.spec }", "-f -", "unrendered template")]
    [InlineData(Kafka, "-f - -n shop", "has no brokers; add its KafkaNodePools")]
    [InlineData("", "-f -", "the input has no resources of the API group kafka.strimzi.io")]
    [InlineData(Topic, "-f missing", "missing: no such file or directory")]
    [InlineData(Topic, "-f - -A", "--all-namespaces cannot be used with --file")]
    [InlineData(Topic, "-f - --name-suffix=_2", "--name-suffix _2: must consist of")]
    [InlineData(Topic, "-f - --target=external --name-suffix=2", "only with --target new")]
    [InlineData("", "-n shop", "the namespace shop has no resources of Strimzi")]
    public async Task Bad_input_is_an_error_and_writes_nothing(string input, string arguments, string message)
    {
        _cli.Input = input;

        var result = await ImportAsync(arguments.Split(' '));

        Assert.Equal(2, result.Code);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(_cli.Folder, "out")));
    }

    public void Dispose() => _cli.Dispose();

    private Task<CliResult> ImportAsync(params string[] arguments) =>
        _cli.RunAsync(["import", "out", "--from", "strimzi", .. arguments]);
}
