using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.EventClusters;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Cli;
using GitOpsKafka.Tests.Unit.EventClusters;
using GitOpsKafka.Worker.EventClusters;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Tracing;

[Collection(ProcessTelemetryCollection.Name)]
public sealed class RequestQueueTraceTests : TracingTestBase
{
    [Fact]
    public async Task Trace_continues_through_the_request_queue_of_the_event_cluster()
    {
        using var export = await StartExportAsync();
        var cluster = SampleEventCluster.Default;
        var api = new SimulatedKubernetes(TimeProvider.System, new Random(1));
        await using var services = TestWorkerServices
            .Create(api, new KafkaFake(), TimeProvider.System)
            .AddSingleton(cluster)
            .AddSingleton<RequestQueueStore>()
            .AddSingleton<EventClusterOutbox>()
            .AddSingleton<RequestQueueConsumer>()
            .BuildServiceProvider();
        await services.GetRequiredService<RequestQueueStore>().CreateAsync(CancellationToken.None);
        var outbox = services.GetRequiredService<EventClusterOutbox>();
        var unblocked = new PlatformEvent.ChangeUnblocked(
            cluster.Defaults[0].Key,
            "Suspended",
            DateTimeOffset.UnixEpoch
        );
        using (Spans.Start("publish"))
            await outbox.PublishAsync(new NullEventPublisher(), [unblocked], CancellationToken.None);

        using var stop = new CancellationTokenSource();
        var running = Task.WhenAll(
            outbox.RunAsync(stop.Token),
            services.GetRequiredService<RequestQueueConsumer>().RunAsync(stop.Token)
        );
        try
        {
            var handled = await Collector.WaitForAsync(span => span.Name == "handle event");

            var path = await Collector.WaitForPathAsync(handled);
            Assert.Equal(["publish", "handle event"], path.Select(span => span.Name));
        }
        finally
        {
            await stop.CancelAsync();
            await running.ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
            );
        }
    }
}
