using GitOpsKafka.Reconciler;

namespace GitOpsKafka.Tests.Unit.Core.Resources;

public sealed class GoDurationTests
{
    [Theory]
    [InlineData("0", 0, "0s")]
    [InlineData("250ms", 0.25, "250ms")]
    [InlineData("30s", 30, "30s")]
    [InlineData("1h30m", 5400, "1h30m")]
    [InlineData("1.5h", 5400, "1h30m")]
    [InlineData("7d", 604_800, "7d")]
    [InlineData("00:01:30", 90, "1m30s")]
    public void Duration_is_parsed_and_formatted(string text, double seconds, string formatted)
    {
        Assert.Equal(TimeSpan.FromSeconds(seconds), GoDuration.TryParseSetting(text));
        Assert.Equal(formatted, GoDuration.Format(TimeSpan.FromSeconds(seconds)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("15")]
    [InlineData("-5s")]
    [InlineData("5 m")]
    [InlineData("1w")]
    [InlineData("5s\n")]
    [InlineData("99999999999999999999d")]
    public void Invalid_duration_parses_as_null(string text) => Assert.Null(GoDuration.TryParseSetting(text));

    [Fact]
    public void Range_error_shows_the_limits_as_durations()
    {
        var result = new ReconcilerOptionsValidator().Validate(
            null,
            new ReconcilerOptions { ResyncInterval = TimeSpan.FromHours(2) }
        );

        Assert.EndsWith(
            "ResyncInterval must be between 1s and 1h.",
            Assert.Single(result.Failures!),
            StringComparison.Ordinal
        );
    }
}
