namespace GitOpsKafka.Tests.Simulation.EventClusters;

public sealed class EventClusterTests
{
    private const string BrokenImage = "registry.example.com/missing:4.3.1";

    private const string Orders = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: streaming}
        spec:
          version: 4.3.1
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          brokers: {replicas: 3, storage: {ephemeral: true} }
        """;

    private const string Payments = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: payments, namespace: streaming}
        spec: {clusterRef: {name: orders}, partitions: 1, replicationFactor: 3}
        """;

    private static readonly ResourceKey OrdersKey = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    private static readonly ResourceKey PaymentsKey = ResourceKey.Of("KafkaTopic", "streaming", "payments");

    private readonly ManagedInstallation _installation = new();

    [Theory]
    [SoakData(0)]
    [InlineData(4)]
    public void New_installation_creates_its_event_cluster_and_has_a_complete_audit_log(int metadataLagSeconds)
    {
        _installation.MetadataLag = TimeSpan.FromSeconds(metadataLagSeconds);
        _installation.Push("orders.yaml", Orders);

        _installation.Run(async () =>
        {
            await _installation.WaitUntilReadyAsync(OrdersKey);
            await _installation.SettleAsync();
        });

        Assert.Empty(_installation.Spools.Verify().Findings);
        Assert.IsType<PlatformEvent.RevisionObserved>(_installation.Spools.Published[0]);
        foreach (var defaults in _installation.Cluster.Defaults)
        {
            Assert.True(_installation.IsReady(defaults.Key));
            // The same request also arrives through the event topic, and must not run a second time.
            Assert.Single(_installation.EventsAbout<PlatformEvent.ChangeStarted>(defaults.Key));
            Assert.Single(_installation.EventsAbout<PlatformEvent.ChangeApplied>(defaults.Key));
        }

        Assert.DoesNotContain(_installation.Spools.Published, data => data is PlatformEvent.DriftDetected);
    }

    [Theory]
    [SoakData(false, false)]
    [InlineData(true, true)]
    public void Reverting_a_broken_configuration_repairs_the_event_cluster_while_it_is_down(
        bool removesFile,
        bool isSpoolFull
    )
    {
        _installation.Push("orders.yaml", Orders);
        _installation.Nodes.StartOnly(pod => !pod.Json.GetRawText().Contains(BrokenImage, StringComparison.Ordinal));

        _installation.Run(async () =>
        {
            await _installation.WaitUntilReadyAsync(OrdersKey);
            _installation.Push("events.yaml", ClusterManifest(spec => spec["image"] = BrokenImage));
            await _installation.WaitUntilAsync(() => _installation.ReadyPods == 2, "the first node to fail");
            await _installation.DeletePodsAsync();
            await _installation.WaitUntilAsync(() => _installation.ReadyPods == 0, "all nodes to be down");
            _installation.Spools.IsFull = isSpoolFull;
            _installation.Push("payments.yaml", Payments);
            await _installation.SettleAsync();
            Assert.Null(_installation.Find(PaymentsKey));

            _installation.Push("events.yaml", removesFile ? null : ClusterManifest(_ => { }));
            await _installation.WaitUntilReadyAsync(PaymentsKey, TimeSpan.FromMinutes(4));
            await _installation.SettleAsync();
        });

        Assert.Equal(3, _installation.ReadyPods);
        Assert.True(_installation.IsReady(_installation.ClusterKey));
        Assert.Empty(_installation.Spools.Verify().Findings);
        var requests = _installation.EventsAbout<PlatformEvent.ChangeRequested>(_installation.ClusterKey);
        Assert.DoesNotContain(requests, request => request.Operation == ChangeOperation.Delete);
        Assert.Equal(_installation.Head, requests[^1].Cause.Commit.Sha);
    }

    [Fact]
    public void Second_worker_completes_a_rolling_restart_after_the_holder_of_the_Lease_is_killed()
    {
        _installation.Push("orders.yaml", Orders);

        _installation.Run(async () =>
        {
            await _installation.WaitUntilReadyAsync(OrdersKey);
            var holder = Assert.Single(StartedChanges().Select(started => started.Worker).Distinct());
            _installation.Push("events.yaml", ClusterManifest(spec => spec["brokers"]!["jvm"]!["heap"] = "512Mi"));
            await _installation.WaitUntilAsync(() => _installation.ReadyPods == 2, "the first node to restart");
            _installation.KillWorker(holder);
            await _installation.WaitUntilReadyAsync(_installation.ClusterKey);
            await _installation.SettleAsync();

            Assert.NotEqual(holder, StartedChanges()[^1].Worker);
        });

        var applied = _installation.EventsAbout<PlatformEvent.ChangeApplied>(_installation.ClusterKey);
        Assert.Equal(
            StartedChanges().Select(started => started.ChangeId).Distinct(),
            applied.Select(change => change.ChangeId)
        );
        Assert.Equal(0, _installation.UnavailableWrites);
        Assert.Empty(_installation.Spools.Verify().Findings);
    }

    [Fact]
    public void Manifest_without_deletion_protection_is_blocked_until_it_is_removed()
    {
        _installation.Push("orders.yaml", Orders);

        _installation.Run(async () =>
        {
            await _installation.WaitUntilReadyAsync(OrdersKey);
            _installation.Push("events.yaml", ClusterManifest(spec => spec["deletionProtection"] = false));
            await _installation.SettleAsync();
            Assert.Equal("EventClusterRequirement", ReportedBlock.Of(LiveCluster())?.Reason.Code);
            Assert.True(DeletionProtection.IsEnabled(LiveCluster()));

            _installation.Push("events.yaml", null);
            await _installation.SettleAsync();
        });

        Assert.Null(ReportedBlock.Of(LiveCluster()));
    }

    [Theory]
    [InlineData("KafkaCluster", true)]
    [SoakData("KafkaCluster", false)]
    [SoakData("KafkaTopic", true)]
    [InlineData("KafkaTopic", false)]
    public void Irreversible_update_that_has_waited_is_followed_by_a_fetch(string kind, bool isReverted)
    {
        var defaults = _installation.Cluster.Defaults.Single(desired => desired.Key.Kind == kind);
        var edited = defaults.Manifest.ToNode();
        if (kind == "KafkaTopic")
            edited["spec"]!["partitions"] = 48;
        else
            (edited["spec"]!["config"] ??= new JsonObject())["log.retention.ms"] = "60000";
        (edited["metadata"]!["annotations"] ??= new JsonObject())[MetadataKeys.Approve] =
            "retention.ms=60000 until 2099-01-01";
        _installation.Push("orders.yaml", Orders);

        _installation.Run(async () =>
        {
            await _installation.WaitUntilReadyAsync(OrdersKey);
            _installation.Push("events.yaml", defaults.Manifest.Json.GetRawText());
            await _installation.SettleAsync();

            // The request waits until the other worker has the Lease.
            _installation.KillWorker(StartedChanges()[^1].Worker);
            var requests = CountRequests();
            _installation.Push("events.yaml", edited.ToJsonString());
            await _installation.WaitUntilAsync(() => CountRequests() > requests, "the request");
            if (isReverted)
                _installation.Push("events.yaml", defaults.Manifest.Json.GetRawText(), isAnnounced: false);

            var seconds = 0;
            await _installation.WaitUntilAsync(() => IsApplied() || ++seconds > 150, "the update");
            Assert.Equal(!isReverted, IsApplied());
            await _installation.WaitUntilReadyAsync(defaults.Key);
        });

        int CountRequests() => _installation.EventsAbout<PlatformEvent.ChangeRequested>(defaults.Key).Count;

        bool IsApplied() =>
            _installation.IsConfigured("log.retention.ms=60000")
            || _installation.Find(_installation.Cluster.TopicKey)!.At("status", "partitions")?.GetInt32() == 48;
    }

    [Fact]
    public void Return_to_defaults_that_delete_records_needs_an_approval()
    {
        const string Year = "31536000000";
        var edited = _installation.Cluster.Defaults[0].Manifest.ToNode();
        (edited["spec"]!["config"] ??= new JsonObject())["log.retention.check.interval.ms"] = Year;
        _installation.Push("orders.yaml", Orders);

        _installation.Run(async () =>
        {
            await _installation.WaitUntilReadyAsync(OrdersKey);
            _installation.Push("events.yaml", edited.ToJsonString());
            await _installation.WaitUntilAsync(IsApplied, "the suspended cleanup");
            await _installation.SettleAsync();

            _installation.Push("events.yaml", null);
            await _installation.SettleAsync();
            Assert.True(IsApplied());
            await _installation.ApproveAsync(_installation.ClusterKey);
            await _installation.WaitUntilAsync(() => !IsApplied(), "the default cleanup");
            await _installation.SettleAsync();
            await _installation.WaitUntilReadyAsync(_installation.ClusterKey);
            Assert.Empty(_installation.EventsAbout<PlatformEvent.ChangeFailed>(_installation.ClusterKey));
        });

        bool IsApplied() => _installation.IsConfigured($"log.retention.check.interval.ms={Year}");
    }

    private KubeObject LiveCluster() => _installation.Find(_installation.ClusterKey)!;

    private List<PlatformEvent.ChangeStarted> StartedChanges() =>
        _installation.EventsAbout<PlatformEvent.ChangeStarted>(_installation.ClusterKey);

    private string ClusterManifest(Action<JsonNode> editSpec)
    {
        var json = _installation.Cluster.Defaults[0].Manifest.ToNode();
        editSpec(json["spec"]!);
        return json.ToJsonString();
    }
}
