namespace GitOpsKafka.Tests.Integration.Migration;

/// <summary>
/// The steps of the migration guide that all sources share. Each old cluster has the topic <see cref="Topic"/>.
/// </summary>
public abstract class MigrationTests : LiveTests, IClassFixture<MigrationServers>, IDisposable
{
    /// <summary>The rehearsals run one at a time, because each starts its own servers.</summary>
    protected const string CollectionName = "Migration";

    protected const string Topic = "orders.v1";
    protected const int Partitions = 3;
    protected const string Retention = "1209600000";

    private const string NewClusterManifest = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: legacy-new, namespace: streaming}
        spec:
          version: 4.3.1
          controllers: {replicas: 3, storage: {ephemeral: true} }
          brokers: {replicas: 3, storage: {ephemeral: true} }
          internalTls: true
          authorization: {type: simple}
          listeners: [{name: scram, port: 9093, tls: true, authentication: {type: scram-sha-512}}]
        """;

    private readonly MigrationServers _servers;

    protected MigrationTests(MigrationServers servers, ITestOutputHelper output)
        : base(servers.Platform, output)
    {
        _servers = servers;
        Guide = new MigrationGuide(servers.Platform, output);
    }

    private protected MigrationGuide Guide { get; }

    private protected SecuredKafka NewCluster => _servers.NewCluster;

    public void Dispose()
    {
        Dispose(disposing: true);
        GC.SuppressFinalize(this);
    }

    protected virtual void Dispose(bool disposing)
    {
        if (disposing)
            Guide.Dispose();
    }

    protected string PathOf(string file) => Path.Combine(Platform.WorkingCopy.Folder, file);

    /// <summary>Commits and pushes all changes in the working copy.</summary>
    protected Task CommitAsync(string message) => Platform.PushAsync(Files(), message);

    protected async Task EditAsync(string file, string oldText, string newText)
    {
        var text = await File.ReadAllTextAsync(PathOf(file));
        Assert.Contains(oldText, text, StringComparison.Ordinal);
        await File.WriteAllTextAsync(PathOf(file), text.Replace(oldText, newText, StringComparison.Ordinal));
    }

    protected Task WaitForBlockAsync(string kind, string name, string reason) =>
        Eventually.TrueAsync(
            async () => ReportedBlock.Of(await GetLiveAsync(KeyOf(kind, name)))?.Reason.Code == reason,
            $"{kind} {name} to be blocked with the reason {reason}"
        );

    /// <summary>Follows steps 1 and 2 of "Adopt the cluster", and checks that drift is reported but remains.</summary>
    private protected async Task ObserveAsync(ClusterOwner old, params string[] users)
    {
        await CommitAsync("Adopt the cluster");
        await WaitForReadyAsync("KafkaTopic", Topic);
        foreach (var user in users)
            await WaitForReadyAsync("KafkaUser", user);
        Assert.Contains("no changes", await Guide.RunAsync("Adopt the cluster"), StringComparison.Ordinal);

        await old.SetRetentionAsync(Topic, "3600000");
        await WaitForBlockAsync("KafkaTopic", Topic, "DriftReportOnly");
        Assert.Equal("3600000", await old.GetRetentionAsync(Topic));
    }

    /// <summary>Follows step 4 of "Adopt the cluster", and checks that the drift is reverted.</summary>
    private protected async Task ManageAsync(ClusterOwner old)
    {
        await EditAsync("adopted/clusters/legacy.yaml", "mode: Observe", "mode: Manage");
        await CommitAsync("Manage the cluster");
        await Eventually.TrueAsync(
            async () => await old.GetRetentionAsync(Topic) == Retention,
            "the drift to be reverted"
        );
        await WaitForReadyAsync("KafkaTopic", Topic);
    }

    /// <summary>Follows steps 1 to 3 of "Describe the new cluster".</summary>
    protected async Task DescribeNewClusterAsync()
    {
        await Guide.RunScriptAsync("rm -rf adopted/topics adopted/users");
        await CommitAsync("Release the topics and users");
        await Eventually.TrueAsync(
            async () =>
                await Platform.Kubectl.GetAsync(default, "get", "kafkatopics,kafkausers", "-A", "-o", "name") == "",
            "the topics and users to be pruned"
        );
        await Guide.RunScriptAsync("git checkout HEAD~1 -- adopted");
        await Guide.RunAsync("Describe the new cluster");
        await File.WriteAllTextAsync(PathOf("kafka/cluster.yaml"), NewClusterManifest);
    }

    /// <summary>Follows step 5 of "Describe the new cluster", and checks the topic in both clusters.</summary>
    private protected async Task CreateNewClusterAsync(ClusterOwner old)
    {
        await Guide.RunAsync("Describe the new cluster", index: 1);
        await CommitAsync("Create the new cluster");
        await AssertTopicIsInNewClusterAsync();
        Assert.Equal(Retention, await old.GetRetentionAsync(Topic));
    }

    protected async Task AssertTopicIsInNewClusterAsync()
    {
        await WaitForReadyAsync("KafkaTopic", Topic);
        using var owner = new ClusterOwner(NewCluster.Broker.BootstrapServers);
        Assert.Equal(Partitions, await owner.CountPartitionsAsync(Topic));
        Assert.Equal(Retention, await owner.GetRetentionAsync(Topic));
    }

    /// <summary>Asserts that Kafka's own tool can log in as the user with its first password and see the topic.</summary>
    private protected async Task AssertLoginAsync(SecuredKafka kafka, string user)
    {
        var address = kafka.Address(SecuredListener.ScramSha512);
        var properties = kafka.WriteJavaProperties(SecuredListener.ScramSha512, user);
        var topics = await Guide.RunScriptAsync(
            $"kafka-topics.sh --bootstrap-server {address} --command-config '{properties}' --list"
        );
        Assert.Contains(Topic, topics.Split('\n'));
    }
}
