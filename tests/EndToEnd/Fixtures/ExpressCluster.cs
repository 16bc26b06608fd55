using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Tests.EndToEnd.Fixtures.Load;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// The <c>express</c> cluster, with external clients that verify Kafka's delivery guarantees. Disposing it deletes the
/// cluster.
/// </summary>
/// <param name="config">The text that replaces <see cref="ConfigStart"/> in the manifest.</param>
internal sealed class ExpressCluster(RealPlatform platform, string config = ExpressCluster.ConfigStart)
    : IAsyncDisposable
{
    public const string Namespace = "express";

    public const string Resource = "kafkacluster/express";

    /// <summary>The resource key in plans and in the audit log.</summary>
    public const string Key = "KafkaCluster/express/express";

    /// <summary>The text that opens the broker configuration in the manifest.</summary>
    public const string ConfigStart = "config: {";

    private const string ManifestFile = "express.yaml";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(12);

    private VerifyingLoad? _load;
    private V1Secret? _credentials;
    private bool _hasNamespace;

    /// <summary>Whether the cluster has the manifests of <see cref="ExpressManifests.Production"/>.</summary>
    public bool IsProduction { get; init; }

    /// <summary>A new configuration for an external client.</summary>
    public ClientConfig Client =>
        _credentials is null
            ? new ClientConfig { BootstrapServers = Bootstrap }
            : ClientConfigs.OfUser(_credentials, Bootstrap);

    public NamespacePods Pods { get; } = new(platform.Kubernetes, platform.Cluster.Kubectl, Namespace);

    public VerifyingLoad Load => _load!;

    /// <summary>Rewrites the manifests of each commit.</summary>
    public Func<string, string> Edit { get; set; } = manifests => manifests;

    /// <summary>The bootstrap servers for external clients.</summary>
    public string Bootstrap { get; private set; } = "";

    /// <summary>Creates the cluster and starts the load.</summary>
    /// <param name="nextVersion">The version that the test will upgrade to, or null.</param>
    public async Task StartAsync(string version, string? nextVersion = null, int brokers = 3, int controllers = 3)
    {
        foreach (var requiredVersion in new[] { version, nextVersion }.OfType<string>())
        {
            Skip.If(
                TestDependencies.Current.KafkaVersionSkipReason(requiredVersion) is not null,
                TestDependencies.Current.KafkaVersionSkipReason(requiredVersion)
            );
            await platform.Cluster.LoadKafkaImageAsync(
                TestDependencies.Current.Kafka(requiredVersion),
                CancellationToken.None
            );
        }

        await platform.Namespaces.CreateAsync(Namespace);
        _hasNamespace = true;
        await PushAsync(version, controllers, brokers);
        await platform.WaitForConditionAsync(Resource, "True", TimeSpan.FromMinutes(5), Namespace);
        await platform.WaitForConditionAsync("kafkatopic/parcels", "True", TimeSpan.FromMinutes(5), Namespace);
        Bootstrap = await platform.GetBootstrapAsync(Resource, Namespace, IsProduction ? "clients" : "open");
        if (IsProduction)
        {
            await platform.WaitForConditionAsync("kafkauser/courier", "True", TimeSpan.FromMinutes(5), Namespace);
            _credentials = await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync("courier", Namespace);
        }

        _load = new VerifyingLoad(Client, "parcels");
        await _load.WaitForProgressAsync();
    }

    /// <summary>Creates an admin client that connects through the external listener.</summary>
    /// <param name="timeout">The request timeout, or null for 20 s.</param>
    public KafkaAdmin CreateAdmin(TimeSpan? timeout = null) => new(Bootstrap, timeout ?? TimeSpan.FromSeconds(20));

    public Task PushAsync(string version, int controllers = 3, int brokers = 3) =>
        platform.PushAsync(ManifestFile, Manifest(version, controllers, brokers));

    /// <summary>Plans the commit that <see cref="PushAsync"/> would push.</summary>
    public Task<PreviewedCommit> PreviewAsync(string version, int controllers = 3, int brokers = 3) =>
        PreviewedCommit.PlanAsync(platform, Key, ManifestFile, Manifest(version, controllers, brokers));

    /// <summary>
    /// Waits until at least the given number of pods have the version, whether or not they are ready.
    /// </summary>
    public Task WaitForPodsCreatedAsync(string version, int podCount) =>
        Eventually.TrueAsync(
            async () => (await Pods.GetVersionsAsync()).Count(podVersion => podVersion == version) >= podCount,
            $"{podCount} pods to be created with version {version}",
            WaitTimeout
        );

    /// <summary>
    /// Waits until there are exactly the given number of pods, and all of them have the version and are ready.
    /// </summary>
    public Task WaitForVersionAsync(string version, int podCount) =>
        Eventually.TrueAsync(
            async () =>
                await Pods.GetVersionsAsync() is var versions
                && versions.Count == podCount
                && versions.All(podVersion => podVersion == version)
                && (await Pods.ListReadyAsync()).Count == podCount,
            $"{podCount} ready pods with version {version}",
            WaitTimeout
        );

    /// <summary>Waits until the status reports the metadata version, which marks the end of an upgrade.</summary>
    public Task WaitForMetadataVersionAsync(string metadataVersion) =>
        Eventually.TrueAsync(
            async () =>
                (await platform.FindAsync(Resource, Namespace))!
                    .Value.GetProperty("status")
                    .TryGetProperty("metadataVersion", out var reported) && reported.ValueEquals(metadataVersion),
            $"metadata version {metadataVersion}",
            WaitTimeout
        );

    /// <summary>Returns the directory ids of the voters by node id, as the quorum reports them.</summary>
    public async Task<SortedDictionary<int, string>> GetVotersAsync()
    {
        var description = await Pods.RunAdminToolAsync(
            "express-brokers-0",
            "kafka-metadata-quorum.sh",
            "describe",
            "--replication"
        );
        var voters = description
            .Split('\n')
            .Select(line => line.Split('\t', StringSplitOptions.TrimEntries))
            .Where(fields => fields is [_, _, _, _, _, _, "Leader" or "Follower", ..]);
        return new SortedDictionary<int, string>(
            voters.ToDictionary(fields => int.Parse(fields[0], CultureInfo.InvariantCulture), fields => fields[1])
        );
    }

    /// <summary>Pushes the manifest with one piece of text replaced.</summary>
    public Task PushModifiedAsync(string version, string oldText, string newText) =>
        platform.PushAsync(
            ManifestFile,
            Manifest(version, controllers: 3, brokers: 3).Replace(oldText, newText, StringComparison.Ordinal)
        );

    /// <summary>
    /// Waits until the Ready condition of the cluster, or of another resource in its namespace, contains a text.
    /// </summary>
    /// <returns>The whole message.</returns>
    public Task<string> WaitForReadyMessageAsync(string text, string resource = Resource) =>
        Eventually.GetAsync(
            async () =>
                await GetReadyMessageAsync(resource) is var message && message.Contains(text, StringComparison.Ordinal)
                    ? message
                    : null,
            $"the Ready message of {resource} to contain \"{text}\"",
            TimeSpan.FromMinutes(3)
        );

    public async ValueTask DisposeAsync()
    {
        if (_load is not null)
            await _load.DisposeAsync();
        await platform.RemoveAsync(ManifestFile);
        await Eventually.TrueAsync(
            async () => (await Pods.GetUidsAsync()).Count == 0,
            "the pods of express to be deleted",
            TimeSpan.FromMinutes(4)
        );
        if (!_hasNamespace)
            return;
        // The next scenario must not find the PVCs that outlast a cluster, such as ZooKeeper's after a migration.
        await platform.Cluster.Kubectl.GetAsync(
            CancellationToken.None,
            ["delete", "pvc", "--all", $"--namespace={Namespace}", "--ignore-not-found", "--timeout=2m"]
        );
    }

    public string Manifest(string version, int controllers, int brokers)
    {
        var manifests = IsProduction
            ? ExpressManifests.Production(version, controllers, brokers)
            : ExpressManifests.All(version, controllers, brokers);
        return Edit(manifests.Replace(ConfigStart, config, StringComparison.Ordinal));
    }

    private async Task<string> GetReadyMessageAsync(string resource) =>
        (await platform.FindAsync(resource, Namespace))!
            .Value.GetProperty("status")
            .GetProperty("conditions")
            .EnumerateArray()
            .First(condition => condition.GetProperty("type").ValueEquals("Ready"))
            .GetProperty("message")
            .GetString()!;
}
