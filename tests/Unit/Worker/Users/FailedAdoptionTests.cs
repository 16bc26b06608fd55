using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Workers;
using static GitOpsKafka.Tests.Unit.Worker.Users.Rotations.RotationFixture;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>Tests the deletion of a KafkaUser that never became ready.</summary>
public sealed class FailedAdoptionTests
{
    private const string Missing = ""","password":{"secretKeyRef":{"name":"missing","key":"password"} }""";

    private readonly UserFixture _fixture = new() { ApprovesTakeover = true };

    [Theory]
    [InlineData(Scram, Missing, "")]
    [InlineData(Mtls, "", "")]
    [InlineData(Scram, "", "set-password checkout")]
    [InlineData(null, "", "add-acls checkout")]
    public void Revert_keeps_the_user_that_existed_before(string? type, string extra, string failingWrite) =>
        _fixture.Run(async () =>
        {
            var acls = AclBinding.Of((KafkaUser)User(Scram, topic: "legacy").Value).ToList();
            var quotas = new QuotaLimits { ProducerByteRate = 1024 };
            await _fixture.Kafka.SetPasswordAsync("checkout", new Password("legacy"), 4096, default);
            await _fixture.Kafka.AddAclsAsync("checkout", acls, default);
            await _fixture.Kafka.SetQuotaAsync(new QuotaEntity { User = new("checkout") }, quotas, default);
            await FailAsync(type, gracePeriod: null, extra, failingWrite);

            await RevertAsync();

            var view = Assert.Single(await _fixture.Kafka.DescribeUsersAsync(null, default)).Value;
            Assert.True(_fixture.Accepts("legacy"));
            Assert.True(view.Acls.SetEquals(acls));
            Assert.Equal(quotas, view.Quotas);
        });

    [Theory]
    [InlineData(Scram, null)]
    [InlineData(Scram, "5m")]
    [InlineData(null, null)]
    public void Revert_removes_a_user_that_was_partly_created(string? type, string? gracePeriod) =>
        _fixture.Run(async () =>
        {
            await FailAsync(type, gracePeriod, "", "set-quota");
            await FailAsync(type, gracePeriod, "", "set-quota");
            Assert.NotEmpty(await _fixture.Kafka.DescribeUsersAsync(null, default));

            await RevertAsync();

            Assert.Empty(await _fixture.Kafka.DescribeUsersAsync(null, default));
        });

    private async Task FailAsync(string? type, string? gracePeriod, string extra, string failingWrite)
    {
        var failure = await Record.ExceptionAsync(() =>
            _fixture.ApplyAsync(User(type, gracePeriod, extra: extra), write =>
            {
                if (write == failingWrite)
                    throw new SimulatedCrashException(write);
            })
        );
        Assert.True(failure is null or SimulatedCrashException, $"{failure}");
        Assert.False((await _fixture.FindAsync(UserFixture.User))!.IsConditionTrue("Ready"));
    }

    private Task RevertAsync() =>
        _fixture.RunWithLoopsAsync(async worker => Assert.IsType<Outcome.Applied>(await _fixture.PruneAsync(worker)));
}
