using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kafka;

public sealed class UserTests
{
    private static readonly AclBinding Read = new(
        new AclResource { Type = AclResourceType.Topic, Name = "orders" },
        AclOperation.Read,
        AclPermission.Allow,
        "*"
    );

    private readonly SimulatedPlatform _platform = new();

    [Fact]
    public void User_is_listed_while_it_has_a_password_ACL_or_quota() =>
        Run("""{"version": "4.2.1", "authorization": {"type": "simple"} }""", async () =>
        {
            await _platform.Orders.SetPasswordAsync("anna", new Password("pencil"), 4096, default);
            await _platform.Orders.AddAclsAsync("bob", [Read], default);
            await _platform.Orders.AddAclsAsync("bob", [Read], default);
            await _platform.Orders.SetQuotaAsync(
                new QuotaEntity { User = new("carl") },
                new QuotaLimits { ProducerByteRate = 1 },
                default
            );

            Assert.Equal(["anna", "bob", "carl"], (await _platform.Orders.DescribeUsersAsync(null, default)).Keys);
            Assert.Equal(
                Read,
                Assert.Single(Assert.Single(await _platform.Orders.DescribeUsersAsync("bob", default)).Value.Acls)
            );
            Assert.True(_platform.OrdersCluster.Accepts("anna", "pencil"));

            Assert.True(await _platform.Orders.RemovePasswordAsync("anna", default));
            Assert.False(await _platform.Orders.RemovePasswordAsync("anna", default));
            await _platform.Orders.RemoveAclsAsync("bob", [Read], default);
            Assert.Equal(["carl"], (await _platform.Orders.DescribeUsersAsync(null, default)).Keys);
        });

    [Fact]
    public void Adding_an_ACL_without_an_authorizer_is_a_retriable_error() =>
        Run("""{"version": "4.2.1"}""", async () =>
            Assert.False(
                (
                    await Assert.ThrowsAsync<ServerApiException>(() =>
                        _platform.Orders.AddAclsAsync("anna", [Read], default)
                    )
                ).IsRejection
            )
        );

    private void Run(string cluster, Func<Task> program) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(OrdersCluster(cluster));
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(15);
            await program();
        });
}
