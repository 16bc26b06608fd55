namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>Tests how values are formatted in errors and warnings, which appear in terminals and logs.</summary>
public sealed class FormatTests
{
    /// <summary>The output must contain no terminal control sequences and no invisible characters.</summary>
    [Theory]
    [InlineData("Größe €", "\"Größe €\"")]
    [InlineData("a \"b\" \\ c", "\"a \\\"b\\\" \\\\ c\"")]
    [InlineData("\a\b\f\n\r\t\v", "\"\\a\\b\\f\\n\\r\\t\\v\"")]
    [InlineData("\u001b[31m\u007f", "\"\\x1b[31m\\x7f\"")]
    [InlineData("pay\u200bments", "\"pay\\u200bments\"")]
    [InlineData("orders\U000e0041", "\"orders\\U000e0041\"")]
    public void String_is_quoted_as_the_API_server_quotes_it(string value, string expected) =>
        Assert.Equal(expected, Print.Value(value));

    [Fact]
    public void Long_string_is_truncated()
    {
        Assert.Equal($"\"{new string('a', 128)}\"", Print.Value(new string('a', 128)));
        Assert.Equal($"\"{new string('a', 128)}…\"", Print.Value(new string('a', 129)));
    }

    [Theory]
    [InlineData(999L, "999ms")]
    [InlineData(1_000L, "1s")]
    [InlineData(1_500L, "1500ms")]
    [InlineData(90_000L, "90s")]
    [InlineData(5_400_000L, "90m")]
    [InlineData(129_600_000L, "36h")]
    [InlineData(604_800_000L, "7d")]
    public void Duration_uses_the_largest_unit_that_divides_it_evenly(long milliseconds, string expected) =>
        Assert.Equal(expected, Print.Duration(milliseconds));

    [Theory]
    [InlineData(1_023L, "1023")]
    [InlineData(1_024L, "1Ki")]
    [InlineData(1_500L, "1500")]
    [InlineData(1_048_576L, "1Mi")]
    [InlineData(1_610_612_736L, "1536Mi")]
    [InlineData(3_221_225_472L, "3Gi")]
    public void Byte_count_uses_the_largest_unit_that_divides_it_evenly(long bytes, string expected) =>
        Assert.Equal(expected, Print.Bytes(bytes));
}
