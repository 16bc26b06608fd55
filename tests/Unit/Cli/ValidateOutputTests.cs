using System.Xml.Linq;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests the findings of <c>validate</c> in each output format.</summary>
public sealed class ValidateOutputTests : IDisposable
{
    private const string ValidTopic = ValidateCommandTests.ValidTopic;

    private const string InvalidTopic = ValidateCommandTests.InvalidTopic;

    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Manifest_text_cannot_inject_terminal_escape_sequences()
    {
        _harness.Input = InvalidTopic.Replace("confg", "\"\\e[2J\"", StringComparison.Ordinal);

        var result = await _harness.RunAsync("validate", "-");

        Assert.Equal(1, result.Code);
        Assert.DoesNotContain('\e', result.Output);
    }

    [Fact]
    public async Task Manifest_text_cannot_start_a_new_output_line()
    {
        _harness.Input = InvalidTopic.Replace("confg", "\"a\\n::add-mask::b\"", StringComparison.Ordinal);

        Assert.Contains(
            ": error: spec.a\\u000a::add-mask::b: Forbidden: unknown field",
            (await _harness.RunAsync("validate", "-")).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Json_contains_counts_and_positions()
    {
        var json = JsonElement.Parse(
            (
                await _harness.Write("payments.yaml", InvalidTopic).RunAsync("validate", "payments.yaml", "-o", "json")
            ).Output
        );

        Assert.Equal(2, json.GetProperty("errors").GetInt32());
        var first = json.GetProperty("problems")[0];
        Assert.Equal(
            ("payments.yaml", 6, 3, "spec.partitions", "KT-07", "error"),
            (
                first.GetProperty("file").GetString(),
                first.GetProperty("line").GetInt32(),
                first.GetProperty("column").GetInt32(),
                first.GetProperty("path").GetString(),
                first.GetProperty("rule").GetString(),
                first.GetProperty("severity").GetString()
            )
        );
    }

    [Fact]
    public async Task Sarif_has_the_fields_that_code_hosts_require()
    {
        var sarif = JsonElement.Parse(
            (
                await _harness
                    .Write("topics/payments 1.yaml", InvalidTopic)
                    .Write("returns.yaml", ValidateCommandTests.TopicWithWarning)
                    .RunAsync("validate", "-o", "sarif")
            ).Output
        );

        Assert.Equal("2.1.0", sarif.GetProperty("version").GetString());
        var run = sarif.GetProperty("runs")[0];
        var rules = run.GetProperty("tool").GetProperty("driver").GetProperty("rules");
        Assert.Equal(
            ["KT-07", "KT-23", "SCHEMA-01"],
            rules.EnumerateArray().Select(rule => rule.GetProperty("id").GetString())
        );
        foreach (var result in run.GetProperty("results").EnumerateArray())
        {
            Assert.Equal(
                result.GetProperty("ruleId").GetString(),
                rules[result.GetProperty("ruleIndex").GetInt32()].GetProperty("id").GetString()
            );
            Assert.NotEmpty(result.GetProperty("message").GetProperty("text").GetString()!);
            var location = result.GetProperty("locations")[0].GetProperty("physicalLocation");
            Assert.True(
                Uri.IsWellFormedUriString(
                    location.GetProperty("artifactLocation").GetProperty("uri").GetString(),
                    UriKind.Relative
                )
            );
            Assert.True(location.GetProperty("region").GetProperty("startLine").GetInt32() > 0);
        }

        Assert.Equal(
            ["warning", "error", "error"],
            run.GetProperty("results").EnumerateArray().Select(result => result.GetProperty("level").GetString())
        );
    }

    [Theory]
    [InlineData("", "platform")]
    [InlineData("platform", ".")]
    [InlineData("platform/topics", "../../platform")]
    [InlineData("platform", ".", "--revision", "HEAD")]
    public async Task Sarif_paths_are_relative_to_the_repository_root(string workingSubfolder, params string[] args)
    {
        _harness.Write("platform/topics/payments.yaml", InvalidTopic).Commit("Add payments");
        _harness.WorkingSubfolder = workingSubfolder;

        Assert.Equal(
            "platform/topics/payments.yaml",
            Locations(await _harness.RunAsync(["validate", .. args, "-o", "sarif"]))
                .First()
                .GetProperty("artifactLocation")
                .GetProperty("uri")
                .GetString()
        );
    }

    /// <summary>GitHub does not show a finding without a line, and it counts columns from 1.</summary>
    [Fact]
    public async Task Sarif_reports_a_file_level_problem_on_the_first_line()
    {
        File.CreateSymbolicLink(Path.Combine(_harness.Folder, "link.yaml"), "/etc/passwd");

        var region = Assert.Single(Locations(await _harness.RunAsync("validate", "-o", "sarif"))).GetProperty("region");

        Assert.Equal(
            (1, 1),
            (region.GetProperty("startLine").GetInt32(), region.GetProperty("startColumn").GetInt32())
        );
    }

    [Fact]
    public async Task Sarif_gives_every_rule_descriptions_help_and_a_level()
    {
        var sarif = JsonElement.Parse(
            (
                await _harness
                    .Write("payments.yaml", InvalidTopic)
                    .Write("broken.yaml", "a: b: c")
                    .RunAsync("validate", "-o", "sarif")
            ).Output
        );

        var rules = sarif
            .GetProperty("runs")[0]
            .GetProperty("tool")
            .GetProperty("driver")
            .GetProperty("rules")
            .EnumerateArray()
            .ToList();
        Assert.Contains(rules, rule => rule.GetProperty("id").GetString() == "YAML-01");
        Assert.All(rules, rule =>
            Assert.All(["shortDescription", "fullDescription", "help"], text =>
                Assert.NotEmpty(rule.GetProperty(text).GetProperty("text").GetString()!)
            )
        );
        Assert.All(rules, rule =>
            Assert.True(
                rule.GetProperty("defaultConfiguration").GetProperty("level").GetString() is "error" or "warning"
            )
        );
    }

    [Fact]
    public async Task Sarif_fingerprint_is_stable_when_a_problem_moves_to_another_line()
    {
        var twoTopics = InvalidTopic + "---\n" + InvalidTopic.Replace("payments", "refunds", StringComparison.Ordinal);
        var before = Fingerprints(await _harness.Write("payments.yaml", twoTopics).RunAsync("validate", "-o", "sarif"));
        var after = Fingerprints(
            await _harness.Write("payments.yaml", $"# Payments\n\n{twoTopics}").RunAsync("validate", "-o", "sarif")
        );

        Assert.Equal(before, after);
        Assert.Equal(4, before.Distinct().Count());
    }

    [Fact]
    public async Task JUnit_has_a_suite_for_each_file_and_a_test_for_each_document()
    {
        _harness
            .Write("payments.yaml", ValidTopic + "---\n" + InvalidTopic)
            .Write("orders.yaml", "# none yet\n")
            .Write("broken.yaml", "a: b: c");

        var root = XDocument.Parse((await _harness.RunAsync("validate", "-o", "junit")).Output).Root!;

        Assert.Equal(("4", "2"), (root.Attribute("tests")!.Value, root.Attribute("failures")!.Value));
        Assert.Equal(
            ["broken.yaml 1 1", "orders.yaml 1 0", "payments.yaml 2 1"],
            root.Elements("testsuite")
                .Select(suite =>
                    $"{suite.Attribute("name")!.Value} {suite.Attribute("tests")!.Value} "
                    + $"{suite.Attribute("failures")!.Value}"
                )
        );
        Assert.Equal(
            ["line 1", "orders.yaml", "KafkaTopic/streaming/orders.v1", "KafkaTopic/streaming/payments.v1"],
            root.Descendants("testcase").Select(test => test.Attribute("name")!.Value)
        );
        var failure = root.Descendants("failure").Last();
        Assert.Equal(
            ("KT-07 SCHEMA-01", "spec.partitions: Invalid value: 0: must be at least 1 [KT-07]"),
            (failure.Attribute("type")!.Value, failure.Attribute("message")!.Value)
        );
        Assert.Contains("payments.yaml:13:3: error: spec.confg", failure.Value, StringComparison.Ordinal);
    }

    private static string?[] Fingerprints(CliResult result) =>
        [
            .. Results(result)
                .Select(problem =>
                    problem.GetProperty("partialFingerprints").GetProperty("gitopskafkaField/v1").GetString()
                ),
        ];

    private static IEnumerable<JsonElement> Locations(CliResult result) =>
        Results(result).Select(problem => problem.GetProperty("locations")[0].GetProperty("physicalLocation"));

    private static JsonElement.ArrayEnumerator Results(CliResult result) =>
        JsonElement.Parse(result.Output).GetProperty("runs")[0].GetProperty("results").EnumerateArray();
}
