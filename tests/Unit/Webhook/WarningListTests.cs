using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class WarningListTests
{
    private static readonly UTF8Encoding StrictUtf8 = new(
        encoderShouldEmitUTF8Identifier: false,
        throwOnInvalidBytes: true
    );

    [Theory]
    [InlineData("orders payments ")]
    [InlineData("x")]
    [InlineData("\U0001F4E6")]
    public void Long_warning_is_split_without_losing_text(string part)
    {
        var warning = string.Concat(Enumerable.Repeat(part, 2000 / part.Length));

        var pieces = WarningList.Fit([warning]);

        Assert.All(pieces, piece => Assert.InRange(piece.Length, 1, WarningList.MaxWarningLength));
        Assert.All(pieces, piece => StrictUtf8.GetByteCount(piece));
        Assert.Equal(warning, string.Concat(pieces).Replace("……", "", StringComparison.Ordinal));
    }

    [Fact]
    public void Warnings_that_do_not_fit_are_omitted_whole_and_counted() =>
        Assert.Equal(
            "+2 more; run gitopskafka validate to see all",
            WarningList.Fit([new string('a', 3000), new string('b', 1500), new string('c', 1500)])[^1]
        );
}
