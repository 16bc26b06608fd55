using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Tests.EndToEnd.Chaos.Load;
using GitOpsKafka.Tests.EndToEnd.Chaos.Observation;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>Checks that the last commit is applied, both as Kafka shows it and as GitOpsKafka reports it.</summary>
/// <param name="commit">The SHA of the last commit.</param>
internal sealed class ConvergenceCheck(
    EmptyCluster cluster,
    Observations observations,
    DesiredPlatform desired,
    string commit
)
{
    private static readonly TimeSpan MaxSampleAge = TimeSpan.FromSeconds(15);

    /// <summary>
    /// A certificate is backdated by 5 minutes. The worker requests the restart of its controller in the first check
    /// that is 3 minutes after the issue, and only then does a plan show that restart.
    /// </summary>
    private static readonly TimeSpan CertificateAgeAtRestart = TimeSpan.FromMinutes(5 + 3 + 1);

    /// <summary>
    /// Returns what has not converged, or an empty list. The commands run only after everything else has converged,
    /// because each takes seconds of CPU time from the pods.
    /// </summary>
    public async Task<List<string>> FindDifferencesAsync()
    {
        var since = DateTimeOffset.UtcNow - MaxSampleAge;
        if (
            observations.Partitions.FindLatestSince(since) is not { } partitions
            || observations.Quorum.FindLatestSince(since) is not { } quorum
            || observations.Settings.FindLatestSince(since) is not { } settings
            || observations.Pods.FindLatestSince(since) is not { } pods
        )
            return ["Kafka or Kubernetes does not respond to the observer"];
        List<string> differences =
        [
            .. ComparePods(pods),
            .. ComparePartitions(partitions),
            .. Compare("the following voters", desired.Voters, quorum.Following),
            .. Compare("the registered brokers", desired.BrokerIds, settings.Registered),
            .. CompareSettings(settings),
            .. await CompareCaAsync(),
            .. await CompareStatusAsync(),
        ];
        if (differences.Count == 0)
            differences.AddRange(await RunAsync("status", "--all-namespaces"));
        if (differences.Count == 0)
            differences.AddRange(await RunAsync("plan", cluster.WorkingCopy.Folder, "--with-kafka"));
        return differences;
    }

    private IEnumerable<string> ComparePods(IReadOnlyList<PodState> pods) =>
        [
            .. Compare(
                "the nodes",
                desired.BrokerIds.Union(desired.Voters),
                pods.Select(pod => pod.NodeId).OfType<int>()
            ),
            .. pods.Where(pod => !pod.IsReady).Select(pod => $"{pod.Name} is not ready"),
            .. from pod in pods
            where pod.NodeId is not null && !pod.Runs(desired.Version)
            select $"{pod.Name} runs {pod.Image}",
        ];

    private IEnumerable<string> ComparePartitions(IReadOnlyList<PartitionState> partitions) =>
        [
            .. Compare(
                "the partitions",
                desired.Topics.SelectMany(topic =>
                    Enumerable.Range(0, topic.Value.Partitions).Select(index => $"{topic.Key}-{index}")
                ),
                from partition in partitions
                where !partition.Topic.StartsWith("__", StringComparison.Ordinal)
                select partition.Name
            ),
            .. from partition in partitions
            where partition is not { Replicas.Count: 3, InSync.Count: 3 }
            select $"{partition.Name} has {partition.InSync.Count} of {partition.Replicas.Count} replicas in sync",
            .. Compare(
                "the brokers with replicas",
                desired.BrokerIds,
                partitions.SelectMany(partition => partition.Replicas).Distinct()
            ),
        ];

    private IEnumerable<string> CompareSettings(KafkaSettings settings)
    {
        var differences = new List<string>();
        foreach (var (id, values) in settings.Brokers)
        {
            Expect($"broker {id}", values, DesiredPlatform.StaticSetting, desired.StaticValue);
            Expect($"broker {id}", values, DesiredPlatform.DynamicSetting, desired.DynamicValue);
        }

        foreach (var (name, values) in settings.Topics.Where(topic => desired.Topics.ContainsKey(topic.Key)))
            Expect(name, values, "retention.ms", desired.Topics[name].RetentionMs);
        differences.AddRange(
            from values in settings.Brokers.Values.Concat(settings.Topics.Values)
            from key in values.Keys
            where key.Contains(".throttled.", StringComparison.Ordinal)
            select $"the throttle {key} is set"
        );
        if (settings.Reassignments > 0)
            differences.Add($"{settings.Reassignments} partitions are moving");
        if (settings.MetadataLevel != settings.MaxMetadataLevel)
            differences.Add($"metadata.version is {settings.MetadataLevel} instead of {settings.MaxMetadataLevel}");
        return differences.Distinct(StringComparer.Ordinal);

        void Expect(string owner, IReadOnlyDictionary<string, string?> values, string key, long expected)
        {
            if (values.GetValueOrDefault(key) != expected.ToString(CultureInfo.InvariantCulture))
                differences.Add($"{key} of {owner} is {values.GetValueOrDefault(key)} instead of {expected}");
        }
    }

    /// <summary>The last rotation must have removed the old CA, from the Secret of the user as well.</summary>
    private async Task<List<string>> CompareCaAsync()
    {
        if (desired.CaRotation is not { } rotation)
            return [];
        var key = await ReadAsync($"{DesiredPlatform.Cluster}-cluster-ca-key");
        if (!key.Annotations().Values.Contains(rotation) || key.Data.ContainsKey("next.crt"))
            return ["the last CA does not issue certificates yet"];
        var trusted = ClientCredentials.Of(await ReadAsync(DesiredPlatform.User)).CaBundle;
        var last = Encoding.UTF8.GetString(key.Data["ca.crt"]).Trim();
        if (trusted.Trim() != last)
            return ["the user does not trust exactly the last CA"];

        var voters = $"{DesiredPlatform.Cluster}-{(desired.HasDedicatedControllers ? "controllers" : "brokers")}";
        var files = (await ReadAsync($"{voters}-certs")).Data;
        if (Encoding.UTF8.GetString(files["cluster-ca.crt"]).Trim() != last)
            return ["the controllers do not trust exactly the last CA"];
        using var certificate = X509Certificate2.CreateFromPem(Encoding.UTF8.GetString(files[$"{voters}-0.crt"]));
        return DateTime.UtcNow - certificate.NotBefore.ToUniversalTime() < CertificateAgeAtRestart
            ? ["the controllers may still have to restart for their last certificates"]
            : [];

        Task<V1Secret> ReadAsync(string name) =>
            cluster.Kubernetes.CoreV1.ReadNamespacedSecretAsync(name, DesiredPlatform.Namespace);
    }

    private async Task<List<string>> CompareStatusAsync()
    {
        var source = await cluster.FindAsync(ChaosInstallation.Source, HelmRelease.Namespace);
        var user = await cluster.FindAsync($"kafkauser/{DesiredPlatform.User}", DesiredPlatform.Namespace);
        var differences = new List<string>();
        if ((string?)source?["status"]?["appliedCommit"] != commit)
            differences.Add("the GitSource does not report the last commit as applied");
        if ((string?)user?["status"]?["rotation"] != desired.PasswordRotation)
            differences.Add($"the user does not report {desired.PasswordRotation}");
        return differences;
    }

    private async Task<IEnumerable<string>> RunAsync(params string[] arguments)
    {
        var run = await cluster.RunCliAsync(arguments);
        return run.ExitCode == 0
            ? []
            : [$"gitopskafka {arguments[0]} exits with {run.ExitCode}:\n{run.Output}{run.Error}"];
    }

    private static IEnumerable<string> Compare<T>(string subject, IEnumerable<T> expected, IEnumerable<T> actual)
    {
        var expectedText = string.Join(", ", expected.Order());
        var actualText = string.Join(", ", actual.Order());
        return expectedText == actualText ? [] : [$"{subject} are [{actualText}] instead of [{expectedText}]"];
    }
}
