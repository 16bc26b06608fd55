namespace GitOpsKafka.Tests.Unit.Core.Resources;

public sealed class QuantityTests
{
    [Theory]
    [InlineData("1Gi", "1024Mi")]
    [InlineData("1", "1000m")]
    [InlineData("1e3", "1k")]
    [InlineData("2e-3", "2m")]
    [InlineData("1e+06", "1M")]
    [InlineData("0.5", "500m")]
    [InlineData("2.5Gi", "2560Mi")]
    [InlineData("5E", "5000P")]
    public void Quantities_with_the_same_value_are_equal(string left, string right) =>
        Assert.Equal(Quantity.Parse(left), Quantity.Parse(right));

    [Theory]
    [InlineData("")]
    [InlineData("Gi")]
    [InlineData("1GiB")]
    [InlineData("1 Gi")]
    [InlineData("0x10")]
    [InlineData("1,000")]
    [InlineData("1\n")]
    [InlineData("1e99")]
    [InlineData("1e9999999")]
    [InlineData("99999999999999999999E")]
    public void Invalid_quantity_is_rejected(string text) => Assert.False(Quantity.TryParse(text, out _));

    [Fact]
    public void Quantity_keeps_its_original_text() => Assert.Equal("1024Mi", Quantity.Parse("1024Mi").ToString());
}
