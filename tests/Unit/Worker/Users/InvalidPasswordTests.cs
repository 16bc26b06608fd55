using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Tests.Unit.Worker.Users.Rotations;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

public sealed class InvalidPasswordTests
{
    private readonly RotationFixture _fixture = new();

    [Theory]
    [InlineData("pencil\n", "ends with a newline")]
    [InlineData("pencil\r\n", "ends with a Windows line ending")]
    [InlineData("\uFEFFpencil", "starts with a byte order mark")]
    [InlineData("\uFFFD\uFFFDp\0", "is not UTF-8 text")]
    [InlineData("pen\0cil", "contains a control character")]
    [InlineData("pencil ", "starts or ends with a space")]
    [InlineData("pén cil\"\\,=€", null)]
    public void Problem_of_a_password_is_named(string password, string? problem) =>
        Assert.Equal(problem, ScramCredentials.FindPasswordProblem(new Password(password)));

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void New_user_gets_its_password_after_the_Secret_is_corrected(string? gracePeriod) =>
        _fixture.Users.Run(async () =>
        {
            await ProvideAsync("pencil\n");
            await AssertInvalidAsync(User(gracePeriod));
            Assert.Empty(await _fixture.NamesInKafkaAsync());

            await ProvideAsync("pencil");
            await _fixture.ApplyAsync(User(gracePeriod));
            Assert.True(await _fixture.WorksAsync(new("checkout", "pencil")));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Adoption_accepts_such_a_password_if_Kafka_already_has_it(string? gracePeriod) =>
        _fixture.Users.Run(async () =>
        {
            await _fixture.Users.Kafka.SetPasswordAsync("checkout", new Password("pencil\n"), 4096, default);
            await ProvideAsync("pencil\n");

            await _fixture.ApplyAsync(User(gracePeriod));
            await _fixture.ApplyAsync(User(gracePeriod, "payments"));

            Assert.True(await _fixture.WorksAsync(new("checkout", "pencil\n"), "payments"));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Live_user_keeps_its_password_and_gets_its_new_ACLs(string? gracePeriod) =>
        _fixture.Run(User(gracePeriod), async () =>
        {
            var login = await _fixture.ReadLoginAsync();
            await ProvideAsync("pencil\n");

            await AssertInvalidAsync(User(gracePeriod, "payments"));

            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login, "payments"));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Rotation_still_revokes_the_previous_password(string? gracePeriod) =>
        _fixture.Run(User(gracePeriod), async () =>
        {
            await ProvideAsync("pencil\n");
            await _fixture.Users.RotateAsync("leak");

            await AssertInvalidAsync(User(gracePeriod));
            await _fixture.RunLoopsAsync();
            await AssertInvalidAsync(User(gracePeriod));

            Assert.False(_fixture.Users.Accepts("checkout", "first"));
        });

    [Fact]
    public void User_that_already_has_such_a_password_stays_ready_with_a_remark() =>
        _fixture.Run(User(gracePeriod: null), async () =>
        {
            await ProvideAsync("pencil\n");
            await _fixture.Users.RotateAsync("earlier");
            await AssertInvalidAsync(User(gracePeriod: null));
            var live = (await _fixture.Users.FindAsync(UserFixture.User))!;
            var earlier = UserStatus.Of(live, new Health.Ready("UserReady", ""), _fixture.Users.Now);
            var json = new
            {
                metadata = new { name = live.Key.Name, @namespace = live.Key.Namespace },
                status = earlier,
            };
            await _fixture.Users.Api.ApplyStatusAsync(
                Of(live.Key.Type, JsonSerializer.Serialize(json, ResourceJson.Options)),
                new ApplyOptions(MetadataKeys.StatusManager),
                default
            );

            await _fixture.ApplyAsync(User(gracePeriod: null, "payments"));

            Assert.True(await _fixture.WorksAsync(new("checkout", "pencil\n"), "payments"));
            var ready = (await _fixture.StatusAsync()).Conditions.Single(condition => condition.Type == "Ready");
            Assert.Equal("UserReady", ready.Reason);
            Assert.Contains("its password ends with a newline", ready.Message);
        });

    private static DesiredResource User(string? gracePeriod, string topic = "orders") =>
        RotationFixture.User(
            RotationFixture.Scram,
            gracePeriod,
            topic,
            """, "password": {"secretKeyRef": {"name": "provided", "key": "password"} }"""
        );

    private Task ProvideAsync(string password) => _fixture.WriteSecretAsync("provided", ("password", password));

    private async Task AssertInvalidAsync(DesiredResource user)
    {
        var failure = Assert.IsType<Outcome.Failed>(await _fixture.Users.ApplyAsync(user));

        var ready = (await _fixture.StatusAsync()).Conditions.Single(condition => condition.Type == "Ready");
        Assert.Equal(("CredentialInvalid", "CredentialInvalid"), (failure.Reason, ready.Reason));
        Assert.Contains("key password of Secret provided ends with a newline", ready.Message);
        Assert.DoesNotContain("pencil", ready.Message);
    }
}
