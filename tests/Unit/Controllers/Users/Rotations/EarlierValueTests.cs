using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using static GitOpsKafka.Tests.Unit.Controllers.Users.Rotations.RotationFixture;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Controllers.Users.Rotations;

/// <summary>Tests that a handled value of the annotation does not rotate again, even if the status is lost.</summary>
public sealed class EarlierValueTests
{
    private readonly RotationFixture _fixture = new();

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Earlier_values_survive_the_loss_of_the_status(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            await RotateAsync("second");
            var login = await _fixture.ReadLoginAsync();
            await RemoveStatusAsync();

            await RotateAsync("first");
            await RotateAsync("second");

            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login));
            await RotateAsync("third");
            Assert.False(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Value_that_only_the_Secret_has_does_not_rotate_after_a_revert(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            var replaced = await _fixture.ReadLoginAsync();
            await RemoveStatusAsync();
            await RotateAsync("second");
            var login = await _fixture.ReadLoginAsync();

            await RotateAsync("first");

            Assert.NotEqual(replaced, login);
            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Last_value_of_a_deleted_user_does_not_rotate_the_recreated_one(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            await DeleteUserAsync();
            await _fixture.ApplyAsync();
            var login = await _fixture.ReadLoginAsync();

            await RotateAsync("first");

            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void User_that_is_recreated_with_its_last_value_reports_it(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            await DeleteUserAsync();
            await _fixture.Users.ApplyObjectAsync(_fixture.Desired.Manifest);

            await _fixture.RotateAsync("first");

            Assert.Equal("first", (await _fixture.StatusAsync()).Rotation);
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    private Task DeleteUserAsync() =>
        _fixture.Users.RunWithLoopsAsync(async worker =>
        {
            await _fixture.Users.PruneAsync(worker);
            await _fixture.Users.WaitAsync(5);
            Assert.Null(await _fixture.Users.FindAsync(UserFixture.User));
        });

    private async Task RotateAsync(string value)
    {
        await _fixture.RotateAsync(value);
        await _fixture.EndGracePeriodAsync();
    }

    private async Task RemoveStatusAsync()
    {
        var empty = Of(
            ResourceKinds.Users,
            """{"metadata": {"name": "checkout", "namespace": "streaming"}, "status": {} }"""
        );
        var live = await _fixture.Users.Api.ApplyStatusAsync(
            empty,
            new ApplyOptions(MetadataKeys.StatusManager),
            default
        );
        Assert.Null(live.Status.UserName);
        Assert.Null(live.Status.Rotation);
    }
}
