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
