using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Manifests;

/// <summary>
/// Checks that the parser reads YAML and JSON as kubectl does. The integration test KubectlAgreementTests compares the
/// same forms with the real kubectl.
/// </summary>
public sealed class KubectlSyntaxTests
{
    private const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata:
          name: orders
          namespace: streaming
        spec:
          clusterRef: {name: main}
          partitions: 12
          replicationFactor: 3

        """;

    private const string Connector = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaConnector
        metadata: {name: archive, namespace: streaming}
        spec:
          connectRef: {name: main}
          class: com.example.Sink

        """;

    private const string Cluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: main, namespace: streaming}
        spec:
          version: 4.2.1

        """;

    private const string Json = """
        {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaTopic","metadata":{"name":"orders","namespace":"streaming"},
         "spec":{"clusterRef":{"name":"main"},"partitions":1.2e1,"replicationFactor":3,"config":null}}
        """;

    [Theory]
    [InlineData("partitions: 12.0", "partitions: 12")]
    [InlineData("partitions: 12\n  topicName: \"a\\\nb\"", "partitions: 12\n  topicName: ab")]
    [InlineData("<<:\n    {partitions: &n 1, topicName: a}", "partitions: 1\n  topicName: a")]
    [InlineData("partitions: 1_2", "partitions: 12")]
    [InlineData("partitions: !!int '12'", "partitions: 12")]
    [InlineData("<<: [{partitions: 12}, {partitions: 6}]", "partitions: 12")]
    [InlineData("<<: {partitions: 6}\n  partitions: 12", "partitions: 12")]
    [InlineData("partitions: 12\n  config:\n  topicName: ~", "partitions: 12")]
    [InlineData("partitions: 12\n  deletionProtection: On", "partitions: 12\n  deletionProtection: true")]
    [InlineData("partitions: 1\n  config: {retention.ms: }", "partitions: 1\n  config: {}")]
    [InlineData("partitions: 1\n  config: {preallocate: no}", "partitions: 1\n  config: {preallocate: false}")]
    [InlineData("partitions: 1\n  config: {flush.ms: 6.048e+08}", "partitions: 1\n  config: {flush.ms: 604800000}")]
    public void Equivalent_syntax_has_the_same_hash_and_no_warnings(string written, string plain)
    {
        var file = Read(Topic.Replace("partitions: 12", written));

        Assert.Empty(file.Warnings);
        Assert.Equal(Hash(Read(Topic.Replace("partitions: 12", plain))), Hash(file));
    }

    [Theory]
    [InlineData("9223372036854775807", "9223372036854775807")]
    [InlineData("0x1F", "31")]
    [InlineData("+5", "5")]
    [InlineData("1_000", "1000")]
    [InlineData("True", "true")]
    [InlineData("0.5", "0.5")]
    [InlineData(".5", "0.5")]
    [InlineData("'off'", "off")]
    [InlineData("'1.10'", "1.10")]
    public void Connector_setting_has_the_value_that_kubectl_sends(string written, string value)
    {
        var file = Read($"{Connector}  config: {{mode: {written}}}\n");

        Assert.Empty(file.Errors.Concat(file.Warnings));
        Assert.Equal(value, ((KafkaConnector)file.Resources.Single().Value).Spec.Config["mode"].Text);
    }

    [Theory]
    [InlineData("mode: off")]
    [InlineData("mode: 1.10")]
    [InlineData("mode: 1234e5")]
    [InlineData("mode: .50")]
    [InlineData("mode: 0X1F")]
    [InlineData("mode: 0123")]
    [InlineData("mode: 18446744073709551616")]
    [InlineData("min.cleanable.dirty.ratio: 1.0")]
    [InlineData("log.cleaner.io.max.bytes.per.second: 1e+07")]
    [InlineData("on: a")]
    public void Setting_that_kubectl_would_rewrite_rejects_the_revision(string setting)
    {
        var revision = RevisionReader.Read(World.Commit, [Read($"{Connector}  config: {{{setting}}}\n")]);

        var error = Assert.Single(revision.Errors, error => error.RuleId == "YAML-21");
        Assert.EndsWith("; quote it", error.Message, StringComparison.Ordinal);
        Assert.False(revision.IsValid);
    }

    [Fact]
    public void Number_in_an_offset_must_be_shortened_because_quotes_would_make_it_text()
    {
        const string Offsets =
            "  offsets: {id: a, action: alter, offsets: [{partition: {file: a}, offset: {position: 1.0}}]}\n";

        var error = Assert.Single(Read(Connector + Offsets).Errors, error => error.RuleId == "YAML-21");

        Assert.Contains("write the number in its shortest form", error.Message, StringComparison.Ordinal);
        Assert.Empty(Read(Connector + Offsets.Replace("1.0", "1")).Errors);
    }

    [Fact]
    public void Document_of_another_tool_needs_no_quotes()
    {
        var file = Read($"on: push\nenv: {{debug: off}}\n---\n{Topic}");

        Assert.Equal(Hash(Read(Topic)), Hash(file));
    }

    [Fact]
    public void Integer_that_Helm_printed_reaches_a_connector_as_an_integer() =>
        Assert.Equal(
            Hash(Read($"{Connector}  config: {{flush.size: 1000000}}\n")),
            Hash(Read($"{Connector}  config: {{flush.size: 1e+06}}\n"))
        );

    [Fact]
    public void Sidecar_gets_booleans_and_integers_only_where_Kubernetes_needs_them()
    {
        const string Written = "{tty: yes, securityContext: {runAsUser: 1.00065e+09}, workingDir: null}";
        const string Plain = "{tty: true, securityContext: {runAsUser: 1000650000}, workingDir: null}";

        var rewritten = Read(WithSidecar("{env: [{name: A, value: on}], resources: {limits: {cpu: 1.0}}}"));

        Assert.Equal(Hash(Read(WithSidecar(Plain))), Hash(Read(WithSidecar(Written))));
        Assert.Equal(
            [
                "spec.brokers.template.sidecars[0].env[0].value",
                "spec.brokers.template.sidecars[0].resources.limits.cpu",
            ],
            rewritten.Errors.Select(error => $"{error.Path}")
        );

        static string WithSidecar(string sidecar) =>
            Cluster + "  brokers: {replicas: 3, template: {sidecars: [" + sidecar + "]}}\n";
    }

    [Fact]
    public void Boolean_label_is_rejected_as_kubectl_rejects_it() =>
        Assert.Equal(
            "orders.yaml:6:12: metadata.labels[critical]: kubectl reads this value as a boolean; quote it [YAML-21]",
            Assert.Single(Read(Topic.Replace("spec:", "  labels: {critical: yes}\nspec:")).Errors).ToString()
        );

    [Theory]
    [InlineData("partitions: 014")]
    [InlineData("partitions: 6\n  <<: {partitions: 12}")]
    public void Ambiguous_syntax_is_read_as_in_kubectl_with_a_warning(string written)
    {
        var file = Read(Topic.Replace("partitions: 12", written));

        Assert.Equal(Hash(Read(Topic)), Hash(file));
        Assert.Equal("YAML-18", Assert.Single(file.Warnings).RuleId);
    }

    [Fact]
    public void Exported_resource_has_the_hash_of_its_manifest()
    {
        const string Metadata = """
              uid: 0b0e7f0c-1111-4222-8333-444455556666
              resourceVersion: "4711"
              generation: 2
              creationTimestamp: "2026-12-01T10:00:00Z"
              managedFields: [{manager: kubectl}]
              ownerReferences: [{kind: Application, name: shop}]
              finalizers: [gitopskafka.io/teardown]
              labels: {gitopskafka.io/source: platform}
              annotations: {gitopskafka.io/commit: abc, kubectl.kubernetes.io/last-applied-configuration: "{}"}
            status: {observedGeneration: 2}

            """;
        var exported = Connector.Replace(
            "metadata: {name: archive, namespace: streaming}\n",
            $"metadata:\n  name: archive\n  namespace: streaming\n{Metadata}"
        );

        Assert.Equal(Hash(Read(Connector)), Hash(Read(exported)));
    }

    [Fact]
    public void Utf16_with_a_byte_order_mark_is_read()
    {
        foreach (var encoding in new[] { Encoding.Unicode, Encoding.BigEndianUnicode })
        {
            byte[] content = [.. encoding.Preamble, .. encoding.GetBytes(Topic.Replace("\n", "\r\n"))];

            Assert.Equal(Hash(Read(Topic)), Hash(ManifestParser.Parse("orders.yaml", content, ManifestLimits.Default)));
        }
    }

    [Fact]
    public void Concatenated_files_may_each_have_a_byte_order_mark() =>
        Assert.Equal(2, Read($"\uFEFF{Topic}---\n\uFEFF{Connector}").Resources.Length);

    [Fact]
    public void Concatenated_JSON_values_are_read_with_their_positions()
    {
        var file = Read($"{Json}\n{Json.Replace("1.2e1", "\"\\ud83d\\ude00\"")}");

        Assert.Equal(Hash(Read(Topic)), file.Resources.Single().Hash);
        var error = Assert.Single(file.Errors);
        Assert.Equal((4, 39, "SCHEMA-02"), (error.Line, error.Column, error.RuleId));
    }

    [Theory]
    [InlineData("0123456")]
    [InlineData("0923456")]
    [InlineData("*123456")]
    [InlineData("!123456")]
    [InlineData("!!bool 123456")]
    [InlineData("123456e2")]
    [InlineData("@123456")]
    [InlineData("\"123456\\q\"")]
    [InlineData("{123456.5}")]
    [InlineData("|123456")]
    public void Syntax_error_or_warning_never_shows_the_value(string password)
    {
        var file = Read($"{Connector}  config:\n    password: {password}\n");

        var message = Assert.Single(file.Errors.Concat(file.Warnings)).ToString();
        Assert.DoesNotContain("23456", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0123456")]
    [InlineData("123456")]
    public void Number_in_an_environment_variable_is_rejected_without_showing_it(string password)
    {
        var template = "{extraEnv: [{name: PASSWORD, value: " + password + "}]}";

        var error = Assert.Single(Read(Cluster + "  brokers: {replicas: 3, template: " + template + "}\n").Errors);

        Assert.Equal("spec.brokers.template.extraEnv[0].value", error.Path?.ToString());
        Assert.EndsWith("quote it", error.Message, StringComparison.Ordinal);
        Assert.DoesNotMatch("[0-9]", error.Message);
    }

    [Fact]
    public void Setting_without_a_space_after_the_colon_is_not_dropped_silently() =>
        Assert.StartsWith(
            "orders.yaml:10:12: spec.config: this entry is read as a key without a value",
            Assert.Single(Read(Topic + "  config: {retention.ms:1000}\n").Warnings).ToString(),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("apiVersion", "```yaml\napiVersion", "1:1: this line is a Markdown code fence")]
    [InlineData("kind: ", "kind:\u00a0", "2:6: this is a no-break space")]
    [InlineData("\n", "\r", "1:36: a carriage return")]
    [InlineData("12", "{{ .Values.partitions }}", "8:15: this is an unrendered template")]
    [InlineData("spec:", "{{- if .Values.enabled }}\nspec:", "6:1: this is an unrendered template")]
    [InlineData("spec:", "=======\nspec:", "6:1: this line is a Git conflict marker")]
    [InlineData("12", "\"1\n2\"\n  a: 1", "8:3: spec.partitions: Invalid value")]
    public void Error_names_the_cause_and_its_position(string original, string replacement, string expected) =>
        Assert.StartsWith(
            $"orders.yaml:{expected}",
            Read(Topic.Replace(original, replacement)).Errors[0].ToString(),
            StringComparison.Ordinal
        );

    private static string Hash(ManifestFile file)
    {
        Assert.Empty(file.Errors);
        return file.Resources.Single().Hash;
    }

    private static ManifestFile Read(string content) =>
        ManifestParser.Parse("orders.yaml", Encoding.UTF8.GetBytes(content), ManifestLimits.Default);
}
