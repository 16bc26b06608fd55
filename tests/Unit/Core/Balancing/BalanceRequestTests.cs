using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class BalanceRequestTests
{
    [Theory]
    [InlineData("all")]
    [InlineData("drain=3")]
    [InlineData("fill=4,5")]
    [InlineData("drain=3;fill=4,5")]
    public void Request_round_trips_through_Parse_and_ToString(string text) =>
        Assert.Equal(text, BalanceRequest.Parse(text)?.ToString());

    [Theory]
    [InlineData("")]
    [InlineData("everything")]
    [InlineData("drain")]
    [InlineData("drain=")]
    [InlineData("drain=-1")]
    [InlineData("drain=3,x")]
    [InlineData("drain=3;drain=4")]
    [InlineData("all;fill=4")]
    public void Parse_returns_null_for_invalid_text(string text) => Assert.Null(BalanceRequest.Parse(text));
}
