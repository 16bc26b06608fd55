using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Core.Planning;
using static GitOpsKafka.Tests.Unit.Cli.ValidateCommandTests;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed partial class ValidateInputTests : IDisposable
{
    private const string Namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: streaming}\n";

    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Skipped_documents_are_counted_and_listed_when_verbose()
    {
        const string Summary = "2 files, 1 resource, 0 errors, 0 warnings, 2 documents skipped\n";
        const string SkippedList =
            "all.yaml:1: skipped: v1 Namespace streaming\n" + "values.yaml:1: skipped: not a Kubernetes object\n";
        _harness.Write("all.yaml", $"{Namespace}---\n{ValidTopic}").Write("values.yaml", "replicas: 3\n");

        Assert.Equal(new CliResult(0, "", Summary), await _harness.RunAsync("validate", "--strict"));
        Assert.Equal(new CliResult(0, "", SkippedList + Summary), await _harness.RunAsync("validate", "--verbose"));
        var json = JsonElement.Parse((await _harness.RunAsync("validate", "-o", "json")).Output);
        Assert.Equal(2, json.GetProperty("skipped").GetInt32());
    }

    [Fact]
    public async Task Folder_without_resources_gets_a_warning_and_a_single_file_does_not()
    {
        _harness.Write("apps/namespace.yaml", Namespace);

        var result = await _harness.RunAsync("validate", "apps");

        Assert.Equal(0, result.Code);
        Assert.Equal(
            "apps: warning: no resources of the API group gitopskafka.io were found; check the path [YAML-19]\n",
            result.Output
        );
        Assert.Equal(1, (await _harness.RunAsync("validate", "apps", "--strict")).Code);
        Assert.Equal(0, (await _harness.RunAsync("validate", "apps/namespace.yaml", "--strict")).Code);
    }

    [Fact]
    public async Task Standard_input_is_checked_for_dangling_references()
    {
        var renamed = YamlText.Write(World.Cluster().Manifest.Json).Replace("name: orders", "name: prod-orders");
        _harness.Input = $"{renamed}---\n{ValidTopic}";

        Assert.Contains("[GEN-03]", (await _harness.RunAsync("validate", "-")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Manifest_that_the_reconciler_would_block_for_its_size_fails_validation()
    {
        var padding = new string(' ', 600_000);
        _harness.Write(
            "large.yaml",
            $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: Schema
            metadata: {name: orders-value, namespace: streaming}
            spec: {schemaRegistryRef: {name: shop}, schema: '{"type":{{{padding}}}"string"}'}
            """
        );

        var result = await _harness.RunAsync("validate");

        Assert.Equal(1, result.Code);
        Assert.StartsWith("large.yaml:4:1: error: spec: the manifest has 600", result.Output, StringComparison.Ordinal);

        // The reconciler still applies the other resources of the revision.
        var content = await File.ReadAllBytesAsync(Path.Combine(_harness.Folder, "large.yaml"));
        var file = ManifestParser.Parse("large.yaml", content, CliLimits.Manifests(null));
        var revision = RevisionReader.Read(World.Commit, [file]);
        var change = Assert.Single(Planner.Plan(revision, new World().Observed, PlanPolicy.Default).Changes);
        Assert.Equal("SCHEMA-12", Assert.Single(revision.Warnings).RuleId);
        Assert.Equal("ManifestTooLarge", change.Blocked?.Code);
    }

    [Theory]
    [InlineData("{0}", "{{0}}")]
    [InlineData("[fix](0)", @"\[fix\](0)")]
    [InlineData("items[0]", "items[0]")]
    public async Task Sarif_messages_escape_placeholders_and_links(string field, string escaped)
    {
        _harness.Write("orders.yaml", $"{ValidTopic}\"{field}\": 1\n");

        var sarif = JsonElement.Parse((await _harness.RunAsync("validate", "-o", "sarif")).Output);

        var message = sarif.GetProperty("runs")[0].GetProperty("results")[0].GetProperty("message").GetProperty("text");
        Assert.StartsWith($"{escaped}: Forbidden", message.GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rule_without_a_kind_is_explained() =>
        Assert.Equal(
            "YAML-02  Indentation uses spaces\n  YAML does not allow tabs as indentation.\n  error\n",
            (await _harness.RunAsync("rules", "yaml-02")).Output
        );

    [Fact]
    public void Every_rule_id_in_the_source_code_is_in_the_catalog()
    {
        string[] projects = ["core", "clients", "reconciler", "worker", "webhook", "cli"];
        var used = projects
            .SelectMany(name =>
                Directory.GetFiles(Path.Combine(Checkout.Root, name), "*.cs", SearchOption.AllDirectories)
            )
            .SelectMany(file => QuotedId().Matches(File.ReadAllText(file)))
            .Select(match => match.Groups["id"].Value)
            .ToHashSet();

        Assert.Contains("GIT-01", used);
        Assert.Empty(used.Except(RuleCatalog.All.Select(rule => rule.Id)));
    }

    [GeneratedRegex("\"(?<id>(?!SHA-|UTF-|KIP-)[A-Z]{2,}-[0-9]{2,3})\"")]
    private static partial Regex QuotedId();
}
