using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Cli;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>
/// Checks the YAML blocks of the manual. A complete manifest must pass <c>validate</c>, a fragment must match the
/// schema of its kind, and any other YAML must parse.
/// </summary>
public sealed class DocumentedManifestTests
{
    private const string BlockFile = "block.yaml";

    /// <summary>
    /// The kinds of the fragments on each page. On all other pages, they are parts of a KafkaCluster.
    /// </summary>
    private static readonly Dictionary<string, string[]> FragmentKinds = new(StringComparer.Ordinal)
    {
        ["docs/guides/backup.md"] = ["KafkaBackup"],
        ["docs/guides/ci-checks.md"] = ["KafkaCluster", "GitSource"],
        ["docs/guides/git-sources.md"] = ["GitSource"],
        ["docs/guides/kafka-connect.md"] = ["KafkaConnect", "KafkaConnector"],
        ["docs/guides/mirroring.md"] = ["KafkaMirror"],
        ["docs/guides/schemas.md"] = ["SchemaRegistry"],
        ["docs/guides/topics.md"] = ["KafkaGroup"],
        ["docs/guides/users.md"] = ["KafkaUser", "KafkaCluster"],
    };

    private static readonly JsonObject[] Examples =
    [
        .. Directory
            .GetFiles(Path.Combine(Checkout.Root, "docs", "examples"), "*.yaml")
            .Order(StringComparer.Ordinal)
            .SelectMany(file => Parse(new CodeBlock(file, 1, "yaml", File.ReadAllText(file))).Documents),
    ];

    [Fact]
    public async Task Every_yaml_block_in_the_manual_is_valid()
    {
        var blocks = CodeBlock.InManual().Where(block => block.Language is "yaml" or "yml").ToList();
        var problems = new List<string>();
        foreach (var page in blocks.GroupBy(block => block.Page, StringComparer.Ordinal))
            problems.AddRange(await ProblemsOfAsync([.. page]));

        Assert.NotEmpty(blocks);
        ManualPages.AssertNoProblems(problems);
    }

    [Fact]
    public async Task Syntax_errors_wrong_fragments_and_rule_violations_are_all_reported()
    {
        const string Page = """
            ```yaml
            resources: [unclosed
            ```
            ```yaml
            spec: {brokers: {colour: red}}
            ```
            ```yaml
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: clicks, namespace: streaming}
            spec: {clusterRef: {name: orders}, partitions: 1, replicationFactor: 4}
            ```
            """;

        var problems = await ProblemsOfAsync([.. CodeBlock.Parse("page.md", Page)]);

        Assert.Contains(problems, problem => problem.Contains("[YAML-", StringComparison.Ordinal));
        Assert.Contains(problems, problem => problem.Contains("spec.brokers.colour", StringComparison.Ordinal));
        // Only the related cluster in docs/examples shows that there are fewer than 4 brokers.
        Assert.Contains(problems, problem => problem.StartsWith("page.md:11:", StringComparison.Ordinal));
    }

    private static async Task<List<string>> ProblemsOfAsync(CodeBlock[] page)
    {
        var blocks = page.Select(Parse).ToList();
        JsonObject[] candidates = [.. blocks.SelectMany(block => block.Documents).Where(IsManifest), .. Examples];
        var problems = new List<string>();
        foreach (var (block, documents, errors) in blocks)
        {
            problems.AddRange(errors);
            problems.AddRange(documents.Where(IsFragment).SelectMany(fragment => CheckFragment(block, fragment)));
            if (documents.Exists(IsManifest))
                problems.AddRange(await ValidateAsync(block, [.. documents.Where(IsManifest)], candidates));
        }

        return problems;
    }

    private static ParsedBlock Parse(CodeBlock block)
    {
        var (roots, errors, _) = ComposedYaml.Parse(
            block.Text,
            block.Line,
            ManifestLimits.Default,
            new AliasBudget(1_000)
        );
        var documents = new List<JsonObject>();
        foreach (var root in roots)
        {
            using var buffer = new MemoryStream();
            using (var writer = new Utf8JsonWriter(buffer))
                root.WriteTo(writer);
            if (JsonNode.Parse(buffer.ToArray()) is JsonObject document)
                documents.Add(document);
        }

        return new ParsedBlock(block, documents, [.. errors.ToSorted().Select(error => $"{block.Page}{error}")]);
    }

