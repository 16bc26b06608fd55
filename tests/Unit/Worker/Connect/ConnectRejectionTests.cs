using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Connect;

public sealed class ConnectRejectionTests
{
    private const string MissingPlugin = "Failed to find any class that implements Connector and which name matches";
    private const string InvalidConfig = "Connector configuration is invalid and contains the following 1 error(s)";

    private readonly ConnectFixture _fixture = new();

    [Theory]
    [InlineData(MissingPlugin)]
    [InlineData(InvalidConfig)]
    public void Connector_rejected_during_a_rollout_is_created_after_it(string rejection) =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            _fixture.ConnectCluster.Rejection = rejection;
            var rollout = _fixture.ApplyAsync(World.Connect(""" "config":{"offset.flush.interval.ms":"5000"} """));
            await _fixture.WaitAsync(0.5);
            var connector = _fixture.ApplyAsync(World.Connector());
            await _fixture.WaitAsync(1.5);
            var status = (await _fixture.FindAsync(ConnectFixture.Connector))!.At("status")!.Value.GetRawText();
            Assert.Contains("ConnectRollingOut", status, StringComparison.Ordinal);

            _fixture.ConnectCluster.Rejection = null;
            await rollout;

            Assert.IsType<Outcome.Applied>(await connector);
        });

    [Fact]
    public void Missing_plugin_is_final_only_after_a_grace_period() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            _fixture.ConnectCluster.Rejection = MissingPlugin;

            var connector = _fixture.ApplyAsync(World.Connector());
            await _fixture.WaitAsync(8);

            Assert.False(connector.IsCompleted);
            OutcomeAssert.Rejected("RefusedByKafka", await connector);
            Assert.True((await _fixture.FindAsync(ConnectFixture.Connector))!.IsConditionTrue("Stalled"));
        });

    [Fact]
    public void Invalid_configuration_is_final_outside_a_rollout() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            _fixture.ConnectCluster.Rejection = InvalidConfig;

            var connector = _fixture.ApplyAsync(World.Connector());
            await _fixture.WaitAsync(0.5);

            Assert.True(connector.IsCompleted);
            OutcomeAssert.Rejected("RefusedByKafka", await connector);
        });
}
