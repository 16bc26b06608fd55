using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>
/// Tests the worker's user loops, which remove deleted users and keep the Secrets of users up to date.
/// </summary>
public sealed class UserLoopTests
{
    private static readonly AclBinding ReadOrders = new(
        new AclResource { Type = AclResourceType.Topic, Name = "orders" },
        AclOperation.Read,
        AclPermission.Allow,
        "*"
    );

    private static readonly DesiredResource Billing = World.User(name: "billing");

    private readonly UserFixture _fixture = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Deleted_user_loses_all_access_and_other_users_are_unaffected(bool isByCommit) =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.Kafka.AddAclsAsync("checkout", [ReadOrders], default);
            await _fixture.Kafka.AddAclsAsync("billing", [ReadOrders], default);
            await _fixture.RunWithLoopsAsync(async worker =>
            {
                if (isByCommit)
                    Assert.IsType<Outcome.Applied>(await _fixture.PruneAsync(worker));
                else
                    await _fixture.DeleteAsync(UserFixture.User);
                await _fixture.WaitAsync(5);
            });

            Assert.Equal(["billing"], (await _fixture.Kafka.DescribeUsersAsync(null, default)).Keys);
            Assert.Null(await _fixture.FindAsync(UserFixture.User));
            Assert.Null(await _fixture.FindAsync(UserFixture.Secret));
        });

    /// <summary>A terminating user would lose its access when Kafka returns, even after a revert.</summary>
    [Fact]
    public void User_that_a_commit_removes_is_not_deleted_before_Kafka_responds() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.RunWithLoopsAsync(async worker =>
            {
                await _fixture.StopBrokersAsync();

                Assert.True(Assert.IsType<Outcome.Failed>(await _fixture.PruneAsync(worker)).IsRetried);

                Assert.False((await _fixture.FindAsync(UserFixture.User))!.IsTerminating);
            });
        });

    [Fact]
    public void Deleted_user_remains_while_Kafka_is_unavailable() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.RunWithLoopsAsync(async _ =>
            {
                _fixture.IsKafkaUnavailable = true;
                await _fixture.DeleteAsync(UserFixture.User);
                await _fixture.WaitAsync(30);
                Assert.Contains(
                    "no broker answered",
                    (await _fixture.FindAsync(UserFixture.User))!.At("status", "conditions")!.Value.GetRawText(),
                    StringComparison.Ordinal
                );

                _fixture.IsKafkaUnavailable = false;
                await _fixture.WaitAsync(5);
                Assert.Null(await _fixture.FindAsync(UserFixture.User));
            });
        });

    [Theory]
    [InlineData("checkout", "billing")]
    [InlineData("billing", "checkout")]
    public void User_whose_finalizer_cannot_be_removed_does_not_block_other_users(string rejected, string other) =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.ApplyAsync(Billing);
            _fixture.RejectedWrite = $"release KafkaUser/streaming/{rejected}";
            await _fixture.RunWithLoopsAsync(async _ =>
            {
                await _fixture.DeleteAsync(UserFixture.User);
                await _fixture.DeleteAsync(Billing.Manifest.Key);
                await _fixture.WaitAsync(5);
            });

            Assert.NotNull(await _fixture.FindAsync(UserFixture.User with { Name = rejected }));
            Assert.Null(await _fixture.FindAsync(UserFixture.User with { Name = other }));
        });

    [Fact]
    public void Worker_removes_only_the_users_assigned_to_it() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.RunWithLoopsAsync(async worker =>
            {
                var assignment = worker.GetRequiredService<WorkerAssignment>();
                assignment.Update([], 12);
                await _fixture.DeleteAsync(UserFixture.User);
                await _fixture.WaitAsync(5);
                Assert.NotNull(await _fixture.FindAsync(UserFixture.User));

                assignment.Update([.. Enumerable.Range(0, 12)], 12);
                await _fixture.WaitAsync(5);
                Assert.Null(await _fixture.FindAsync(UserFixture.User));
            });
        });

    /// <summary>
    /// The protection must end with the cluster. Otherwise the deletion of a namespace would never finish.
    /// </summary>
    [Fact]
    public void Protected_user_is_kept_as_long_as_its_cluster_exists() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User(""" "deletionProtection":true """));
            await _fixture.RunWithLoopsAsync(async _ =>
            {
                await _fixture.DeleteAsync(UserFixture.User);
                await _fixture.WaitAsync(5);
                Assert.True((await _fixture.FindAsync(UserFixture.User))!.IsConditionTrue("Stalled"));

                await _fixture.DeleteAsync(ResourceKinds.ObjectOf(World.OrdersCluster));
                await _fixture.WaitAsync(5);
                Assert.Null(await _fixture.FindAsync(UserFixture.User));
            });
        });

    [Fact]
    public void Secret_follows_the_bootstrap_address_and_keeps_its_password() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            var password = await _fixture.GetPasswordAsync();
            await _fixture.RunWithLoopsAsync(async _ =>
            {
                await _fixture.WaitAsync(1);
                await _fixture.SetBootstrapAddressAsync("kafka.example.com:9093");
                await _fixture.WaitAsync(70);
            });

            Assert.StartsWith(
                "bootstrap.servers=kafka.example.com:9093\n",
                await GetLoginPropertiesAsync("checkout"),
                StringComparison.Ordinal
            );
            Assert.Equal((password, true), (await _fixture.GetPasswordAsync(), await _fixture.CanAuthenticateAsync()));
        });

    [Theory]
    [InlineData("checkout", "billing")]
    [InlineData("billing", "checkout")]
    public void Secret_that_cannot_be_written_does_not_block_other_Secrets(string rejected, string other) =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.ApplyAsync(Billing);
            _fixture.RejectedWrite = $"apply Secret/streaming/{rejected}";
            await _fixture.RunWithLoopsAsync(async _ =>
            {
                await _fixture.WaitAsync(1);
                await _fixture.SetBootstrapAddressAsync("kafka.example.com:9093");
                await _fixture.WaitAsync(70);
            });

            Assert.StartsWith(
                "bootstrap.servers=orders-bootstrap:9093\n",
                await GetLoginPropertiesAsync(rejected),
                StringComparison.Ordinal
            );
            Assert.StartsWith(
                "bootstrap.servers=kafka.example.com:9093\n",
                await GetLoginPropertiesAsync(other),
                StringComparison.Ordinal
            );
        });

    [Fact]
    public void Deleted_Secret_is_removed_from_the_status_and_recreated_by_a_change() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.DeleteAsync(UserFixture.Secret);
            await _fixture.RunWithLoopsAsync(_ => _fixture.WaitAsync(5));
            Assert.Null((await _fixture.FindAsync(UserFixture.User))!.At("status", "secret"));

            await _fixture.ApplyAsync(World.User(), operation: ChangeOperation.Restore);
            Assert.True(await _fixture.CanAuthenticateAsync());
        });

    [Theory]
    [InlineData(0, 70)]
    [InlineData(110, 130)]
    public void Running_worker_notices_a_deleted_Secret(int otherUsers, int seconds) =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            var password = await _fixture.GetPasswordAsync();
            for (var number = 0; number < otherUsers; number++)
            {
                var json = Billing.Manifest.ToNode();
                json["metadata"] = new JsonObject { ["name"] = $"billing-{number}", ["namespace"] = "streaming" };
                await _fixture.ApplyAsync(World.Desired(json.ToJsonString()));
            }

            await _fixture.RunWithLoopsAsync(async _ =>
            {
                await _fixture.WaitAsync(30);
                await _fixture.DeleteAsync(UserFixture.Secret);
                await _fixture.WaitAsync(seconds);
            });

            Assert.Null((await _fixture.FindAsync(UserFixture.User))!.At("status", "secret"));
            await _fixture.ApplyAsync(World.User(), operation: ChangeOperation.Restore);
            Assert.False(_fixture.Accepts(password));
        });

    /// <summary>
    /// A tool that copies Secrets may have created one with the same name. The worker must not set its content as the
    /// user's password in Kafka.
    /// </summary>
    [Fact]
    public void Unrelated_Secret_with_the_same_name_is_not_adopted() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.DeleteAsync(UserFixture.Secret);
            await _fixture.ApplyObjectAsync(
                KubeObject.Of(
                    ResourceType.Secrets,
                    JsonNode.Parse(
                        """{"apiVersion":"v1","kind":"Secret","metadata":{"name":"checkout","namespace":"streaming"},"data":{"password":"cGVuY2ls"} }"""
                    )!
                )
            );

            await _fixture.RunWithLoopsAsync(_ => _fixture.WaitAsync(5));

            Assert.Null((await _fixture.FindAsync(UserFixture.User))!.At("status", "secret"));
            Assert.Equal(
                "password",
                Assert.Single((await _fixture.FindAsync(UserFixture.Secret))!.At("data")!.Value.EnumerateObject()).Name
            );
        });

    private async Task<string> GetLoginPropertiesAsync(string user) =>
        System.Text.Encoding.UTF8.GetString(
            (await _fixture.FindAsync(UserFixture.Secret with { Name = user }))!
                .At("data", "login.properties")!
                .Value.GetBytesFromBase64()
        );
}
