using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Report;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests that users' text stays text in each output.</summary>
public sealed class UserTextTests
{
    private const string Text = "a\n+ create\r\u001b[2J\u009b\u2028\u202e\u200f\u061cb";
    private const string Escaped = @"a\u000a+ create\u000d\u001b[2J\u009b\u2028\u202e\u200f\u061cb";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Line_stays_one_line(bool isColored) =>
        Assert.Equal($"{Escaped}\n", Print(console => console.Write(StyledLine.Plain(Text)), isColored));

    [Fact]
    public void Json_is_printable_and_keeps_the_value()
    {
        var json = Print(console => console.WriteData(DocumentSerializer.Json(new { GroupId = Text })));

        Assert.Matches(@"^[ -~\n]*\z", json);
        Assert.Equal(Text, JsonElement.Parse(json).GetProperty("groupId").GetString());
    }

    [Fact]
    public void Yaml_is_printable_and_keeps_the_value()
    {
        var yaml = Print(console => console.WriteData(DocumentSerializer.Yaml(new { GroupId = Text })));

        Assert.Matches(@"^[ -~]*\n\z", yaml);
        var document = YamlTree.Read("output.yaml", Encoding.UTF8.GetBytes(yaml)).Documents.Single();
        Assert.Equal(Text, Assert.IsType<ManifestNode.Map>(document).TextOf("groupId"));
    }

    [Fact]
    public void Csv_row_stays_one_line() =>
        Assert.Equal(
            $"team\r\n\"{Escaped}\"\r\n",
            Print(console =>
                console.WriteData(
                    Csv.Write(
                        ["team"],
                        [
                            [Text],
                        ]
                    )
                )
            )
        );

    [Fact]
    public void Commit_status_is_one_printable_line() => Assert.Matches(@"^[ -~]+\z", FeedbackText.ToLine(Text, 140));

    [Fact]
    public async Task Group_id_forges_no_line_of_a_plan()
    {
        using var harness = new CliHarness();
        harness.Write(
            "group.yaml",
            """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaGroup
            metadata: {name: billing, namespace: streaming}
            spec:
              clusterRef: {name: orders}
              groupId: "billing\nforged"
              config: {consumer.session.timeout.ms: 50000}
            """
        );
        harness.Write("cluster.yaml", YamlText.Write(World.Cluster().Manifest.Json));

        var result = await harness.RunAsync("plan", "--details");

        Assert.Contains(@"billing\u000aforged", result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("\nforged", result.Output + result.Error, StringComparison.Ordinal);
    }

    private static string Print(Action<CliConsole> write, bool isColored = false)
    {
        using var output = new StringWriter();
        write(new CliConsole(output, TextWriter.Null, isColored));
        return output.ToString();
    }
}
