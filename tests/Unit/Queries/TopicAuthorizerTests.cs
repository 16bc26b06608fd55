using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Tests.Unit.Queries;

public sealed class TopicAuthorizerTests
{
    [Theory]
    [InlineData("None")]
    [InlineData("Allowed", "billing Allow Read Literal orders.v1 *")]
    [InlineData("Allowed", "billing Allow All Literal * *")]
    [InlineData("Allowed", "billing Allow Read Prefixed orders. *")]
    [InlineData("Allowed", "billing Allow Read Prefixed orders.v1 *")]
    [InlineData("Allowed", "* Allow Read Literal orders.v1 *")]
    [InlineData("None", "billing Allow Read Literal orders. *")]
    [InlineData("None", "billing Allow Read Literal orders.* *")]
    [InlineData("None", "billing Allow Read Literal Orders.v1 *")]
    [InlineData("None", "billing Allow Read Prefixed * *")]
    [InlineData("None", "billing Allow Write Literal orders.v1 *")]
    [InlineData("None", "shipping Allow Read Literal orders.v1 *")]
    [InlineData("Denied", "billing Allow Read Literal orders.v1 *", "billing Deny All Prefixed ord *")]
    [InlineData("Denied", "billing Allow Read Literal orders.v1 10.0.0.1", "* Deny Read Literal * *")]
    [InlineData("Allowed", "billing Allow Read Literal orders.v1 *", "billing Deny Describe Literal orders.v1 *")]
    [InlineData("Allowed", "billing Allow Read Literal orders.v1 *", "shipping Deny Read Literal orders.v1 *")]
    [InlineData("Allowed", "billing Allow Read Literal orders.v1 10.0.0.1", "* Allow Read Literal * *")]
    [InlineData("OnlyFromHosts 10.0.0.1", "billing Allow Read Literal orders.v1 10.0.0.1")]
    [InlineData("OnlyFromHosts 10.0.0.1", "billing Allow Read Literal * 10.0.0.1", "* Deny Read Literal * 10.0.0.2")]
    [InlineData("ExceptFromHosts 10.0.0.2", "billing Allow Read Literal * *", "* Deny Read Literal * 10.0.0.2")]
    [InlineData("Denied", "billing Allow Read Literal * 10.0.0.1", "billing Deny Read Literal * 10.0.0.1")]
    public void Read_permission_follows_the_rules_of_Kafka(string expected, params string[] acls)
    {
        var permission = new TopicAuthorizer("orders.v1", acls.Select(Parse)).Evaluate("billing", AclOperation.Read);

        Assert.Equal(expected, string.Join(' ', permission.Hosts.Prepend(permission.Scope.ToString())));
    }

    [Fact]
    public void ACL_of_a_group_with_the_same_name_does_not_match()
    {
        var (user, acl) = Parse("billing Allow Read Literal orders.v1 *");
        var group = acl with { Resource = acl.Resource with { Type = AclResourceType.Group } };

        Assert.False(new TopicAuthorizer("orders.v1", [(user, group)]).HasAcls);
    }

    private static (string, AclBinding) Parse(string text)
    {
        var parts = text.Split(' ');
        var resource = new AclResource { PatternType = Enum.Parse<AclPatternType>(parts[3]), Name = parts[4] };
        var operation = Enum.Parse<AclOperation>(parts[2]);
        return (parts[0], new AclBinding(resource, operation, Enum.Parse<AclPermission>(parts[1]), parts[5]));
    }
}
