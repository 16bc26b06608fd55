using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Workers;
using static GitOpsKafka.Tests.Unit.Worker.Users.Rotations.RotationFixture;

namespace GitOpsKafka.Tests.Unit.Worker.Users.Rotations;

/// <summary>Crashes the worker before and after each write of a change, and lets the next worker continue.</summary>
public sealed class RotationCrashTests
{
    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Rotation_survives_a_crash_at_any_write(string type) =>
        CrashAtEachWrite(type, fixture => fixture.Users.RotateAsync("2027-01"), rotates: true, AssertFinishedAsync);

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Revocation_survives_a_crash_at_any_write(string type) =>
        CrashAtEachWrite(type, RotateAndExpireAsync, rotates: false, AssertFinishedAsync);

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Revocation_with_a_waiting_rotation_survives_a_crash_at_any_write(string type) =>
        CrashAtEachWrite(
            type,
            async fixture =>
            {
                await RotateAndExpireAsync(fixture);
                await fixture.Users.RotateAsync("2027-02");
            },
            rotates: true,
            AssertFinishedAsync
        );

    [Fact]
    public void Return_to_the_own_name_survives_a_crash_at_any_write() =>
        CrashAtEachWrite(
            Scram,
            async fixture =>
            {
                await RotateAndExpireAsync(fixture);
                await fixture.ApplyAsync();
                fixture.Desired = User(Scram, gracePeriod: null);
            },
            rotates: true,
            AssertFinishedAsync
        );

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Deletion_after_a_crash_at_any_write_removes_every_name(string type) =>
        CrashAtEachWrite(
            type,
            fixture => fixture.Users.RotateAsync("2027-01"),
            rotates: true,
            async (fixture, _, _) =>
            {
                await fixture.Users.RunWithLoopsAsync(async worker =>
                    Assert.IsType<Outcome.Applied>(await fixture.Users.PruneAsync(worker))
                );
                Assert.Empty(await fixture.NamesInKafkaAsync());
            }
        );

    private static async Task RotateAndExpireAsync(RotationFixture fixture)
    {
        await fixture.RotateAsync("2027-01");
        await fixture.RunLoopsAsync();
    }

    /// <summary>Lets the next worker finish, and asserts that it rotated at most once and revoked the rest.</summary>
    private static async Task AssertFinishedAsync(RotationFixture fixture, Login before, bool rotates)
    {
        var afterCrash = await fixture.ReadLoginAsync();
        await fixture.ApplyAsync();
        // Without a grace period, the revocation follows immediately.
        var hasGracePeriod = ((KafkaUser)fixture.Desired.Value).Spec.Authentication!.Rotation is not null;
        if (!hasGracePeriod)
            await fixture.ApplyAsync();

        var after = await fixture.ReadLoginAsync();
        Assert.Equal(rotates, before != after);
        Assert.True(afterCrash == before || afterCrash == after);
        Assert.Equal(hasGracePeriod, await fixture.WorksAsync(before));
        Assert.True(await fixture.WorksAsync(after));
        Assert.Null((await fixture.Users.FindAsync(UserFixture.Secret))!.At("data", "next-password"));
        Assert.Null(await fixture.PlanAsync());
        var users = await fixture.Users.Kafka.DescribeUsersAsync(null, default);
        string[] valid = hasGracePeriod ? [before.Name, after.Name] : [after.Name];
        Assert.Equal(
            valid.Distinct().Order(StringComparer.Ordinal),
            users.Where(user => before.Password is null || user.Value.Iterations is not null).Select(user => user.Key)
        );
    }

    private static void CrashAtEachWrite(
        string type,
        Func<RotationFixture, Task> prepare,
        bool rotates,
        Func<RotationFixture, Login, bool, Task> proceed
    )
    {
        var crashes = 0;
        for (var point = 0; crashes == point; point++)
        {
            var fixture = new RotationFixture();
            var (remaining, isAfterWrite) = (point / 2, point % 2 == 1);
            void Crash(string write)
            {
                if (remaining-- != 0)
                    return;
                crashes++;
                throw new SimulatedCrashException(write);
            }

            fixture.Run(User(type), async () =>
            {
                await prepare(fixture);
                var before = await fixture.ReadLoginAsync();
                var failure = await Record.ExceptionAsync(() =>
                    fixture.Users.ApplyAsync(fixture.Desired, Crash, isAfterWrite)
                );
                Assert.True(failure is null or SimulatedCrashException, $"{failure}");

                // The next worker checks all Secrets before it consumes its changes.
                await fixture.RunLoopsAsync(seconds: 5);
                Assert.True(await fixture.WorksAsync(before));
                Assert.True(await fixture.WorksAsync(await fixture.ReadLoginAsync()));
                Assert.NotEqual(ChangeOperation.Restore, (await fixture.PlanAsync())?.Operation);
                await proceed(fixture, before, rotates);
            });
        }

        // A revocation needs only two writes: one to Kafka and one to the Secret.
        Assert.InRange(crashes, rotates ? 6 : 4, 40);
    }
}
