using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Worker;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Controllers;

/// <summary>
/// Registers the services with which a worker applies changes, without the event consumer. Published events are
/// discarded.
/// </summary>
internal static class TestWorkerServices
{
    public static IServiceCollection Create(IKubernetesApi api, IKafkaAdminProvider kafka, TimeProvider clock) =>
        new ServiceCollection()
            .AddLogging()
            .AddSingleton(clock)
            .AddSingleton(api)
            .AddSingleton(kafka)
            .AddSingleton<IEventPublisher>(new NullEventPublisher())
            .AddSingleton(new WorkerName("worker-0"))
            .AddSingleton(new WatchCaches(api, null, clock, new Random(1), NullLoggerFactory.Instance))
            .AddChangeHandling();

    /// <summary>Applies one change with the controller of its kind.</summary>
    public static Task<Outcome> ApplyAsync(
        this IServiceProvider worker,
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        CancellationToken superseded = default
    ) =>
        worker
            .GetRequiredService<ChangeRunner>()
            .ApplyAsync(request, desired, new TrackedResource(desired.Manifest.Key), superseded, default);
}
