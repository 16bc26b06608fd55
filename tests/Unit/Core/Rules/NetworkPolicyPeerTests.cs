using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class NetworkPolicyPeerTests
{
    [Theory]
    [InlineData("0.0.0.0/0", true)]
    [InlineData("128.0.0.0/1", true)]
    [InlineData("10.200.0.0/13", true)]
    [InlineData("192.168.100.255/32", true)]
    [InlineData("2001:db8::/32", true)]
    [InlineData("64.0.0.0/1", false)]
    [InlineData("10.200.0.0/12", false)]
    [InlineData("10.01.0.0/16", false)]
    [InlineData("10.0.0.0/08", false)]
    [InlineData("10.0.0.0/33", false)]
    [InlineData("0.0.0.0/33", false)]
    [InlineData("10.0.0.1/31", false)]
    [InlineData("10.0.0.256/32", false)]
    [InlineData("256.0.0.0/8", false)]
    [InlineData("10.0.0.4294967296/32", false)]
    [InlineData("10.0.0.a/32", false)]
    [InlineData("10,0.0.0/8", false)]
    [InlineData("10.0.0.0.8", false)]
    [InlineData("0.0.0.0/", false)]
    [InlineData("0.0.0.0", false)]
    [InlineData("10.0.0.0.0/8", false)]
    [InlineData("10.0..0/8", false)]
    [InlineData("10.0.0.0/", false)]
    [InlineData("10.0.0.0", false)]
    [InlineData("", false)]
    public void CIDR_validation_matches_Kubernetes(string cidr, bool isValid)
    {
        var listener = Listener.Plain with
        {
            NetworkPolicyPeers = [new NetworkPolicyPeer { IpBlock = new IpBlock { Cidr = cidr } }],
        };

        Assert.Equal(
            isValid,
            RuleSet
                .Validate(Create(Prod with { Spec = Prod.Spec with { Listeners = [listener] } }))
                .Violations.All(violation => violation.RuleId != "KC-130")
        );
    }
}
