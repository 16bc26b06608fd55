using System.Net;
using GitOpsKafka.Clients.Http;

namespace GitOpsKafka.Tests.Unit.Clients.Http;

/// <summary>Tests only the decision. No test connects to these addresses.</summary>
public sealed class AddressGuardTests
{
    private static readonly KubeObject[] Generated =
    [
        Of(
            ResourceType.Services,
            """ "spec": {"clusterIP": "192.0.2.1", "clusterIPs": ["192.0.2.1", "2001:db8::1"]} """
        ),
        Of(ResourceType.Services, """ "spec": {"clusterIP": "None"} """),
        Of(ResourceType.Pods, """ "status": {"podIP": "192.0.2.2", "podIPs": [{"ip": "2001:db8::2"}]} """),
    ];

    [Theory]
    [InlineData("192.0.2.1")]
    [InlineData("::ffff:192.0.2.1")]
    [InlineData("192.0.2.2")]
    [InlineData("2001:db8::1")]
    [InlineData("2001:db8::2")]
    public void Server_that_GitOpsKafka_runs_is_allowed_only_for_its_own_namespace(string address)
    {
        Assert.Contains("another namespace", AddressGuard.FindProblem(IPAddress.Parse(address), "shop", Generated));
        Assert.Null(AddressGuard.FindProblem(IPAddress.Parse(address), "bank", Generated));
    }

    [Theory]
    [InlineData("169.254.0.7", false)]
    [InlineData("::ffff:169.254.0.7", false)]
    [InlineData("fe80::7%1", false)]
    [InlineData("192.0.2.3", true)]
    public void Link_local_address_is_not_allowed(string address, bool isAllowed) =>
        Assert.Equal(isAllowed, AddressGuard.FindProblem(IPAddress.Parse(address), "shop", Generated) is null);

    private static KubeObject Of(ResourceType type, string fields) =>
        KubeObject.Of(type, JsonNode.Parse($$"""{"metadata": {"name": "etl", "namespace": "bank"}, {{fields}} }""")!);
}
