namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class UnquotedValueTests
{
    [Theory]
    [InlineData("host: *")]
    [InlineData("host: * # all hosts 🙂")]
    [InlineData("topics: [🙂, *, b]")]
    [InlineData("resource: {name: *}")]
    [InlineData("topics:\r\n  - *")]
    [InlineData("name: *-audit")]
    [InlineData("name: @team")]
    [InlineData("name: %s")]
    public void Value_that_starts_with_a_reserved_character_gets_the_advice_to_quote_it(string field)
    {
        var text = $"# A user\n---\napiVersion: gitopskafka.io/v1alpha1\nkind: KafkaUser\nspec:\n  {field}\n";

        var file = ManifestParser.Parse("user.yaml", Encoding.UTF8.GetBytes(text), ManifestLimits.Default);

        Assert.Contains("quote a value that starts with", Assert.Single(file.Errors).Message, StringComparison.Ordinal);
    }
}
