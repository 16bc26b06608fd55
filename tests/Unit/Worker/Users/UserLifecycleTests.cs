using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

public sealed class UserLifecycleTests
{
    private const string SpecWithPermissions = """
        "authentication":{"type":"scram-sha-512"},"quotas":{"producerByteRate":"1Ki"},"acls":[{"resource":{"type":"topic","name":"orders"},"operations":["Write"]}]
        """;

    private readonly UserFixture _fixture = new();

    [Fact]
    public void User_authenticates_with_its_Secret_and_a_second_apply_writes_nothing() =>
        _fixture.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(World.User(SpecWithPermissions)));
            await AssertProvisionedAsync();
            var (user, secret) = (
                await _fixture.FindAsync(UserFixture.User),
                await _fixture.FindAsync(UserFixture.Secret)
            );
            Assert.True(user!.IsConditionTrue("Ready"));
            Assert.Contains("login.properties", secret!.At("data")!.Value.EnumerateObject().Select(file => file.Name));

            var writes = new List<string>();
            await _fixture.ApplyAsync(World.User(SpecWithPermissions), writes.Add);
            Assert.Empty(writes);
            Assert.Equal(user.ResourceVersion, (await _fixture.FindAsync(UserFixture.User))!.ResourceVersion);
        });

    [Fact]
    public void Late_request_of_a_commit_leaves_drift_to_a_request_that_reports_it() =>
        _fixture.Run(async () =>
        {
            var user = World.User(SpecWithPermissions);
            await _fixture.ApplyAsync(user);
            await _fixture.Kafka.SetQuotaAsync(new QuotaEntity { User = new("checkout") }, QuotaLimits.None, default);

            var writes = new List<string>();
            Assert.IsType<Outcome.Unchanged>(await _fixture.ApplyAsync(user, writes.Add));
            Assert.Empty(writes);

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(user, operation: ChangeOperation.Restore));
            await AssertProvisionedAsync();
        });

    [Fact]
    public void Fence_of_a_restore_survives_the_changes_and_the_deletion_of_a_user() =>
        _fixture.Run(() =>
            _fixture.RunWithLoopsAsync(async worker =>
            {
                var topic = new AclResource { Type = AclResourceType.Topic, Name = "orders" };
                var fence = new AclBinding(topic, AclOperation.Write, AclPermission.Deny, AclBinding.Wildcard);
                await _fixture.Kafka.AddAclsAsync(AclBinding.Wildcard, [fence], default);

                await _fixture.ApplyAsync(World.User(SpecWithPermissions));
                await _fixture.ApplyAsync(World.User());
                Assert.IsType<Outcome.Applied>(await _fixture.PruneAsync(worker));

                var users = await _fixture.Kafka.DescribeUsersAsync(null, default);
                Assert.Equal(fence, Assert.Single(users[AclBinding.Wildcard].Acls));
            })
        );

    [Fact]
    public void Password_is_kept_until_a_rotation_is_requested() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            var first = await _fixture.GetPasswordAsync();
            await _fixture.ApplyAsync(World.User(SpecWithPermissions));
            Assert.Equal(first, await _fixture.GetPasswordAsync());

            await _fixture.RotateAsync("2027-01");
            await _fixture.ApplyAsync(World.User(SpecWithPermissions));
            var second = await _fixture.GetPasswordAsync();
            await _fixture.ApplyAsync(World.User(SpecWithPermissions));

            Assert.NotEqual(first, second);
            Assert.Equal(
                (second, false, true),
                (await _fixture.GetPasswordAsync(), _fixture.Accepts(first), _fixture.Accepts(second))
            );
        });

    [Fact]
    public void Password_is_read_from_the_referenced_Secret() =>
        _fixture.Run(async () =>
        {
            var user = World.User(
                """ "authentication":{"type":"scram-sha-512","password":{"secretKeyRef":{"name":"brought","key":"pass"} } } """
            );
            await _fixture.ApplyObjectAsync(
                KubeObject.Of(
                    ResourceType.Secrets,
                    JsonNode.Parse(
                        """{"apiVersion":"v1","kind":"Secret","metadata":{"name":"brought","namespace":"streaming"},"data":{"pass":"cGVuY2ls"} }"""
                    )!
                )
            );

            await _fixture.ApplyAsync(user);

            Assert.Equal(("pencil", true), (await _fixture.GetPasswordAsync(), _fixture.Accepts("pencil")));
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Next_worker_finishes_the_user_after_a_crash_at_any_write(bool crashAfterWrite)
    {
        var crashes = new List<string>();
        for (var number = 1; crashes.Count == number - 1; number++)
        {
            var fixture = new UserFixture();
            var (writes, crashAt) = (0, number);
            void Crash(string write)
            {
                if (++writes != crashAt)
                    return;
                crashes.Add(write);
                throw new SimulatedCrashException(write);
            }

            fixture.Run(async () =>
            {
                try
                {
                    await fixture.ApplyAsync(World.User(SpecWithPermissions), Crash, crashAfterWrite);
                }
                catch (SimulatedCrashException)
                {
                    // The test injected this crash.
                }

                await fixture.ApplyAsync(World.User(SpecWithPermissions));
                await AssertProvisionedAsync(fixture);
            });
        }

        Assert.Equal(
            [
                "apply KafkaUser/streaming/checkout",
                "apply Secret/streaming/checkout",
                "set-password checkout",
                "add-acls checkout",
                "set-quota",
            ],
            crashes
        );
    }

    /// <summary>The next worker reconciles all Secrets before it consumes its changes.</summary>
    [Fact]
    public void Password_saved_before_a_crash_is_set_in_Kafka_even_after_the_Secret_loop_has_run() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            await _fixture.RotateAsync("2027-01");
            await Assert.ThrowsAsync<SimulatedCrashException>(() => _fixture.ApplyAsync(World.User(), write =>
                {
                    if (write == "set-password checkout")
                        throw new SimulatedCrashException(write);
                }));
            await _fixture.RunWithLoopsAsync(_ => _fixture.WaitAsync(5));

            await _fixture.ApplyAsync(World.User());

            Assert.True(await _fixture.CanAuthenticateAsync());
        });

    [Fact]
    public void Secret_loop_with_a_stale_cache_does_not_revert_a_change() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            _fixture.IsUserCacheStale = true;
            await _fixture.RunWithLoopsAsync(async _ =>
            {
                await _fixture.WaitAsync(5);
                await _fixture.ApplyAsync(
                    World.User(""" "authentication":{"type":"scram-sha-512"},"secret":{"name":"renamed"} """)
                );
                await _fixture.DeleteAsync(UserFixture.Secret);
                await _fixture.SetBootstrapAddressAsync("elsewhere:9093");
                await _fixture.WaitAsync(70);
            });

            var user = (await _fixture.FindAsync(UserFixture.User))!;
            Assert.Equal("renamed", user.At("status", "secret")?.GetString());
            Assert.Equal(user.Generation, user.At("status", "observedGeneration")?.GetInt64());
        });

    [Theory]
    [InlineData("checkout", "orders", true)]
    [InlineData("checkout-staging", "staging", false)]
    public void Retained_Secret_belongs_only_to_its_former_resource(string name, string cluster, bool isOwner) =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.User());
            var retention = RetainedSecrets.Retain((await _fixture.FindAsync(UserFixture.Secret))!, "checkout");

            var retained = await _fixture.Api.ApplyAsync(
                retention,
                new ApplyOptions(MetadataKeys.FieldManager),
                default
            );

            var user = new KafkaUser
            {
                Kind = KafkaUser.KindName,
                Metadata = new() { Name = name, Namespace = "streaming" },
                Spec = new()
                {
                    ClusterRef = new() { Name = cluster },
                    UserName = "checkout",
                },
            };
            Assert.Empty(UserSecrets.OwnersOf(retained));
            Assert.Equal(isOwner, UserSecrets.IsOwnedBy(user, retained));
        });

    [Fact]
    public void Unrelated_Secret_with_the_same_name_is_left_unchanged() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyObjectAsync(
                KubeObject.Of(
                    ResourceType.Secrets,
                    JsonNode.Parse(
                        """{"apiVersion":"v1","kind":"Secret","metadata":{"name":"checkout","namespace":"streaming"},"data":{"password":"cGVuY2ls"} }"""
                    )!
                )
            );

            var rejection = OutcomeAssert.Rejected("NameTaken", await _fixture.ApplyAsync(World.User()));

            Assert.Equal(
                ("NameTaken", "pencil", false),
                (rejection.Reason, await _fixture.GetPasswordAsync(), _fixture.Accepts("pencil"))
            );
            Assert.True((await _fixture.FindAsync(UserFixture.User))!.IsConditionTrue("Stalled"));
        });

    [Fact]
    public void Missing_certificate_of_an_unauthenticated_listener_does_not_block_users() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyObjectAsync(
                OrdersCluster(
                    """
                    {"version": "4.2.1", "authorization": {"type": "simple"}, "listeners": [
                      {"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"} },
                      {"name": "public", "port": 9094, "type": "nodeport", "tls": true, "external": {"certificateAndKey": {"secretName": "kafka-public"} } }] }
                    """
                )
            );

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(World.User(SpecWithPermissions)));

            await AssertProvisionedAsync();
        });

    private Task AssertProvisionedAsync() => AssertProvisionedAsync(_fixture);

    private static async Task AssertProvisionedAsync(UserFixture fixture)
    {
        var user = (await fixture.Kafka.DescribeUsersAsync(null, default))["checkout"];

        Assert.True(await fixture.CanAuthenticateAsync());
        Assert.Equal("allow Write on topic \"orders\"", Assert.Single(user.Acls).ToString());
        Assert.Equal(new QuotaLimits { ProducerByteRate = 1024 }, user.Quotas);
    }
}
