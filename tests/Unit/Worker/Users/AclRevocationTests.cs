using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Users.Rotations;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>Each ACL is written as its topic, with a leading <c>!</c> if it denies, and a trailing <c>+</c> if it allows all operations.</summary>
public sealed class AclRevocationTests
{
    private readonly RotationFixture _fixture = new();

    [Theory]
    [InlineData("clicks orders", "orders payments", "orders", false)]
    [InlineData("clicks orders", "orders payments", "orders", true)]
    [InlineData("!clicks *", "!orders *", "!clicks !orders *", false)]
    [InlineData("*", "orders", "orders", false)]
    [InlineData("orders", "*", "orders", false)]
    [InlineData("* clicks", "clicks orders+", "clicks orders", false)]
    public void Only_grants_wait_for_the_password(string before, string after, string waiting, bool isGraceful) =>
        _fixture.Run(User(before, isGraceful), async () =>
        {
            await _fixture.Users.DeleteAsync(new ObjectKey(ResourceType.Secrets, "streaming", "provided"));

            var outcome = await _fixture.Users.ApplyAsync(User(after, isGraceful));

            Assert.Equal("PasswordNotFound", Assert.IsType<Outcome.Failed>(outcome).Reason);
            await AssertAclsAsync(waiting);

            await _fixture.WriteSecretAsync("provided", ("password", "first"));
            await _fixture.ApplyAsync(User(after, isGraceful));
            await AssertAclsAsync(after);
        });

    private async Task AssertAclsAsync(string expected)
    {
        var users = await _fixture.Users.Kafka.DescribeUsersAsync(null, default);
        Assert.NotEmpty(users);
        foreach (var view in users.Values)
        {
            var acls = view.Acls.Select(acl =>
                (acl.Permission == AclPermission.Deny ? "!" : "")
                + acl.Resource.Name
                + (acl.Operation == AclOperation.All ? "+" : "")
            );
            Assert.Equal(expected, string.Join(' ', acls.Order(StringComparer.Ordinal)));
        }
    }

    private static DesiredResource User(string topics, bool isGraceful)
    {
        var rotation = isGraceful ? """, "rotation": {"gracePeriod": "5m"}""" : "";
        return World.User(
            $$"""
            "authentication": {"type": "scram-sha-512",
              "password": {"secretKeyRef": {"name": "provided", "key": "password"} } {{rotation}} },
            "acls": [{{string.Join(',', topics.Split(' ').Select(ToAcl))}}]
            """
        );
    }

    private static string ToAcl(string topic) =>
        $$"""
            {"resource": {"type": "topic", "name": "{{topic.Trim('!', '+')}}"},
             "operations": ["{{(topic.EndsWith('+') ? "All" : "Write")}}"],
             "permission": "{{(topic.StartsWith('!') ? "deny" : "allow")}}"}
            """;
}
