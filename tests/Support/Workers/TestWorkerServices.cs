using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Runner;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Support.Workers;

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

    /// <summary>
    /// Deletes an object. A resource from Git is marked first, as if the reconciler had confirmed that.
    /// </summary>
    public static async Task DeleteConfirmedAsync(this IKubernetesApi api, ObjectKey key)
    {
        if (
            key.Type.Group == ResourceKinds.Group
            && await api.GetAsync(key, default) is { } live
            && ConfirmedDeletions.NeedsMark(live)
        )
        {
            var mark = new JsonObject { [MetadataKeys.DesiredHash] = ConfirmedDeletions.Mark };
            var patch = live.ToApplyPatch("metadata", new JsonObject { ["annotations"] = mark });
            await api.ApplyAsync(patch, ApplyOptions.WorkerPatch, default);
        }

        await api.DeleteAsync(key, null, default);
    }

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
