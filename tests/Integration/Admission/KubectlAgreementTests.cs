using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>Compares the manifest parser with the real kubectl, API server and webhook on the same text.</summary>
[Collection(AdmissionCollection.Name)]
public sealed class KubectlAgreementTests(AdmissionApiServer server)
{
    private const string Head = "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\n";

    private static readonly Commit Commit = new(
        ResourceKey.Of(GitSource.KindName, "gitopskafka", "platform"),
        "",
        "main",
        new string('0', 40),
        "",
        "",
        "",
        DateTimeOffset.UnixEpoch,
        0
    );

    private static readonly string[] Fields =
    [
        "partitions",
        "deletionProtection",
        "topicName",
        "config",
        "config.retention.ms",
        "config.preallocate",
        "config.min.cleanable.dirty.ratio",
    ];

    private static readonly string[] Values =
    [
        "",
        "12",
        "'12'",
        "12.0",
        "1.2e+01",
        "6.048e+08",
        "0.50",
        "1e21",
        "014",
        "0x10",
        "1_0",
        "-1",
        "yes",
        "Off",
        "'true'",
        "[]",
        "{}",
        "[compact, delete]",
        "{<<: {retention.ms: 1e+06}, segment.ms: }",
    ];

    [SkippableFact]
    public async Task Parser_reads_the_same_json_as_kubectl()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        var samples = new YamlSamples(seed: 1);
        var documents = YamlSamples
            .Selected.Concat(Enumerable.Range(0, 1_000).Select(_ => samples.Next()))
            .Select(spec => $"{Head}metadata: {{name: orders}}\nspec:\n  {spec.Replace("\n", "\n  ")}\n")
            .ToList();

        var run = await server.Kubectl.RunAsync(
            string.Join("---\n", documents),
            default,
            "patch",
            "--local",
            "--type=merge",
            "-p={}",
            "-o=json",
            "-f=-"
        );

        var expected = Objects(run.EnsureSuccess().Output);
        Assert.Equal(documents.Count, expected.Count);
        Assert.All(documents.Zip(expected), pair =>
        {
            var actual = Compose(pair.First);
            Assert.True(JsonElement.DeepEquals(pair.Second, actual), $"kubectl: {pair.Second}\nparser: {actual}");
        });
    }

    /// <summary>The results may differ only where the parser rejects a value that kubectl rewrites.</summary>
    [SkippableFact]
    public async Task Git_and_admission_accept_the_same_files_with_the_same_result()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        using var folder = new TempFolder("kubectl-agreement");
        var files = Files().ToList();
        foreach (var (name, content) in files)
            await File.WriteAllBytesAsync(folder.File(name), content);

        var run = await server.Kubectl.RunAsync(default, "create", "--dry-run=server", "-o=json", "-f", folder.Path);

        var admitted = Objects(run.Output)
            .Select(ResourceJson.Read<KafkaTopic>)
            .ToDictionary(topic => topic.Metadata.Name);
        Assert.True(admitted.Count > 30, $"only {admitted.Count} files were admitted: {run.Error}");
        Assert.All(files, file =>
        {
            var revision = RevisionReader.Read(
                Commit,
                [ManifestParser.Parse(file.Name, file.Content, ManifestLimits.Default)]
            );
            if (revision.Errors.Any(error => error.RuleId == YamlRules.Unquoted))
                return;
            var fromGit = Describe(revision.Resources.Values.SingleOrDefault()?.Value as KafkaTopic);
            var fromKubectl = Describe(admitted.GetValueOrDefault(Path.GetFileNameWithoutExtension(file.Name)));
            Assert.True(fromGit == fromKubectl, $"{Encoding.UTF8.GetString(file.Content)}{fromGit}\n{fromKubectl}");
        });
    }

    /// <summary>Each file holds one topic, which is named after the file.</summary>
    private static IEnumerable<(string Name, byte[] Content)> Files()
    {
        var combinations = Fields.SelectMany(field => Values.Select(value => (Field: field, Value: value)));
        foreach (var (number, (field, value)) in combinations.Index())
        {
            var line = field.Split('.', 2) is [_, var setting]
                ? $"config:\n    {setting}: {value}"
                : $"{field}: {value}";
            yield return Utf8($"field-{number}.yaml", Topic($"field-{number}", field: line));
        }

        yield return Utf8("generated.yaml", Topic("generated", ", creationTimestamp: null, labels: ") + "status: {}\n");
        yield return Utf8("finalizer.yaml", Topic("finalizer", ", finalizers: [example.com/keep]"));
        yield return Utf8("boolean-label.yaml", Topic("boolean-label", ", labels: {critical: true}"));
        yield return Utf8("word-label.yaml", Topic("word-label", ", labels: {critical: yes}"));
        yield return Utf8("list.yaml", "apiVersion: v1\nkind: List\nitems:\n- " + Topic("list").Replace("\n", "\n  "));
        yield return Utf8(
            "typed-list.yaml",
            Head.Replace("Topic", "TopicList") + "items:\n- " + Topic("typed-list")[Head.Length..].Replace("\n", "\n  ")
        );
        yield return Utf8("json.json", Compose(Topic("json")).GetRawText().Replace(":6", ":0.6e1"));
        yield return Utf8("marked.yaml", "\uFEFF" + Topic("marked").Replace("\n", "\r\n"));
        yield return ("wide.yaml", [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Topic("wide"))]);

        static (string, byte[]) Utf8(string name, string text) => (name, Encoding.UTF8.GetBytes(text));
    }

    private static string Topic(string name, string metadata = "", string field = "") =>
        $$"""
            {{Head}}metadata: {name: {{name}}, namespace: corpus{{metadata}}}
            spec:
              <<: {clusterRef: {name: absent}, partitions: 6, replicationFactor: 3}
              {{field}}

            """;

    private static string Describe(KafkaTopic? topic)
    {
        if (topic is null)
            return "rejected";
        var config = topic.Spec.Config.OrderBy(setting => setting.Key, StringComparer.Ordinal);
        return $"{topic.TopicName} {topic.Spec.Partitions} {topic.Spec.DeletionProtection} {string.Join(' ', config)}";
    }

    private static JsonElement Compose(string yaml)
    {
        var (roots, errors, _) = ComposedYaml.Parse(yaml, 1, ManifestLimits.Default, new AliasBudget(1_000));
        Assert.True(errors.Count == 0, $"{yaml}{string.Join('\n', errors.ToSorted())}");
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer))
            roots.Single().WriteTo(writer);
        return JsonElement.Parse(buffer.ToArray());
    }

    private static List<JsonElement> Objects(string output)
    {
        var reader = new Utf8JsonReader(
            Encoding.UTF8.GetBytes(output),
            new JsonReaderOptions { AllowMultipleValues = true }
        );
        var objects = new List<JsonElement>();
        while (reader.Read())
            objects.Add(JsonElement.ParseValue(ref reader));
        return objects;
    }
}
