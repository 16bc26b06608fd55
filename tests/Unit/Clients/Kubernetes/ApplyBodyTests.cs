using GitOpsKafka.Clients.Kubernetes;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class ApplyBodyTests
{
    [Theory]
    [InlineData(@"a\uD83D\uDE42\u0022", @"a🙂\u0022")]
    [InlineData(@"\\\ud83d\ude42", @"\\🙂")]
    [InlineData(@"\\uD83D\\uDE42", @"\\uD83D\\uDE42")]
    public void Only_escaped_surrogate_pairs_are_replaced(string json, string expected) =>
        Assert.Equal(expected, Encoding.UTF8.GetString(ApiBodies.ToYaml(Encoding.UTF8.GetBytes(json))));
}
