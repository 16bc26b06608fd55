using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.Json;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Acts as the kubelet for unscheduled pods. After a delay, it marks each pod Running and Ready and gives it a unique
/// IP address, so that the real StatefulSet controller counts it. It ignores pods that are on a node or have a phase
/// other than Pending, and it survives restarts of the API server. Thread-safe.
/// </summary>
/// <remarks>Such pods need no termination, because the API server deletes a pod without a node immediately.</remarks>
public sealed class FakeKubelet : IAsyncDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    private static readonly string[] Conditions = ["Initialized", "ContainersReady", "Ready", "PodScheduled"];

    private readonly Kubernetes _client;
    private readonly ConcurrentDictionary<string, Task> _startingPods = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _heldPods = new(StringComparer.Ordinal);
    private readonly ResourceWatcher<V1Pod> _watcher;
    private int _addressCount;

    private FakeKubelet(string kubeconfigPath, TimeSpan readyAfter)
    {
        _client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(kubeconfigPath));
        ReadyAfter = readyAfter;
        _watcher = ResourceWatchers.ForPods(_client, OnPodChangedAsync);
    }

    /// <summary>
    /// The delay between observing a new pod and marking it Ready. The default is zero. A change affects only pods that
    /// are created afterward.
    /// </summary>
    public TimeSpan ReadyAfter { get; set; }

    /// <summary>Starts the fake kubelet for all namespaces.</summary>
    public static FakeKubelet Start(string kubeconfigPath, TimeSpan readyAfter = default) =>
        new(kubeconfigPath, readyAfter);

    /// <summary>
    /// Keeps the pod with this name Pending, even if it is recreated. This simulates a broker that does not start.
    /// </summary>
    public void Hold(string @namespace, string pod) => _heldPods[$"{@namespace}/{pod}"] = true;

    /// <summary>Reverts <see cref="Hold"/>. If the pod exists, it becomes Ready immediately.</summary>
    public async Task ReleaseAsync(string @namespace, string pod, CancellationToken cancellationToken)
    {
        _ = _heldPods.TryRemove($"{@namespace}/{pod}", out _);
        try
        {
            await SetReadyAsync(@namespace, pod, isReady: true, cancellationToken);
        }
        catch (HttpOperationException exception) when (exception.Response.StatusCode == HttpStatusCode.NotFound)
        {
            // The pod does not exist now. Once it is created, it becomes Ready like any other pod.
        }
    }

    /// <summary>Marks a pod Ready or not Ready immediately. Its phase stays Running.</summary>
    /// <exception cref="HttpOperationException">The pod does not exist.</exception>
    public async Task SetReadyAsync(string @namespace, string pod, bool isReady, CancellationToken cancellationToken) =>
        await PatchAsync(
            await _client.CoreV1.ReadNamespacedPodAsync(pod, @namespace, cancellationToken: cancellationToken),
            isReady,
            cancellationToken
        );

    /// <summary>Stops the fake kubelet and leaves the pods unchanged.</summary>
    public async ValueTask DisposeAsync()
    {
        await _watcher.DisposeAsync();
        await Task.WhenAll(_startingPods.Values);
        _client.Dispose();
    }

    private Task OnPodChangedAsync(V1Pod pod, CancellationToken cancellationToken)
    {
        if (IsUnscheduledAndPending(pod) && !_heldPods.ContainsKey($"{pod.Namespace()}/{pod.Name()}"))
        {
            // Start one task per pod, not one per watch event.
            _ = _startingPods.GetOrAdd(pod.Uid(), _ =>
                Task.Run(() => MakeReadyAsync(pod, cancellationToken), CancellationToken.None)
            );
        }

        return Task.CompletedTask;
    }

    private async Task MakeReadyAsync(V1Pod pod, CancellationToken cancellationToken)
    {
        try
        {
            await Task.Delay(ReadyAfter, cancellationToken);
            while (!await TryPatchAsync(pod, cancellationToken))
            {
                await Task.Delay(RetryDelay, cancellationToken);
            }
        }
        catch (OperationCanceledException)
        {
            // The fake kubelet stopped before the pod was ready.
        }
        finally
        {
            _ = _startingPods.TryRemove(pod.Uid(), out _);
        }
    }

    private async Task<bool> TryPatchAsync(V1Pod pod, CancellationToken cancellationToken)
    {
        try
        {
            await PatchAsync(pod, isReady: true, cancellationToken);
            return true;
        }
        catch (HttpOperationException exception)
            when (exception.Response.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Conflict)
        {
            return true; // The pod was deleted, or replaced by one that has its own task.
        }
        catch (Exception exception)
            when (ApiServerOutage.Explains(exception) && !cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    private Task<V1Pod> PatchAsync(V1Pod pod, bool isReady, CancellationToken cancellationToken)
    {
        var now = TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        var status = isReady ? "True" : "False";
        var address = pod.Status?.PodIP ?? NextAddress();
        var patch = new
        {
            // A StatefulSet recreates pods under the same name. With the uid, a patch of the wrong pod fails with a
            // conflict.
            metadata = new { uid = pod.Uid() },
            status = new
            {
                phase = "Running",
                podIP = address,
                podIPs = new[] { new { ip = address } },
                startTime = now,
                conditions = Conditions.Select(type => new
                {
                    type,
                    status = type is "Ready" or "ContainersReady" ? status : "True",
                    lastTransitionTime = now,
                }),
                containerStatuses = pod.Spec.Containers.Select(container => new
                {
                    name = container.Name,
                    image = container.Image,
                    imageID = container.Image,
                    ready = isReady,
                    started = true,
                    restartCount = 0,
                    state = new { running = new { startedAt = now } },
                }),
            },
        };
        return _client.CoreV1.PatchNamespacedPodStatusAsync(
            new V1Patch(JsonSerializer.Serialize(patch), V1Patch.PatchType.MergePatch),
            pod.Name(),
            pod.Namespace(),
            cancellationToken: cancellationToken
        );
    }

    // Addresses come from 10.244.0.0/16, because endpoints must not be loopback addresses.
    private string NextAddress()
    {
        var number = Interlocked.Increment(ref _addressCount);
        return string.Create(CultureInfo.InvariantCulture, $"10.244.{number / 250 % 250}.{(number % 250) + 1}");
    }

    private static bool IsUnscheduledAndPending(V1Pod pod) =>
        string.IsNullOrEmpty(pod.Spec?.NodeName)
        && pod.Status?.Phase is null or "Pending"
        && pod.Metadata.DeletionTimestamp is null;
}
