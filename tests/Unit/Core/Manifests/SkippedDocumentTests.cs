namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class SkippedDocumentTests
{
    private const string Body =
        "metadata: {name: orders, namespace: streaming}\n"
        + "spec: {clusterRef: {name: main}, partitions: 6, replicationFactor: 3}\n";

    private const string Topic = "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\n" + Body;

    private const string Namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: streaming}\n";

    private const string NotAnObject = "not a Kubernetes object";

    [Theory]
    [InlineData(Namespace, "v1 Namespace streaming")]
    [InlineData("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n" + Body, "kafka.strimzi.io/v1 KafkaTopic orders")]
    [InlineData("apiVersion: gitops.io/v1\nkind: Schema\n", "gitops.io/v1 Schema")]
    [InlineData("apiVersion: v1\nkind: Secret\nstringData: {password: 0123456}\nsops: {version: 3.9.0}\n", "v1 Secret")]
    [InlineData("apiVersion: v1\nkind: ConfigMap\ndata: {a: \"\uFEFF\", a: x}\n", "v1 ConfigMap")]
    [InlineData("apiVersion: v2\nname: topics\nversion: 1.0.0\n", NotAnObject)]
    [InlineData("on: push\njobs: {validate: {runs-on: ubuntu-latest}}\n", NotAnObject)]
    [InlineData("topics:\n- {kind: KafkaTopic, name: orders}\n", NotAnObject)]
    [InlineData("- op: replace\n  path: /spec/partitions\n  value: 12\n", NotAnObject)]
    [InlineData("script: !reference [.setup, script]\nbucket: !Ref Logs\n", NotAnObject)]
    [InlineData("replicas: 1\nreplicas: 2\n1.5: .inf\n~: *shared\n", NotAnObject)]
    [InlineData("plain text\n", NotAnObject)]
    [InlineData("apiVersion: apps/v1\nkind: Deployment\nspec: [\n", "another API group")]
    [InlineData("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: a: b\n", "another API group")]
    public void Document_of_another_tool_is_skipped_and_other_documents_are_read(string document, string description)
    {
        var file = Read("all.yaml", $"{document}---\n{Topic}");

        Assert.Empty(file.Errors);
        Assert.Empty(file.Warnings);
        Assert.Single(file.Resources);
        Assert.Equal(new SkippedDocument("all.yaml", 1, description), Assert.Single(file.Skipped));
    }

    [Theory]
    [InlineData("apiVersion: gitopskafa.io/v1alpha1\nkind: KafkaTopic\n" + Body, "SCHEMA-04")]
    [InlineData("apiVersion: gitops-kafka.com/v1alpha1\nkind: KafkaTopic\n" + Body, "SCHEMA-04")]
    [InlineData("apiVersion: gitops.kafka.io/v1alpha1\nkind: KafkaTopic\n" + Body, "SCHEMA-04")]
    [InlineData("apiVersion: kafka.GitOpsKafka.io/v1\nkind: Topic\n" + Body, "SCHEMA-04")]
    [InlineData("apiVersion: gitopskafka.io/v1\nkind: KafkaTopic\n" + Body, "SCHEMA-04")]
    [InlineData("apiVersion: v1alpha1\nkind: KafkaTopic\n" + Body, "SCHEMA-04")]
    [InlineData("kind: KafkaTopic\n" + Body, "SCHEMA-03")]
    [InlineData("apiVersion:\nkind: KafkaTopic\n" + Body, "SCHEMA-03")]
    [InlineData("kind: kafkatopic\n" + Body, "SCHEMA-03")]
    [InlineData(Body, "SCHEMA-03")]
    [InlineData("ApiVersion: gitopskafka.io/v1alpha1\nKind: KafkaTopic\n", "SCHEMA-01")]
    [InlineData(Namespace + Topic, "YAML-06")]
    [InlineData(Topic + Namespace, "YAML-06")]
    [InlineData("apiVersion: {{ .Values.api }}\nkind: KafkaTopic\n", "YAML-01")]
    [InlineData("- {apiVersion: gitopskafka.io/v1alpha1, kind: KafkaTopic}\n", "SCHEMA-02")]
    [InlineData("apiVersion: v1\nkind: List\nitem: [{apiVersion: gitopskafka.io/v1alpha1}]\n", "SCHEMA-02")]
    [InlineData("spec: a: b\n", "YAML-01")]
    [InlineData("<<<<<<< HEAD\n" + Topic + "=======\n>>>>>>> main\n", "YAML-16")]
    [InlineData("\0GITCRYPT\0abc", "YAML-14")]
    [InlineData("version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n", "YAML-01")]
    public void Document_that_might_be_a_GitOpsKafka_resource_is_an_error(string document, string rule)
    {
        var file = Read("topic.yaml", document);

        Assert.Contains(rule, file.Errors.Select(error => error.RuleId));
        Assert.Empty(file.Skipped);
    }

    [Theory]
    [InlineData("""{"extends": ["config:recommended"]}""")]
    [InlineData("{\n  // Comments are common in editor settings.\n  \"a\": 1,\n}")]
    [InlineData("""{"a": [1, """)]
    [InlineData("""{"a": 1, "a": 2}""")]
    [InlineData("""{"kind": "Schema", "fields": []}""")]
    [InlineData("""["\ud800"]""")]
    [InlineData("\"string\"")]
    [InlineData("\0\u0001")]
    [InlineData("")]
    public void Json_file_of_another_tool_is_never_an_error(string content)
    {
        var file = Read("settings.json", content);

        Assert.Empty(file.Errors);
        Assert.Single(file.Skipped);
    }

    [Theory]
    [InlineData("""{"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic", "metadata": {""")]
    [InlineData("""{/* a */ "apiVersion": "gitopskafka.io/v1alpha1", /* b */ "kind": "KafkaTopic"}""")]
    [InlineData("""{"kind": "KafkaTopic", "metadata": {"name": "orders"}}""")]
    public void Json_file_that_might_be_a_GitOpsKafka_resource_is_an_error(string content) =>
        Assert.NotEmpty(Read("topic.json", content).Errors);

    [Fact]
    public void File_of_another_tool_may_have_any_encoding_and_directives()
    {
        var content = Encoding.Latin1.GetBytes("%YAML 1.2\n---\ngreeting: Gr\u00fc\u00dfe\n");

        var file = ManifestParser.Parse("values.yaml", content, ManifestLimits.Default);

        Assert.Empty(file.Errors);
        Assert.Single(file.Skipped);
    }

    [Fact]
    public void List_items_are_read_or_skipped_individually()
    {
        var file = Read(
            "list.yaml",
            """
            apiVersion: v1
            kind: List
            items:
            - {apiVersion: v1, kind: Namespace, metadata: {name: streaming}}
            - apiVersion: gitopskafka.io/v1alpha1
              kind: KafkaTopicList
              items:
              - metadata: {name: orders, namespace: streaming}
                spec: {clusterRef: {name: main}, partitions: 6, replicationFactor: 3}
            """
        );

        Assert.Empty(file.Errors);
        Assert.Equal("list.yaml:8", Assert.Single(file.Resources).Location);
        Assert.Equal(4, Assert.Single(file.Skipped).Line);
    }

    private static ManifestFile Read(string file, string content) =>
        ManifestParser.Parse(file, Encoding.UTF8.GetBytes(content), ManifestLimits.Default);
}
