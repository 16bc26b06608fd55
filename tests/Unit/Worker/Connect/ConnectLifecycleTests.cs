using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Connect;

public sealed class ConnectLifecycleTests
{
    private const string AutoRestartOnce = """ "autoRestart":{"maxRestarts":1} """;

    private readonly ConnectFixture _fixture = new();

    [Fact]
    public void Apply_creates_the_Connect_workers_and_waits_for_them_and_a_second_apply_writes_nothing() =>
        _fixture.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(World.Connect()));
            Assert.Empty(await _fixture.ConnectCluster.DescribeConnectorsAsync(default));
            Assert.Equal(
                2,
                (await _fixture.FindAsync(ConnectRenderer.StatefulSetKeyOf(World.Connect().Key)))!
                    .At("status", "readyReplicas")
                    ?.GetInt32()
            );

            var writes = new List<string>();
            await _fixture.ApplyAsync(World.Connect(), writes.Add);
            Assert.Empty(writes);
        });

    [Fact]
    public void Connector_follows_its_resource_until_the_resource_is_deleted() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(World.Connector()));
            Assert.Equal(ConnectorState.Running, (await DescribeConnectorAsync()).TargetState);
            Assert.True((await _fixture.FindAsync(ConnectFixture.Connector))!.IsConditionTrue("Ready"));

            await _fixture.ApplyAsync(
                World.Connector("""{"file":"/tmp/more","topic":"letters"}""", """ "state":"paused" """)
            );
            Assert.Equal(
                ("/tmp/more", ConnectorState.Paused),
                ((await DescribeConnectorAsync()).Config["file"], (await DescribeConnectorAsync()).TargetState)
            );

            await _fixture.RunWithLoopsAsync(async () =>
            {
                await _fixture.DeleteAsync(ConnectFixture.Connector);
                await _fixture.WaitAsync(5);
            });
            Assert.Empty(await _fixture.ConnectCluster.DescribeConnectorsAsync(default));
            Assert.Null(await _fixture.FindAsync(ConnectFixture.Connector));
        });

    [Fact]
    public void Failed_connector_is_restarted_up_to_maxRestarts_and_then_reported_as_stalled() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            await _fixture.ApplyAsync(World.Connector(spec: AutoRestartOnce));
            await _fixture.RunWithLoopsAsync(async () =>
            {
                _fixture.ConnectCluster.FailTask("letters", "the disk is full");
                await _fixture.WaitAsync(12);
                Assert.Null((await DescribeConnectorAsync()).Failure);
                Assert.True((await _fixture.FindAsync(ConnectFixture.Connector))!.IsConditionTrue("Ready"));

                _fixture.ConnectCluster.FailTask("letters", "the disk is full");
                await _fixture.WaitAsync(120);
                Assert.Equal("task 0 has failed: the disk is full", (await DescribeConnectorAsync()).Failure);
                var live = (await _fixture.FindAsync(ConnectFixture.Connector))!;
                Assert.True(live.IsConditionTrue("Stalled"));
                Assert.Contains(
                    "the disk is full",
                    live.At("status", "conditions")!.Value.GetRawText(),
                    StringComparison.Ordinal
                );
            });
        });

    /// <summary>The connector fails again before the next poll, so the worker never observes it running.</summary>
    [Fact]
    public void Connector_that_fails_at_every_start_is_restarted_with_exponential_backoff() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            await _fixture.ApplyAsync(World.Connector(spec: """ "autoRestart":{} """));
            await _fixture.RunWithLoopsAsync(async () =>
            {
                for (var second = 0; second < 62 * 60; second += 4)
                {
                    _fixture.ConnectCluster.FailTask("letters", "the disk is full");
                    await _fixture.WaitAsync(4);
                }
            });

            // One restart is immediate, and the others follow after 1, 2, 4, 8 and 16 minutes.
            Assert.Equal(6, (await _fixture.FindAsync(ConnectFixture.Connector))!.At("status", "restarts")?.GetInt32());
        });

    [Fact]
    public void Connector_failure_is_reported_even_if_the_restart_is_rejected() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            await _fixture.ApplyAsync(World.Connector(spec: AutoRestartOnce));
            _fixture.ConnectCluster.FailsRestarts = true;
            await _fixture.RunWithLoopsAsync(async () =>
            {
                _fixture.ConnectCluster.FailTask("letters", "the disk is full");
                await _fixture.WaitAsync(12);
                Assert.Contains(
                    "the disk is full",
                    (await _fixture.FindAsync(ConnectFixture.Connector))!
                        .At("status", "conditions")!
                        .Value.GetRawText(),
                    StringComparison.Ordinal
                );
            });
        });

    /// <summary>
    /// The status is written every few seconds, so a write can fall between the restart request and the change that
    /// applies it.
    /// </summary>
    [Fact]
    public void Status_loop_does_not_mark_a_requested_restart_as_done() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            await _fixture.ApplyAsync(World.Connector());
            _fixture.ConnectCluster.FailTask("letters", "the disk is full");
            await _fixture.RequestRestartAsync("the disk is back");
            await _fixture.RunWithLoopsAsync(() => _fixture.WaitAsync(12));

            await _fixture.ApplyAsync(World.Connector());

            Assert.Null((await DescribeConnectorAsync()).Failure);
        });

    [Fact]
    public void Status_reports_the_plugins_and_the_URL_of_the_Connect_workers() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            await _fixture.RunWithLoopsAsync(() => _fixture.WaitAsync(12));

            var live = (await _fixture.FindAsync(World.Connect().Manifest.Key))!;
            Assert.True(live.IsConditionTrue("Ready"));
            Assert.Equal("http://shop-connect-api.streaming.svc:8083", live.At("status", "url")?.GetString());
            Assert.Equal(1, live.At("status", "connectorPlugins")?.GetArrayLength());
        });

    [Fact]
    public void Connector_is_unknown_while_no_Connect_worker_exists() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Connect());
            await _fixture.ApplyAsync(World.Connector());
            await _fixture.RunWithLoopsAsync(async () =>
            {
                await _fixture.DeleteAsync(ConnectRenderer.StatefulSetKeyOf(World.Connect().Key));
                await _fixture.WaitAsync(12);
                var live = (await _fixture.FindAsync(ConnectFixture.Connector))!;
                Assert.True(live.IsCondition("Ready", "Unknown"));
                Assert.Equal("UNKNOWN", live.At("status", "state")?.GetString());

                await _fixture.ApplyAsync(World.Connect());
                await _fixture.WaitAsync(12);
                Assert.True((await _fixture.FindAsync(ConnectFixture.Connector))!.IsConditionTrue("Ready"));
            });
        });

    [Theory]
    [InlineData("org.apache.kafka.connect.mirror.MirrorCheckpointConnector", "RUNNING", true)]
    [InlineData("MirrorSource", "RUNNING", true)]
    [InlineData("FileStreamSource", "PAUSED", true)]
    [InlineData("FileStreamSource", "STOPPED", true)]
    [InlineData("FileStreamSource", "RUNNING", false)]
    public void Connector_without_tasks_is_ready_only_if_it_needs_none(string plugin, string state, bool isReady)
    {
        var view = new ConnectorView(
            ImmutableSortedDictionary<string, string>.Empty.Add("connector.class", plugin),
            state,
            []
        );

        var status = ConnectorStatus.FromView(
            World.Connector().Manifest,
            view,
            0,
            willRestart: false,
            DateTimeOffset.UnixEpoch
        );

        Assert.Equal(isReady ? "True" : "Unknown", status.Conditions[0].Status);
    }

    private async Task<ConnectorView> DescribeConnectorAsync() =>
        (await _fixture.ConnectCluster.DescribeConnectorsAsync(default))["letters"];
}
