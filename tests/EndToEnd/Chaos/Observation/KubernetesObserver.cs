using GitOpsKafka.Tests.EndToEnd.Chaos.Load;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>
/// Polls the pods, the StatefulSets and the Secret of the load every second, and adds changes of the pods and of the
/// cluster's status to the timeline. It polls because a watch would not notice that etcd was restored.
/// </summary>
internal sealed class KubernetesObserver : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan PollTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The last size of each StatefulSet. One that is being recreated is briefly absent.</summary>
    private readonly SortedDictionary<string, int> _replicas = new(StringComparer.Ordinal);

    private readonly CancellationTokenSource _stop = new();
    private readonly EmptyCluster _cluster;
    private readonly Observations _observations;
    private readonly Timeline _timeline;
    private readonly Dictionary<string, string> _reported = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, int> _falseStatuses = new(StringComparer.Ordinal);
    private readonly Task _polling;
    private volatile ClientCredentials _credentials;

    public KubernetesObserver(
        EmptyCluster cluster,
        ClientCredentials initialCredentials,
        Observations observations,
        Timeline timeline
    )
    {
        (_cluster, _credentials, _observations, _timeline) = (cluster, initialCredentials, observations, timeline);
        _polling = RunAsync();
    }

    /// <summary>The latest contents of the Secret. Like a mounted Secret, they outlast an API server outage.</summary>
    public ClientCredentials Credentials => _credentials;

    /// <summary>The claims of the cluster's status that its pods contradicted.</summary>
    public ICollection<string> FalseStatuses => _falseStatuses.Keys;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _polling;
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        for (; !_stop.IsCancellationRequested; await Task.Delay(Interval, CancellationToken.None))
        {
            using var timeout = new CancellationTokenSource(PollTimeout);
            try
            {
                await PollAsync(timeout.Token);
                Report("api", "the API server responds");
            }
            catch (Exception failure)
                when (failure
                        is HttpRequestException
                            or HttpOperationException
                            or IOException
                            or OperationCanceledException
                )
            {
                Report("api", $"a request failed with {failure.GetType().Name}");
            }
        }
    }

    private async Task PollAsync(CancellationToken cancellationToken)
    {
        var time = DateTimeOffset.UtcNow;
        var kubernetes = _cluster.Kubernetes;
        // Read the cluster first. A pod that is still outdated afterward was also outdated when the status was read.
        var live = await _cluster
            .FindAsync($"kafkacluster/{DesiredPlatform.Cluster}", DesiredPlatform.Namespace)
            .WaitAsync(cancellationToken);
        var pods = await kubernetes.CoreV1.ListPodForAllNamespacesAsync(cancellationToken: cancellationToken);
        var sets = await kubernetes.AppsV1.ListStatefulSetForAllNamespacesAsync(cancellationToken: cancellationToken);
        List<PodState> states = [.. pods.Items.Select(ToState)];
        foreach (var set in sets.Items)
            _replicas[set.Name()] = set.Spec.Replicas ?? 1;
        List<string> required =
        [
            .. from set in _replicas from ordinal in Enumerable.Range(0, set.Value) select $"{set.Key}-{ordinal}",
        ];
        _observations.Pods.Add(time, states);
        _observations.RequiredPods.Add(time, required);
        var unready = required.Except(states.Where(pod => pod.IsReady).Select(pod => pod.Name)).ToList();
        Report("pods", unready.Count == 0 ? $"all {required.Count} ready" : $"not ready: {string.Join(", ", unready)}");

        _credentials = ClientCredentials.Of(
            await kubernetes.CoreV1.ReadNamespacedSecretAsync(
                DesiredPlatform.User,
                DesiredPlatform.Namespace,
                cancellationToken: cancellationToken
            )
        );
        if (live is not null)
            ObserveStatus(live, states);
    }

    private void ObserveStatus(JsonNode live, List<PodState> pods)
    {
        var status = live["status"];
        if ((long?)status?["observedGeneration"] != (long?)live["metadata"]!["generation"])
            return;
        var ready = status!["conditions"]!.AsArray().Single(entry => (string?)entry!["type"] == "Ready")!;
        Report("status", $"Ready={ready["status"]} {ready["reason"]}: {ready["message"]}");
        var version = (string)live["spec"]!["version"]!;
        var outdated = pods.Find(pod => pod.NodeId is not null && !pod.Runs(version));
        if ((string?)ready["status"] == "True" && outdated is not null)
            _falseStatuses.TryAdd(
                $"the cluster was Ready with version {version} while {outdated.Name} ran {outdated.Image}",
                0
            );
    }

    private static PodState ToState(V1Pod pod) =>
        new(pod.Name(), pod.Spec.NodeName, NamespacePods.IsReady(pod), pod.Spec.Containers[0].Image);

    /// <summary>Adds a line to the timeline if it differs from the previous line of its category.</summary>
    private void Report(string category, string text)
    {
        if (_reported.GetValueOrDefault(category) == text)
            return;
        _reported[category] = text;
        _timeline.Add(category, text);
    }
}
