namespace GitOpsKafka.Tests.Unit.Core.Resources;

public sealed class DurationTextTests
{
    [Theory]
    [InlineData("45s", 45)]
    [InlineData("1h30m", 5400)]
    [InlineData("90m", 5400)]
    [InlineData("7d", 604_800)]
    [InlineData("1m2000ms", 62)]
    public void Duration_is_the_sum_of_its_parts(string text, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), DurationText.TryParse(text));

    /// <summary>
    /// The rules also parse values that the schema rejects. The last case is the Arabic-Indic digit three.
    /// </summary>
    [Theory]
    [InlineData("")]
    [InlineData("10")]
    [InlineData("100000d")]
    [InlineData("1m1h")]
    [InlineData("\u0663m")]
    public void Invalid_duration_parses_as_null(string text) => Assert.Null(DurationText.TryParse(text));
}
