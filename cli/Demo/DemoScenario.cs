using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Queries;

namespace GitOpsKafka.Cli.Demo;

/// <summary>Runs the steps of the demo. A step fails if it does not have the expected result.</summary>
internal sealed class DemoScenario(
    DemoPlatform platform,
    IDemoTimeline timeline,
    Func<CancellationToken, Task> showPlanAsync,
    CancellationToken cancellationToken
)
{
    private const string ClusterFile = "clusters/orders.yaml";

    private ObjectKey Cluster => new(ResourceKinds.Clusters, Manifests.Namespace, "orders");

    private DemoManifests Manifests => platform.Manifests;

    private readonly DemoStepWaiter _wait = new(platform, timeline, cancellationToken);

    public async Task RunAsync()
    {
        // The reconciler reports the initial, empty commit. That event must not appear in the first step.
        await _wait.EventAsync<PlatformEvent.RevisionObserved>(_ => true);
        await CreateAsync();
        await ScaleAsync();
        await UpgradeAsync();
        await DenyAtAdmissionAsync();
        await RejectCommitAsync();
        await RevertDriftAsync();
        await new DemoAudit(platform, timeline, cancellationToken).ShowAsync();
    }

    private async Task CreateAsync()
    {
        timeline.BeginStep(1, "A commit creates a cluster and two topics");
        Edit(ClusterFile, Manifests.Cluster("4.2.1", 3), "Kafka 4.2.1 with 3 controllers and 3 brokers");
        Edit(
            "topics/orders.yaml",
            Manifests.Topic("orders.v1", 12) + "---\n" + Manifests.Topic("payments.v1", 6),
            "the topics orders.v1 and payments.v1"
        );
        await PlanAndPushAsync("Create the orders cluster and its topics");
        await _wait.ReadyAsync(Cluster);
        await _wait.ReadyAsync(TopicKey("orders.v1"));
        await _wait.ReadyAsync(TopicKey("payments.v1"));
        var topics = await platform
            .Kafka.For(ResourceKey.Of(KafkaCluster.KindName, Manifests.Namespace, "orders"))
            .DescribeTopicsAsync(null, cancellationToken);
        timeline.Expect(
            topics["orders.v1"].Partitions.Length == 12 && topics["payments.v1"].ReplicationFactor == 3,
            "the cluster and both topics are Ready, and the topics exist in Kafka as specified"
        );
    }

    private async Task ScaleAsync()
    {
        timeline.BeginStep(2, "A commit scales the brokers from 3 to 5");
        Edit(ClusterFile, Manifests.Cluster("4.2.1", 5), "replicas: 5");
        await PlanAndPushAsync("Add two brokers");
        await _wait.ReadyAsync(Cluster, live => live.Status.Number("readyBrokers") == 5);
        timeline.Expect(_wait.RestartedPods().Count == 0, "5 brokers are ready, and no running node was restarted");
    }

    private async Task UpgradeAsync()
    {
        timeline.BeginStep(3, "A commit upgrades Kafka from 4.2.1 to 4.3.1 with a rolling restart");
        Edit(ClusterFile, Manifests.Cluster("4.3.1", 5), "version: 4.3.1");
        await PlanAndPushAsync("Upgrade to Kafka 4.3.1");
        await _wait.ReadyAsync(Cluster, live => live.Status.Text("version") == "4.3.1");
        var restartsBeforeFinalizing = _wait.RestartedPods().Count;
        var finalizing = await _wait.EventAsync<PlatformEvent.ChangeRequested>(requested =>
            requested.Effects.Any(effect => effect.Kind == "finalize")
        );
        await _wait.EventAsync<PlatformEvent.ChangeApplied>(applied => applied.ChangeId == finalizing.ChangeId);
        await _wait.ReadyAsync(Cluster, live => live.Status.MetadataVersion == "4.3-IV0");
        var pods = _wait.RestartedPods();
        timeline.Expect(
            pods.Count == 8
                && pods.Distinct(StringComparer.Ordinal).Count() == 8
                && pods.Take(3).All(pod => pod.Contains("-controllers-", StringComparison.Ordinal)),
            "8 nodes were restarted once each, controllers first"
        );
        if (platform.UnavailableWrites is { } unavailable)
            timeline.Expect(unavailable == 0, "no partition ever fell below min.insync.replicas");
        timeline.Expect(
            pods.Count == restartsBeforeFinalizing,
            "the metadata version was raised after the last restart; "
                + "until then, a Git revert could roll back the upgrade"
        );
    }

    private async Task DenyAtAdmissionAsync()
    {
        timeline.BeginStep(4, "The webhook denies kubectl apply of an invalid topic");
        var invalid = Topic(
            "clicks",
            new JsonObject
            {
                ["clusterRef"] = new JsonObject { ["name"] = "orders" },
                ["partitions"] = 6,
                ["replicationFactor"] = 2,
                ["config"] = new JsonObject { ["min.insync.replicas"] = 3, ["retention.ms"] = "7d" },
            }
        );
        timeline.WriteCommand(
            "kubectl apply -f clicks.yaml   # replicationFactor: 2, min.insync.replicas: 3, retention.ms: 7d"
        );
        try
        {
            await platform.ApplyAsUserAsync(invalid, new ApplyOptions("kubectl", DryRun: true), cancellationToken);
            if (platform.HasWebhook)
                throw new DemoFailedException("the invalid topic was accepted");
            timeline.Write(
                "accepted, because the webhook (manifests/install) is not installed on this cluster; "
                    + "the next step applies the same rules to a commit",
                StatusLevel.Inactive
            );
        }
        catch (KubernetesApiException denial)
        {
            timeline.Write(denial.Message, StatusLevel.Error);
            timeline.Expect(denial.IsRejection, "the API server rejects the topic, and lists all errors together");
        }
    }

    private async Task RejectCommitAsync()
    {
        timeline.BeginStep(5, "The reconciler rejects the same mistake in Git");
        Edit("topics/clicks.yaml", Manifests.Topic("clicks", 6, 2, "min.insync.replicas: 3"), "the invalid topic");
        Push("Add the clicks topic");
        var rejected = await _wait.EventAsync<PlatformEvent.RevisionRejected>(_ => true);
        foreach (var error in rejected.Errors)
            timeline.Write(error, StatusLevel.Error);
        timeline.Expect(
            await platform.Kubernetes.GetAsync(TopicKey("clicks"), cancellationToken) is null,
            "the commit is rejected with the file and the line of the error; nothing was changed"
        );

        Edit(
            "topics/clicks.yaml",
            Manifests.Topic("clicks", 6, 3, "min.insync.replicas: 2"),
            "replicationFactor: 3, min.insync.replicas: 2"
        );
        await PlanAndPushAsync("Give the clicks topic three replicas");
        await _wait.ReadyAsync(TopicKey("clicks"));
        timeline.Write("✔ the corrected topic is Ready", StatusLevel.Success);
    }

    private async Task RevertDriftAsync()
    {
        timeline.BeginStep(6, "A manual change is detected as drift and reverted");
        _wait.Checkpoint();
        timeline.WriteCommand("kubectl edit kafkatopic orders.v1   # set retention.ms to 60000");
        await platform.ApplyAsUserAsync(
            Topic("orders.v1", new JsonObject { ["config"] = new JsonObject { ["retention.ms"] = 60000 } }),
            new ApplyOptions("kubectl-edit"),
            cancellationToken
        );
        var drift = await _wait.EventAsync<PlatformEvent.DriftDetected>(_ => true);
        await _wait.EventAsync<PlatformEvent.ChangeApplied>(applied => applied.ChangeId == drift.ChangeId);
        timeline.Expect(
            drift.Managers.Contains("kubectl-edit")
                && drift.Deltas.Any(delta => delta.Path == "spec.config[retention.ms]"),
            "the event names the field and who changed it"
        );
        var live = await platform.Kubernetes.GetAsync(TopicKey("orders.v1"), cancellationToken);
        timeline.Expect(
            live?.At("spec", "config", "retention.ms")?.GetRawText() == "604800000",
            "the field matches Git again"
        );
    }

    private void Edit(string path, string text, string comment)
    {
        timeline.WriteCommand($"vi {path}   # {comment}");
        platform.Git.Write(path, text);
    }

    private async Task PlanAndPushAsync(string message)
    {
        await showPlanAsync(cancellationToken);
        Push(message);
    }

    private void Push(string message)
    {
        _wait.Checkpoint();
        // Print the command first, so that it precedes the events that it causes.
        timeline.WriteCommand($"git add . && git commit -m \"{message}\" && git push");
        platform.Push(message);
    }

    private ObjectKey TopicKey(string name) => new(ResourceKinds.Topics, Manifests.Namespace, name);

    /// <summary>Builds a KafkaTopic as a user would apply it with kubectl.</summary>
    private KubeObject Topic(string name, JsonObject spec) => DemoManifests.CreateObject(TopicKey(name), spec);
}
