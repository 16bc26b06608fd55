using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Support.Generated.Platform;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Simulation.Handovers;

/// <summary>
/// A repository that declares one topic, one user and one connector, whose resources change their names and
/// namespaces. The servers are checked directly.
/// </summary>
internal sealed class HandoverHistory(BackupPlatform platform)
{
    public static readonly string[] Kinds = ["KafkaTopic", "KafkaUser", "KafkaConnector"];

    private const string AllTenants = "shop, web";
    private const string Topic = "shop.carts";
    private const string User = "shop-checkout";
    private const string Connector = "shop-export";
    private const string Login = "opensesame-4711";

    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "market");
    private static readonly ResourceKey Connect = ResourceKey.Of("ExternalKafkaConnect", "streaming", "legacy");

    private static readonly string Servers =
        new ClusterManifest("market", 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty)
        {
            Security = "",
        }.ToYaml()
        + """
              listeners: [{name: login, port: 9093, tls: false, authentication: {type: scram-sha-512}}]
              internalTls: true
              authorization: {}
              tenants: [{namespaces: [shop, web], topicPrefixes: [shop.], userPrefixes: [shop-]}]
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: ExternalKafkaConnect
            metadata: {name: legacy, namespace: streaming}
            spec:
              connection: {url: 'https://127.0.0.1/api'}
              mode: Manage
              allowDeletion: true
              tenants: [{namespaces: [shop, web], prefixes: [shop-]}]

            """;

    private object? _topic;
    private string _password = "";

    /// <summary>The resource that currently declares the object of each kind.</summary>
    public Dictionary<string, ResourceKey> Declared { get; } =
        Kinds.ToDictionary(kind => kind, kind => ResourceKey.Of(kind, "streaming", "first"));

    /// <summary>The name of the user's Secret; null for the name of its resource.</summary>
    public string? SecretName { get; init; }

    private SimulationEnvironment Environment => platform.Environment;

    public async Task StartAsync(bool hasWebhook)
    {
        if (hasWebhook)
        {
            var reviewer = new AdmissionReviewer(
                () => new LiveRelatedResources(Observe()),
                UpdatePreview.None,
                Environment.Clock
            );
            Environment.Kubernetes.UseAdmission(review => reviewer.Review(new(review)).Body.ToArray());
        }

        await platform.CommitAsync("shop.yaml", Servers);
        await platform.WaitAsync(minutes: 2);
        var config = new Dictionary<string, string>
        {
            ["name"] = Connector,
            ["connector.class"] = "TableSource",
            ["db.login"] = Login,
        };
        await Environment.Connects.Group(Connect).ConfigureConnectorAsync(Connector, config, default);
        await CommitAsync();
        _topic = Environment.Kafka.Cluster(Cluster).Topics.Find(Topic);
        _password = await ReadPasswordAsync();
    }

    /// <summary>Commits <see cref="Declared"/> and the servers. The task completes a minute later.</summary>
    /// <param name="tenants">The namespaces that have a grant.</param>
    public Task CommitAsync(string tenants = AllTenants) =>
        platform.CommitAsync(
            "shop.yaml",
            Servers.Replace(AllTenants, tenants, StringComparison.Ordinal)
                + string.Concat(Declared.Values.Select(Manifest))
        );

    /// <summary>Asserts ten times a second that a client would notice nothing.</summary>
    public async Task AssertUndisturbedAsync(double seconds)
    {
        for (var check = 0; check <= 10 * seconds; check++)
        {
            var kafka = Environment.Kafka.Cluster(Cluster);
            Assert.NotNull(_topic);
            Assert.Same(_topic, kafka.Topics.Find(Topic));
            Assert.True(kafka.Accepts(User, _password), "Kafka rejects the password");
            Assert.Single(kafka.Users.View(User)[User].Acls);
            var connectors = await Environment.Connects.Group(Connect).DescribeConnectorsAsync(default);
            Assert.Equal(Login, connectors[Connector].Config["db.login"]);
            await platform.WaitAsync(seconds: 0.1);
        }
    }

    /// <summary>Asserts that only the declared resources exist, and that they and the Secret work.</summary>
    public async Task AssertConvergedAsync()
    {
        foreach (var (kind, key) in Declared)
        {
            var live = Assert.Single(Observe().OfType(ResourceKinds.Get(kind).Type).Values);
            Assert.Equal(key, ResourceKinds.ResourceOf(live.Key));
            Assert.True(live.IsConditionTrue("Ready") && !live.IsConditionTrue("Blocked"), $"{live.At("status")}");
        }

        Assert.Equal(_password, await ReadPasswordAsync());
    }

    public async Task AssertDeletedAsync()
    {
        // The connector has the only copy of its preserved key.
        foreach (
            var live in Observe()
                .OfType(ResourceKinds.Get("KafkaConnector").Type)
                .Values.Where(live => NeededApproval.Of(live) is not null)
        )
            await SimulatedApprover.ApproveAsync(Environment.Kubernetes, ResourceKinds.ResourceOf(live.Key));
        await platform.WaitAsync(minutes: 1);

        var kafka = Environment.Kafka.Cluster(Cluster);
        Assert.Null(kafka.Topics.Find(Topic));
        Assert.Empty(kafka.Users.View(User));
        Assert.Empty(await Environment.Connects.Group(Connect).DescribeConnectorsAsync(default));
    }

    private async Task<string> ReadPasswordAsync()
    {
        var user = Declared["KafkaUser"];
        var secret = await platform.FindAsync(
            new ObjectKey(ResourceType.Secrets, user.Namespace, SecretName ?? user.Name)
        );
        return SecretText.Read(secret, "password")!;
    }

    private ObservedState Observe() =>
        new(
            ResourceKinds.All.ToImmutableDictionary(
                kind => kind.Type,
                kind => Environment.Kubernetes.Store.List(kind.Type, null).Items.ToImmutableDictionary(live => live.Key)
            )
        );

    private string Manifest(ResourceKey key)
    {
        const string ClusterRef = "clusterRef: {name: market, namespace: streaming}";
        var spec = key.Kind switch
        {
            "KafkaTopic" => $"{ClusterRef}, topicName: {Topic}, partitions: 1",
            "KafkaUser" => $"{ClusterRef}, userName: {User}, authentication: {{type: scram-sha-512}}, "
                + (SecretName is null ? "" : $"secret: {{name: {SecretName}}}, ")
                + $"acls: [{{resource: {{type: topic, name: {Topic}}}, operations: [Read]}}]",
            _ => $"connectRef: {{kind: {Connect.Kind}, name: legacy, namespace: streaming}}, class: TableSource, "
                + $"connectorName: {Connector}, preservedConfig: [db.login]",
        };
        return $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{key.Kind}}
            metadata: {name: {{key.Name}}, namespace: {{key.Namespace}} }
            spec: { {{spec}} }

            """;
    }
}
