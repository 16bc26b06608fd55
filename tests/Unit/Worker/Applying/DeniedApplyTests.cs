using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// A commit changes resources that depend on each other, and the webhook has not observed all of the changes yet.
/// </summary>
public sealed class DeniedApplyTests
{
    private const string WaitReason =
        "Kubernetes to accept the resource (admission webhook \"validate.gitopskafka.io\" denied the request: "
        + "metadata.name: Forbidden: 1 KafkaTopic still references this cluster [GEN-08])";

    private readonly List<string> _statusMessages = [];

    [Theory]
    [InlineData(KafkaCluster.KindName)]
    [InlineData(KafkaConnect.KindName)]
    public void Resource_is_applied_once_the_webhook_allows_it_and_the_wait_is_reported_once(string kind)
    {
        var events = Run(kind, denials: 3);

        Assert.IsType<PlatformEvent.ChangeApplied>(events[^1]);
        Assert.Single(events.OfType<PlatformEvent.ChangeProgressed>(), progress =>
            progress.Step == $"wait for {WaitReason}"
        );
        Assert.Single(_statusMessages, message =>
            message.EndsWith($"; waiting for {WaitReason}", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Persistent_denial_fails_the_change_without_a_retry() =>
        Assert.Equal(
            ("Invalid", false),
            Run(KafkaCluster.KindName, denials: int.MaxValue)[^1] is PlatformEvent.ChangeFailed failed
                ? (failed.Reason, failed.IsRetried)
                : default
        );

    [Fact]
    public void Newer_change_ends_the_wait() =>
        Assert.IsType<PlatformEvent.ChangeSuperseded>(
            Run(KafkaCluster.KindName, denials: int.MaxValue, isSuperseded: true)[^1]
        );

    /// <summary>
    /// Lets a worker update a KafkaCluster, or create a KafkaConnect next to it, while the webhook denies the first
    /// requests.
    /// </summary>
    /// <returns>The events that the worker published.</returns>
    private List<PlatformEvent> Run(string kind, int denials, bool isSuperseded = false)
    {
        var platform = new SimulatedPlatform();
        var bus = new SimulatedBus(platform.Clock, new Random(1));
        platform.Run(async () =>
        {
            await using var services = platform
                .WorkerServices()
                .AddSingleton<IEventPublisher>(bus)
                .BuildServiceProvider();
            var (board, handler) = (
                services.GetRequiredService<WorkTracker>(),
                services.GetRequiredService<ChangeHandler>()
            );
            await handler.HandleAsync(ChangeRequests.Of(RollingRestartFixture.Cluster("good")), 1, default, default);
            var desired =
                kind == KafkaCluster.KindName ? RollingRestartFixture.Cluster("kafka:better") : World.Connect();
            using var superseded = new CancellationTokenSource();
            board.Changed += _ => _statusMessages.Add(board.Get(desired.Key)?.Describe() ?? "");
            platform.Api.UseAdmission(review =>
            {
                if (isSuperseded)
                    superseded.Cancel();
                return DeniedDeleteTests.Respond(review, isAllowed: denials-- <= 0);
            });

            await handler.HandleAsync(ChangeRequests.Of(desired), 1, superseded.Token, default);
        });
        return [.. bus.Records.Select(record => record.Event)];
    }
}
