using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>A commit changes a schema together with its level, and the registry does not register the schema.</summary>
public sealed class RejectedSchemaTests
{
    private const string Text = """{"type": "string"}""";
    private const string DocumentedText = """{"type": "string", "description": "An order."}""";
    private const string Number = """{"type": "number"}""";

    [Theory]
    [SoakData("registry", "BACKWARD", 0)]
    [InlineData("external-registry", "BACKWARD", 0)]
    // A registry cannot test a schema under another level than NONE while the subject has that level.
    [InlineData("registry", "NONE", 2)]
    public void Level_changes_only_with_an_accepted_schema(string baseline, string level, int levelWrites)
    {
        var steps = WithSubject(baseline, level)
            .Edit("Schema", schema => Set(schema, Number, "FULL"))
            .Edit("Schema", schema => Set(schema, DocumentedText, "FULL"))
            .Run();

        var (rejected, repaired) = (steps[^2], steps[^1]);
        Assert.Contains(rejected.Problems, problem => problem.Contains("RefusedByRegistry", StringComparison.Ordinal));
        Assert.Equal(level, LevelAfter(rejected));
        Assert.Equal(levelWrites, rejected.Writes.Count(write => write.Detail == "set-compatibility"));
        Assert.Empty(rejected.Events.OfType<PlatformEvent.DriftDetected>());
        Assert.Equal("FULL", LevelAfter(repaired));
    }

    [Fact]
    public void Level_waits_for_a_missing_reference()
    {
        var steps = WithSubject("registry", "BACKWARD")
            .Edit("Schema", schema =>
            {
                Set(schema, DocumentedText, "NONE");
                schema["spec"]!["references"] = JsonNode.Parse("""[{"name": "Id", "subject": "ids", "version": 1}]""");
            })
            .Run();

        Assert.Equal("BACKWARD", LevelAfter(steps[^1]));
    }

    private static WrittenHistory WithSubject(string baseline, string level) =>
        new WrittenHistory(baseline)
            .Edit("Schema", schema => Set(schema, Text, "NONE"))
            .Edit("Schema", schema => Set(schema, """{"type": "string", "description": "A text."}""", level));

    /// <summary>The rules compare Avro schemas themselves, so only another type reaches the registry.</summary>
    private static void Set(JsonNode schema, string text, string level)
    {
        schema["spec"]!["type"] = "JSON";
        schema["spec"]!["schema"] = text;
        schema["spec"]!["compatibility"] = level;
    }

    private static string? LevelAfter(StepRecord step)
    {
        var schema = step.Active.Keys.First(key => key.Kind == "Schema");
        return step.After.Get(step.Active.ObjectsOf(schema)[0]).TextAt("compatibility");
    }
}
