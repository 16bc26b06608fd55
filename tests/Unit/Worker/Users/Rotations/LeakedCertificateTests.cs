namespace GitOpsKafka.Tests.Unit.Worker.Users.Rotations;

/// <summary>A rotation without a grace period ends the access of the previous certificate.</summary>
public sealed class LeakedCertificateTests
{
    private readonly RotationFixture _fixture = new();

    [Fact]
    public void Each_rotation_moves_the_access_to_a_principal_that_no_certificate_had() =>
        _fixture.Run(RotationFixture.User(RotationFixture.Mtls, gracePeriod: null), async () =>
        {
            List<RotationFixture.Login> earlier = [await _fixture.ReadLoginAsync()];
            foreach (var request in (string[])["first", "second", "third"])
            {
                await _fixture.RotateAsync(request);

                var current = await _fixture.ReadLoginAsync();
                Assert.DoesNotContain(current, earlier);
                Assert.True(await _fixture.WorksAsync(current));
                Assert.Equal([current.Name], await _fixture.NamesInKafkaAsync());
                Assert.Null(await _fixture.PlanAsync());
                earlier.Add(current);
            }
        });

    [Fact]
    public void Certificate_is_revoked_even_if_its_Secret_was_deleted() =>
        _fixture.Run(RotationFixture.User(RotationFixture.Mtls, gracePeriod: null), async () =>
        {
            var leaked = await _fixture.ReadLoginAsync();
            await _fixture.Users.DeleteAsync(UserFixture.Secret);

            await _fixture.RotateAsync("leak");

            Assert.False(await _fixture.WorksAsync(leaked));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
            Assert.Null(await _fixture.PlanAsync());
        });
}
