using GitOpsKafka.Cli.Install;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Check;

/// <summary>
/// Checks the path of a change: Git, the event topic and the spools. The checks use what the pods report, because the
/// machine of the CLI has other routes and credentials than the pods. Each instance is used once.
/// </summary>
internal sealed class DeliveryChecks(
    LiveInstallation installation,
    IKubernetesDiagnostics diagnostics,
    TimeProvider time
)
{
    private const int MetricsPort = 8080;

    /// <summary>A spool with events counts as stuck if Kafka confirms none of them in this many seconds.</summary>
    private const int DrainSeconds = 10;

    private List<PodMetrics> _metrics = [];
    private PodMetrics? _stuck;

    public async Task<List<CheckResult>> RunAsync(CancellationToken cancellationToken)
    {
        // The other checks use the metrics that this check reads.
        var spools = await CheckResult.RunAsync("spools", name => CheckSpoolsAsync(name, cancellationToken));
        return
        [
            await CheckResult.RunAsync("git", name => CheckGitAsync(name, cancellationToken)),
            await CheckResult.RunAsync("event-topic", name => CheckEventTopicAsync(name, cancellationToken)),
            spools,
        ];
    }

    private async Task<CheckResult> CheckSpoolsAsync(string name, CancellationToken cancellationToken)
    {
        var pods = new List<KubeObject>();
        pods.AddRange(await installation.ListPodsAsync(Component.Reconciler, cancellationToken));
        pods.AddRange(await installation.ListPodsAsync(Component.Worker, cancellationToken));
        pods.RemoveAll(pod => !pod.IsConditionTrue("Ready"));
        if (pods.Count == 0)
            return CheckResult.Warning(name, "not checked: no pod is ready", "fix the reconciler and the worker first");

        try
        {
            await ReadMetricsAsync(pods, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            return CheckResult.Warning(
                name,
                $"not checked: {failure.Message}",
                $"allow port forwarding to the pods, or read the metric gitopskafka_bus_pending"
            );
        }

        return _stuck is null
            ? CheckResult.Passed(name, $"{_metrics.Sum(pod => pod.Pending)} events wait in {_metrics.Count} spools")
            : CheckResult.Failed(
                name,
                $"{_stuck.Pending} events wait in the spool of {_stuck.Pod}, and none left it in {DrainSeconds}s",
                "repair the event topic, and keep the PVC of the pod; "
                    + $"'{installation.Kubectl} logs {_stuck.Pod}' has the error"
            );
    }

    /// <summary>Reads the metrics until each spool is empty or has made progress, or the time is up.</summary>
    private async Task ReadMetricsAsync(List<KubeObject> pods, CancellationToken cancellationToken)
    {
        var metrics = new List<PodMetrics>();
        foreach (var pod in pods)
        {
            var first = await ReadAsync(pod.Key, cancellationToken);
            var last = first;
            for (var second = 0; second < DrainSeconds && _stuck is null && IsStuck(first, last); second++)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), time, cancellationToken);
                last = await ReadAsync(pod.Key, cancellationToken);
            }

            if (IsStuck(first, last))
                _stuck ??= last;
            metrics.Add(last);
        }

        _metrics = metrics;

        static bool IsStuck(PodMetrics first, PodMetrics last) => last.Pending > 0 && last.Confirmed <= first.Confirmed;
    }

    private async Task<PodMetrics> ReadAsync(ObjectKey pod, CancellationToken cancellationToken) =>
        new(pod.Name, await diagnostics.GetMetricsAsync(pod, MetricsPort, cancellationToken));

    private async Task<CheckResult> CheckGitAsync(string name, CancellationToken cancellationToken)
    {
        var sources = await installation.ListAsync(
            ResourceKinds.Sources,
            installation.Namespace,
            null,
            cancellationToken
        );
        var states = sources.Select(SourceReadiness.Of).ToList();
        if (states.Find(state => !state.IsReady) is { } problem)
            return CheckResult.Of(name, problem);
        if (await FindSettingAsync(Component.Reconciler, InstallManifests.RepositoryKey, cancellationToken) is not null)
            return CheckConfiguredRepository(name);
        return states.Count > 0
            ? CheckResult.Passed(name, string.Join("; ", states.Select(state => state.Message)))
            : CheckResult.Warning(
                name,
                $"the namespace {installation.Namespace} has no GitSource",
                "to track a repository, run 'gitopskafka bootstrap' or apply a GitSource"
            );
    }

    /// <summary>Checks a repository in the reconciler's configuration, which has no status.</summary>
    private CheckResult CheckConfiguredRepository(string name)
    {
        var logs = $"run '{installation.Kubectl} logs statefulset/gitopskafka-reconciler'";
        var values = _metrics.SelectMany(pod => pod.ValuesOf("gitopskafka_source_ready")).ToList();
        if (values.Count == 0)
            return CheckResult.Warning(name, "not checked: the metrics of the reconciler are unavailable", logs);
        return values.TrueForAll(value => value > 0)
            ? CheckResult.Passed(name, "the reconciler has read a valid commit from each repository")
            : CheckResult.Failed(name, "a repository is unreadable, or its newest commit is invalid", logs);
    }

    private async Task<CheckResult> CheckEventTopicAsync(string name, CancellationToken cancellationToken)
    {
        var servers = await FindSettingAsync(Component.Worker, InstallConfig.BootstrapServersKey, cancellationToken);
        if (servers is null)
        {
            var state = await ManagedEventCluster.GetReadinessAsync(installation, cancellationToken);
            if (!state.IsReady)
                return CheckResult.Of(name, state);
        }

        var kafka = servers is null ? "the event cluster" : $"Kafka at {servers}";
        if (_stuck is not null)
            return CheckResult.Failed(
                name,
                $"{kafka} does not confirm events",
                "check the brokers, the credentials and the ACLs; "
                    + $"'{installation.Kubectl} logs {_stuck.Pod}' has the error"
            );
        var confirmed = _metrics.Sum(pod => pod.Confirmed);
        if (confirmed > 0)
            return CheckResult.Passed(name, $"{kafka} has confirmed {confirmed} events since the pods started");
        return servers is null
            ? CheckResult.Passed(name, "the event cluster and its topic are ready")
            : CheckResult.Warning(
                name,
                $"not checked: no pod reports an event that was sent to {kafka}",
                "run 'gitopskafka audit list' to read the topic"
            );
    }

    /// <summary>Returns a configuration key from the environment of a component, or null if it is not set.</summary>
    private async Task<string?> FindSettingAsync(Component component, string key, CancellationToken cancellationToken)
    {
        var workload = await installation.Api.GetAsync(component.KeyIn(installation.Namespace), cancellationToken);
        var container = workload?.ToNode()["spec"]!["template"]!["spec"]!["containers"]![0];
        string? value = null;
        foreach (var source in container?["envFrom"]?.AsArray() ?? [])
        {
            if ((string?)source!["configMapRef"]?["name"] is not { } name)
                continue;
            var configMapKey = new ObjectKey(ResourceType.ConfigMaps, installation.Namespace, name);
            var configMap = await installation.Api.GetAsync(configMapKey, cancellationToken);
            value = configMap?.At("data", key)?.GetString() ?? value;
        }

        var variable = container?["env"]?.AsArray().LastOrDefault(entry => (string?)entry!["name"] == key);
        value = (string?)variable?["value"] ?? value;
        return string.IsNullOrEmpty(value) ? null : value;
    }
}
