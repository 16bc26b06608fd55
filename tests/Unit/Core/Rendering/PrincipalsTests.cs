using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>
/// Tests how Kafka maps certificate subjects to principals. The integration tests check the same mapping with a real
/// broker.
/// </summary>
public sealed partial class PrincipalsTests
{
    [Theory]
    [InlineData("CN=billing", "billing")]
    [InlineData("CN=billing,O=Example", "billing")]
    [InlineData("CN=gitopskafka-node-exporter", "gitopskafka-node-exporter")]
    [InlineData("CN=my-gitopskafka-node", "my-gitopskafka-node")]
    [InlineData("O=Example,CN=billing", "O=Example,CN=billing")]
    public void Client_principal_is_the_common_name(string subject, string principal) =>
        Assert.Equal(principal, PrincipalOf(subject));

    [Theory]
    [InlineData("CN=gitopskafka-node")]
    [InlineData("CN=gitopskafka-operator")]
    [InlineData("CN=gitopskafka-node,O=Example")]
    [InlineData("CN=gitopskafka-operator,CN=billing")]
    [InlineData("CN=gitopskafka-operator,")]
    [InlineData("O=Example,CN=gitopskafka-operator")]
    [InlineData("CN=gitopskafka-operator\n")]
    [InlineData("CN=gitopskafka-operator,O=a\nb")]
    public void Client_never_gets_a_reserved_principal(string subject)
    {
        var principal = PrincipalOf(subject);

        Assert.NotEqual(Principals.Node, principal);
        Assert.NotEqual(Principals.Operator, principal);
        Assert.Contains("gitopskafka-", principal);
    }

    /// <summary>
    /// Maps a subject as Kafka's SslPrincipalMapper does: it applies the first rule whose pattern matches the whole
    /// subject, or else returns the subject.
    /// </summary>
    private static string PrincipalOf(string subject)
    {
        var rule = MappingRulePattern().Match(Principals.ClientMappingRules);
        Assert.True(rule.Success);
        var match = Regex.Match(subject, $@"\A(?:{rule.Groups["pattern"].Value})\z");
        return match.Success ? match.Result(rule.Groups["replacement"].Value) : subject;
    }

    [GeneratedRegex("^RULE:(?<pattern>[^/]+)/(?<replacement>[^/]+)/,DEFAULT$")]
    private static partial Regex MappingRulePattern();
}
