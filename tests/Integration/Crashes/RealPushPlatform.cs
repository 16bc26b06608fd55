using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Tests.Support.Pushes;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Runs a push history against the product's processes, a Git server, an API server and Kafka. The shared broker has no
/// authorizer, registry or Connect, so the history has only topics.
/// </summary>
internal sealed class RealPushPlatform(CrashEnvironment environment, BrokerTopicReader kafka) : IPushPlatform
{
    private readonly long _started = Stopwatch.GetTimestamp();
    private ProductProcess? _reconciler;
    private ProductProcess? _worker;

    public IReadOnlyList<Manifest> Declared { get; } =
    [
        new(Manifest.Servers, "servers", Snapshot.PlatformSource) { IsPinned = true },
        new(Manifest.Topic, $"{environment.Name}.carts", Snapshot.TeamSource) { IsPinned = true },
        new(Manifest.Topic, $"{environment.Name}.payments", Snapshot.PlatformSource),
        new(Manifest.Topic, $"{environment.Name}.invoices", Snapshot.PlatformSource),
        new(Manifest.Topic, $"{environment.Name}.refunds", Snapshot.TeamSource),
        new(Manifest.Topic, $"{environment.Name}.ratings", Snapshot.TeamSource),
    ];

    public IReadOnlyList<Incident> Incidents { get; } =
    [
        Incident.StopReconciler,
        Incident.KillReconciler,
        Incident.KillWorker,
        Incident.LoseSpool,
        Incident.LoseVolume,
        Incident.DeleteGitCache,
    ];

    public TimeSpan Elapsed => Stopwatch.GetElapsedTime(_started);

    public TimeSpan ConvergenceTimeout => TimeSpan.FromMinutes(4);

    /// <summary>Does nothing, because both sources are polled every second.</summary>
    public void NotifyPush() { }

    public async Task CauseAsync(Incident incident)
    {
        if (incident == Incident.KillWorker)
            await _worker!.KillAsync();
        else if (incident == Incident.StopReconciler)
            Assert.True(await _reconciler!.StopAsync(CancellationToken.None), "The reconciler did not stop.");
        else if (incident != Incident.DeleteGitCache)
            await _reconciler!.KillAsync();

        if (incident is Incident.LoseSpool or Incident.LoseVolume)
            environment.LoseFolder("reconciler-spool");
        if (incident is Incident.LoseVolume or Incident.DeleteGitCache)
            environment.LoseFolder("git-cache");
    }

    public async Task ApproveDeletionsAsync()
    {
        var approval = new Approval(Approval.Deletion, DateTimeOffset.UtcNow.AddHours(1));
        var patch = new
        {
            metadata = new { annotations = new Dictionary<string, string> { [MetadataKeys.Approve] = $"{approval}" } },
        };
        foreach (
            var topic in (await environment.GetAsync("apis/gitopskafka.io/v1alpha1 kafkatopics"))!
                .Value.At("items")
                .Items()
        )
        {
            if (topic.At("status", "approval", "historyRewritten") is null)
                continue;
            var path =
                $"apis/gitopskafka.io/v1alpha1/namespaces/{environment.Name}/kafkatopics/{topic.At("metadata", "name")}";
            using var content = JsonContent.Create(patch, new MediaTypeHeaderValue("application/merge-patch+json"));
            using var response = await environment.Servers.Plane.Http.PatchAsync(
                new Uri(path, UriKind.Relative),
                content
            );
            // An earlier approval may have deleted the topic in the meantime.
            if (response.StatusCode != HttpStatusCode.NotFound)
                response.EnsureSuccessStatusCode();
        }
    }

    public async Task WaitAsync(double seconds)
    {
        List<Task> starting = [];
        if (_worker is not { IsRunning: true })
        {
            _worker = environment.CreateWorker();
            starting.Add(_worker.StartWithoutReadinessAsync(CancellationToken.None));
        }

        if (_reconciler is not { IsRunning: true })
        {
            _reconciler = environment.CreateReconciler(
                killAt: null,
                "--Git:Branch",
                "main",
                "--Git:Path",
                Snapshot.PlatformSource,
                "--Git:Namespace",
                environment.Name,
                "--LeaderElection:Enabled",
                "true",
                "--LeaderElection:Namespace",
                environment.Name,
                "--LeaderElection:Identity",
                "reconciler-0"
            );
            starting.Add(_reconciler.StartWithoutReadinessAsync(CancellationToken.None));
        }

        await Task.WhenAll(starting);
        await Task.Delay(TimeSpan.FromSeconds(Math.Min(1 + seconds, 6)));
    }

    /// <summary>No time is certain to be enough on a busy machine, so an earlier head justifies one deletion.</summary>
    public async Task<bool> SettleAsync()
    {
        await WaitAsync(5);
        return false;
    }

    public async Task<Dictionary<string, string>> ObserveAsync()
    {
        var existing = new Dictionary<string, string>();
        foreach (var manifest in Declared.Where(manifest => manifest.Kind == Manifest.Topic))
        {
            if (await kafka.FindAsync(manifest.Name) is { } topic)
                existing[manifest.Name] = topic.Id;
        }

        return existing;
    }

    public async Task<List<string>> ListResourcesAsync()
    {
        var list = await environment.GetAsync("apis/gitopskafka.io/v1alpha1 kafkatopics");
        var items = list!.Value.GetProperty("items").EnumerateArray();
        return [.. items.Select(item => item.GetProperty("metadata").GetProperty("name").GetString()!)];
    }
}
