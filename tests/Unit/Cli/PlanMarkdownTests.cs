using GitOpsKafka.Cli.Output;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class PlanMarkdownTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Comment_has_a_summary_and_a_diff()
    {
        WriteManifests(World.Cluster(), World.Topic(partitions: 12));
        _harness.Kubernetes.Add(LiveCluster().Has(World.Topic(partitions: 6)));

        var result = await PlanAsync();

        Assert.Equal(1, result.Code);
        Assert.StartsWith(
            """
            ## GitOpsKafka plan

            Source `GitSource/gitopskafka/platform`: **1 to update**

            ### Needs attention

            - **Skipped records:** update `KafkaTopic/streaming/orders.v1`
              - `partitions 6 → 12`

            ### Changes

            <details><summary><code>~ update KafkaTopic/streaming/orders.v1</code> <b>Skipped records</b></summary>

            ```diff
            - spec.partitions: 6
            + spec.partitions: 12
            ```

            ```text
              risk: skipped records from partitions 6 → 12
            """,
            result.Output,
            StringComparison.Ordinal
        );
        Assert.EndsWith("```\n\n</details>\n\n", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Blocked_and_risky_changes_come_first()
    {
        WriteManifests(World.Cluster(config: """{"log.retention.hours":720}"""), World.Topic("added"));
        _harness.Kubernetes.Add(
            LiveCluster()
                .Has(World.Topic(isProtected: true))
                .Has(World.Topic("removed"), json => json["spec"]!["deletionPolicy"] = "Delete")
        );

        var lines = (await PlanAsync()).Output.Split('\n');

        Assert.Equal(
            [
                "- **Blocked:** delete `KafkaTopic/streaming/orders.v1`",
                "- **Data loss:** delete `KafkaTopic/streaming/removed`",
                "- **Nodes restart:** update `KafkaCluster/streaming/orders`",
                "- **Not checked:** `KafkaCluster/streaming/orders may already have the object of a new KafkaTopic "
                    + "(added), in which case its new configuration can delete records`",
                "<details><summary><code>! delete KafkaTopic/streaming/orders.v1</code> <b>Blocked</b></summary>",
                "<details><summary><code>- delete KafkaTopic/streaming/removed</code> <b>Data loss</b></summary>",
                "<details><summary><code>~ update KafkaCluster/streaming/orders</code> <b>Nodes restart</b></summary>",
                "<details><summary><code>+ create KafkaTopic/streaming/added</code></summary>",
            ],
            lines
                .Where(line => line is ['-', ' ', '*', ..] or ['<', 'd', ..])
                .Where(line => !line.Contains("**Warning:**"))
        );
        Assert.Contains(lines, line => line.StartsWith("  - `[DeletionProtected] ", StringComparison.Ordinal));
        Assert.Contains(lines, line => line.StartsWith("  - `backup of topic removed: ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Plan_without_changes_has_only_a_summary()
    {
        WriteManifests(World.Cluster());
        _harness.Kubernetes.Add(LiveCluster());

        var result = await PlanAsync();

        Assert.Equal(0, result.Code);
        Assert.EndsWith(
            "**no changes: the live state matches the desired state**\n",
            result.Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Errors_in_the_manifests_are_listed()
    {
        WriteManifests(World.Cluster(), World.Topic(partitions: 0));

        var result = await PlanAsync();

        Assert.Equal(2, result.Code);
        Assert.Matches(@"would be rejected[\s\S]*\n- `platform/.*\[KT-07\]`\n", result.Output);
    }

    [Fact]
    public void Text_from_manifests_stays_inside_code_and_secrets_are_redacted()
    {
        const string Hostile = "```\n</details> @octocat <img src=x>";
        var change = new World().PlanOf(World.Topic()) with
        {
            Deltas =
            [
                new FieldDelta($"spec.config[{Hostile}]", null, JsonSerializer.SerializeToElement("`@octocat`")),
                new FieldDelta("spec.config[ssl.key.password]", null, JsonSerializer.SerializeToElement("s3cret")),
            ],
            Effects = [],
            Blocked = new BlockReason("InUse", Hostile),
        };

        var text = PlanMarkdown.Of(new Plan("id", [change]), World.Commit, new([Hostile], [Hostile], [Hostile]), _ =>
            []
        );

        const string Escaped = "```\\u000a</details> @octocat <img src=x>";
        Assert.Contains($"- **The webhook will deny** ```` {Escaped} ````\n", text, StringComparison.Ordinal);
        Assert.Contains($"  - ```` [InUse] {Escaped} ````\n", text, StringComparison.Ordinal);
        Assert.Contains($"````diff\n+ spec.config[{Escaped}]: \"`@octocat`\"\n", text, StringComparison.Ordinal);
        Assert.Contains($"````text\n  blocked: {Escaped} [InUse]\n````\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Large_plan_is_truncated_between_changes_with_a_note()
    {
        var safe = new World().PlanOf(World.Topic());
        var blocked = safe with { Blocked = new BlockReason("InUse", new string('語', 400)) };
        var plan = new Plan("id", [.. Enumerable.Repeat(safe, 1_000), .. Enumerable.Repeat(blocked, 1_000)]);

        var text = PlanMarkdown.Of(plan, World.Commit, new([], [], []), _ => []);

        var shown = text.Split("<details>").Length - 1;
        Assert.InRange(Encoding.UTF8.GetByteCount(text), 55_000, PlanMarkdown.MaxBytes);
        Assert.Equal(shown, text.Split("<b>Blocked</b></summary>").Length - 1);
        Assert.Equal(shown, text.Split("</details>").Length - 1);
        Assert.Contains($"**Truncated:** {2_000 - shown} changes did not fit", text, StringComparison.Ordinal);
        Assert.Contains("items did not fit", text, StringComparison.Ordinal);
    }

    private static World LiveCluster() => new World().Has(World.Cluster()).HasNodesOf(World.Cluster());

    private Task<CliResult> PlanAsync() =>
        _harness.RunAsync("plan", "platform", "--source", "platform", "-o", "markdown");

    private void WriteManifests(params DesiredResource[] desired)
    {
        foreach (var resource in desired)
            _harness.Write($"platform/{resource.Key.Name}.yaml", YamlText.Write(resource.Manifest.Json));
    }
}