    private static bool IsManifest(JsonObject document) =>
        document["apiVersion"]?.ToString().StartsWith(ResourceKinds.Group, StringComparison.Ordinal) == true;

    /// <summary>A spec with containers belongs to the pod of a client application.</summary>
    private static bool IsFragment(JsonObject document) =>
        !document.ContainsKey("apiVersion")
        && document.Any(field => field.Key is "metadata" or "spec" or "template")
        && document["spec"]?["containers"] is null;

    /// <summary>Returns the violations for the kind that fits best. A fragment may omit required fields.</summary>
    private static List<string> CheckFragment(CodeBlock block, JsonObject fragment)
    {
        var manifest = fragment.ContainsKey("template")
            ? new JsonObject { ["spec"] = new JsonObject { ["brokers"] = fragment.DeepClone() } }
            : fragment;
        var json = JsonSerializer.SerializeToElement(manifest);
        return FragmentKinds
            .GetValueOrDefault(block.Page, ["KafkaCluster"])
            .Select(kind =>
                SchemaCheck
                    .Check(KindSchema.Of(ResourceKinds.Get(kind)).Manifest, json)
                    .Where(violation => violation.RuleId != SchemaRules.Required)
                    .Select(violation => $"{block.Page}:{block.Line}: as a part of a {kind}: {violation}")
                    .ToList()
            )
            .MinBy(violations => violations.Count)!;
    }

    private static async Task<IEnumerable<string>> ValidateAsync(
        CodeBlock block,
        JsonObject[] manifests,
        JsonObject[] candidates
    )
    {
        using var harness = new CliHarness();
        // The empty lines make the reported line numbers match the page.
        harness.Write(BlockFile, new string('\n', block.Line - 1) + block.Text);
        foreach (var (index, related) in RelatedTo(manifests, candidates).Index())
            harness.Write($"related-{index}.yaml", YamlText.Write(JsonSerializer.SerializeToElement(related)));
        foreach (var file in manifests.Select(manifest => manifest["spec"]?["schemaFile"]).OfType<JsonNode>())
            harness.Write(file.ToString(), "syntax = \"proto3\";\nmessage Order { string id = 1; }\n");

        var result = await harness.RunAsync("validate");

        if (result.Code == 0)
            return [];
        return result
            .Output.Split('\n')
            .Where(line => line.Contains(": error: ", StringComparison.Ordinal))
            .Select(line => line.Replace(BlockFile, block.Page, StringComparison.Ordinal))
            .Append($"{block.Page}:{block.Line}: {result.Error.Trim()}");
    }

    /// <summary>
    /// Returns the candidates that the manifests reference, directly or indirectly. The first candidate with a given
    /// kind and name wins, so a resource on the page hides an example.
    /// </summary>
    private static IEnumerable<JsonObject> RelatedTo(JsonObject[] manifests, JsonObject[] candidates)
    {
        var resources = manifests.ToList();
        for (var index = 0; index < resources.Count; index++)
        {
            foreach (var key in ReferencesOf(resources[index]))
            {
                var related = Array.Find(candidates, candidate => KeyOf(candidate) == key);
                if (related is not null && !resources.Exists(resource => KeyOf(resource) == key))
                    resources.Add(related);
            }
        }

        return resources.Skip(manifests.Length);
    }

    private static string KeyOf(JsonObject manifest) => $"{manifest["kind"]}/{manifest["metadata"]?["name"]}";

    private static string[] ReferencesOf(JsonObject manifest) =>
        [
            $"KafkaCluster/{manifest["spec"]?["clusterRef"]?["name"]}",
            $"KafkaUser/{manifest["spec"]?["userRef"]?["name"]}",
            $"KafkaConnect/{manifest["spec"]?["connectRef"]?["name"]}",
            $"SchemaRegistry/{manifest["spec"]?["schemaRegistryRef"]?["name"]}",
        ];

    private sealed record ParsedBlock(CodeBlock Block, List<JsonObject> Documents, string[] Errors);
}
