namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class LongValuesTests
{
    private static readonly string Filler = new('x', 200);

    [Theory]
    [InlineData(" ")]
    [InlineData("\n  ")]
    public void Schema_is_shown_from_its_first_difference(string separator)
    {
        var start = $"message {Filler} {{{separator}string id = 1;{separator}";

        var line = PrintField("spec.schema", start + "}", start + "int64 cents = 2; }");

        Assert.Matches("\"…x+ . string id = 1; .\" → \"…x+ . string id = 1; int64 cents = 2; .\"$", line);
    }

    [Theory]
    [InlineData("spec.config[connection.password]", "", "")]
    [InlineData("spec.config[connection.url]", "https://user:", "@db.example.com")]
    [InlineData("spec.config[file]", "first line\n", "")]
    public void End_of_a_long_secret_is_not_shown(string path, string prefix, string suffix) =>
        Assert.DoesNotMatch("hunter", PrintField(path, prefix + Filler + suffix, $"{prefix}{Filler}hunter2{suffix}"));

    private static string PrintField(string path, string before, string after)
    {
        var (first, second) = (JsonSerializer.SerializeToElement(before), JsonSerializer.SerializeToElement(after));
        var change = new World().PlanOf(World.Cluster()) with { Deltas = [new FieldDelta(path, first, second)] };
        return change.ToLines().ElementAt(1);
    }
}
