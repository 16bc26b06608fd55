using System.Diagnostics;
using GitOpsKafka.Core.Rendering;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Queries the pods of one namespace and runs commands in them.</summary>
internal sealed class NamespacePods(IKubernetes kubernetes, Kubectl kubectl, string @namespace)
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Returns the sorted names of the pods that are ready and not terminating.</summary>
    public async Task<IReadOnlyList<string>> ListReadyAsync() =>
        [
            .. (await kubernetes.CoreV1.ListNamespacedPodAsync(@namespace))
                .Items.Where(IsReady)
                .Select(pod => pod.Name())
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Returns the pod UIDs by name.</summary>
    /// <param name="cluster">The KafkaCluster whose pods to return, or null for all pods.</param>
    public async Task<IReadOnlyDictionary<string, string>> GetUidsAsync(string? cluster = null) =>
        (
            await kubernetes.CoreV1.ListNamespacedPodAsync(
                @namespace,
                labelSelector: cluster is null ? null : $"gitopskafka.io/cluster={cluster}"
            )
        ).Items.ToDictionary(pod => pod.Name(), pod => pod.Uid(), StringComparer.Ordinal);

    /// <summary>Returns the sorted names of the pods that were recreated.</summary>
    /// <param name="before">The earlier UIDs by name. Other pods are ignored.</param>
    public async Task<IEnumerable<string>> ListRecreatedAsync(IReadOnlyDictionary<string, string> before) =>
        (await GetUidsAsync())
            .Where(pod => before.TryGetValue(pod.Key, out var uid) && uid != pod.Value)
            .Select(pod => pod.Key)
            .Order(StringComparer.Ordinal);

    /// <summary>Returns the Kafka version that each pod was created with.</summary>
    public async Task<IReadOnlyList<string>> GetVersionsAsync() =>
        [
            .. (await kubernetes.CoreV1.ListNamespacedPodAsync(@namespace)).Items.Select(pod =>
                pod.Metadata.Annotations?[NodeAnnotations.Version] ?? ""
            ),
        ];

    /// <summary>Returns the CPU request that the runtime has applied to the first container of each pod.</summary>
    public async Task<IEnumerable<string?>> GetCpuRequestsAsync() =>
        (await kubernetes.CoreV1.ListNamespacedPodAsync(@namespace)).Items.Select(pod =>
            pod.Status.ContainerStatuses?[0].Resources?.Requests?["cpu"].ToString()
        );

    /// <summary>Returns how often the containers of a pod have restarted.</summary>
    public async Task<int> GetRestartCountAsync(string pod) =>
        (await kubernetes.CoreV1.ReadNamespacedPodAsync(pod, @namespace)).Status.ContainerStatuses.Sum(status =>
            status.RestartCount
        );

    /// <summary>Returns the name of the Kubernetes node that runs a pod.</summary>
    public async Task<string> GetNodeNameAsync(string pod) =>
        (await kubernetes.CoreV1.ReadNamespacedPodAsync(pod, @namespace)).Spec.NodeName;

    /// <summary>Waits until exactly <paramref name="count"/> pods are ready.</summary>
    /// <returns>The time elapsed since the timestamp <paramref name="since"/>.</returns>
    public async Task<TimeSpan> WaitForReadyAsync(int count, long since)
    {
        for (var started = Stopwatch.GetTimestamp(); (await ListReadyAsync()).Count != count; await Task.Delay(200))
        {
            if (Stopwatch.GetElapsedTime(started) > WaitTimeout)
                Assert.Fail(
                    $"Timed out waiting for {count} ready pods in {@namespace}.\n{await GetDiagnosticsAsync()}"
                );
        }

        return Stopwatch.GetElapsedTime(since);
    }

    /// <summary>Runs a command in a pod's container and returns its output. Throws if the command fails.</summary>
    public async Task<string> ExecAsync(string pod, string? input, params IEnumerable<string> commandLine) =>
        (
            await kubectl.RunAsync(
                input,
                CancellationToken.None,
                ["exec", "--stdin", "--namespace", @namespace, pod, "--", .. commandLine]
            )
        )
            .EnsureSuccess()
            .Output;

    /// <summary>
    /// Writes a file in a pod's container. containerd closes the input of a command whose output has ended (its issue
    /// 13934), so the shell must stay until cat has finished. It would replace itself with its last command.
    /// </summary>
    public Task WriteFileAsync(string pod, string path, string text) =>
        ExecAsync(pod, text, "sh", "-c", $"umask 077; cat > {path} && echo Copied");

    /// <summary>
    /// Runs a Kafka tool such as <c>kafka-configs.sh</c> in a pod. The tool runs for about a second, so the optimizing
    /// JIT compiler is disabled to leave CPU time for the brokers. The tool shares most of its classes with the server,
    /// so it loads the server's class data archive.
    /// </summary>
    public Task<string> RunKafkaToolAsync(
        string pod,
        string? input,
        string tool,
        params IEnumerable<string> arguments
    ) =>
        ExecAsync(
            pod,
            input,
            [
                "env",
                "KAFKA_HEAP_OPTS=-Xmx128m",
                "KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:disable "
                    + "-XX:SharedArchiveFile=/opt/kafka/kafka.jsa",
                $"/opt/kafka/bin/{tool}",
                .. arguments,
            ]
        );

    /// <summary>
    /// Runs a Kafka tool in a broker's pod, through the listener between brokers. With internal TLS, it authenticates
    /// with the broker's certificate. The connection flags precede an argument <c>describe</c>, and follow all others.
    /// </summary>
    public async Task<string> RunAdminToolAsync(string pod, string tool, params string[] arguments)
    {
        const string File = "/tmp/admin.properties";
        var tls = $"""
            security.protocol=SSL
            ssl.keystore.type=PEM
            ssl.keystore.location=/etc/kafka-certs/{pod}.pem
            ssl.truststore.type=PEM
            ssl.truststore.location=/etc/kafka-certs/cluster-ca.crt
            """;
        var spec = (await kubernetes.CoreV1.ReadNamespacedPodAsync(pod, @namespace)).Spec;
        var configMap = spec.Volumes.First(volume => volume.ConfigMap is not null).ConfigMap.Name;
        var files = (await kubernetes.CoreV1.ReadNamespacedConfigMapAsync(configMap, @namespace)).Data;
        var hasTls = files["server.properties"].Contains("REPLICATION:SSL", StringComparison.Ordinal);
        await WriteFileAsync(pod, File, hasTls ? tls : "security.protocol=PLAINTEXT");
        string[] connection =
        [
            "--bootstrap-server",
            $"{pod}.{spec.Subdomain}.{@namespace}.svc:9091",
            "--command-config",
            File,
        ];
        return await RunKafkaToolAsync(
            pod,
            null,
            tool,
            arguments is ["describe", ..] ? [.. connection, .. arguments] : [.. arguments, .. connection]
        );
    }

    /// <summary>Returns whether a pod is ready and not terminating.</summary>
    public static bool IsReady(V1Pod pod) =>
        pod.Metadata.DeletionTimestamp is null
        && pod.Status.Conditions?.Any(condition => condition is { Type: "Ready", Status: "True" }) == true;

    /// <summary>Returns the state of each pod, which helps to diagnose pods that do not become ready.</summary>
    private async Task<string> GetDiagnosticsAsync()
    {
        var pods = await kubernetes.CoreV1.ListNamespacedPodAsync(@namespace);
        return string.Join(
            '\n',
            pods.Items.Select(pod =>
                $"{pod.Name()} on {pod.Spec.NodeName}: {pod.Status.Phase} "
                + $"{JsonSerializer.Serialize(pod.Status.ContainerStatuses?.Select(status => status.State))}"
            )
        );
    }
}
