using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Demo;

/// <summary>Runs the steps of the demo. A step fails if it does not have the expected result.</summary>
internal sealed class DemoScenario(
    DemoPlatform platform,
    Timeline timeline,
    CliConsole console,
    CancellationToken cancellationToken
)
{
    private ObjectKey Cluster => new(ResourceKinds.Clusters, Manifests.Namespace, "orders");

    private DemoManifests Manifests => platform.Manifests;

    private readonly DemoStepWaiter _wait = new(platform, timeline, cancellationToken);

    public async Task RunAsync()
    {
        await CreateAsync();
        await ScaleAsync();
        await UpgradeAsync();
        await DenyAtAdmissionAsync();
        await RejectCommitAsync();
        await RevertDriftAsync();
        await new DemoAudit(platform, timeline, console, cancellationToken).ShowAsync();
    }

    private async Task CreateAsync()
    {
        timeline.BeginStep(1, "A commit creates a cluster and two topics");
        Push(
            "Create the orders cluster and its topics",
            [
                ("clusters/orders.yaml", Manifests.Cluster("4.2.1", 3)),
                ("topics/orders.yaml", Manifests.Topic("orders.v1", 12) + "---\n" + Manifests.Topic("payments.v1", 6)),
            ]
        );
        await _wait.ReadyAsync(Cluster);
        await _wait.ReadyAsync(TopicKey("orders.v1"));
        await _wait.ReadyAsync(TopicKey("payments.v1"));
        var topics = await platform
            .Kafka.For(ResourceKey.Of(KafkaCluster.KindName, Manifests.Namespace, "orders"))
            .DescribeTopicsAsync(null, cancellationToken);
        timeline.Expect(
            topics["orders.v1"].Partitions.Length == 12 && topics["payments.v1"].ReplicationFactor == 3,
            "both topics exist in Kafka as specified"
        );
    }

    private async Task ScaleAsync()
    {
        timeline.BeginStep(2, "A commit scales the brokers from 3 to 5");
        Push("Add two brokers for the sale", [("clusters/orders.yaml", Manifests.Cluster("4.2.1", 5))]);
        await _wait.ReadyAsync(Cluster, live => live.At("status", "readyBrokers")?.GetInt32() == 5);
        timeline.Expect(_wait.Restarts == 0, "no running node was restarted");
    }

    private async Task UpgradeAsync()
    {
        timeline.BeginStep(3, "A commit upgrades Kafka from 4.2.1 to 4.3.1 with a rolling restart");
        Push("Upgrade to Kafka 4.3.1", [("clusters/orders.yaml", Manifests.Cluster("4.3.1", 5))]);
        await _wait.ReadyAsync(Cluster, live => live.At("status", "version")?.GetString() == "4.3.1");
        timeline.Expect(_wait.Restarts == 8, "8 nodes were restarted once each, controllers first");
        if (platform.UnavailableWrites is { } unavailable)
            timeline.Expect(unavailable == 0, "no partition ever fell below min.insync.replicas");
        var finalizing = await _wait.EventAsync<PlatformEvent.ChangeRequested>(requested =>
            requested.Effects.Any(effect => effect.Kind == "finalize")
        );
        await _wait.EventAsync<PlatformEvent.ChangeApplied>(applied => applied.ChangeId == finalizing.ChangeId);
        await _wait.ReadyAsync(Cluster, live => live.At("status", "metadataVersion")?.GetString() == "4.3-IV0");
        timeline.Expect(
            _wait.Restarts == 8,
            "a separate change raised the metadata version after the last restart; "
                + "until then, a Git revert could have rolled back the upgrade"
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
        timeline.Write(
            "kubectl apply -f clicks.yaml   # replicationFactor: 2, min.insync.replicas: 3, retention.ms: 7d",
            Tone.Strong
        );
        try
        {
            await platform.ApplyAsUserAsync(invalid, new ApplyOptions("kubectl", DryRun: true), cancellationToken);
            if (platform.HasWebhook)
                throw new DemoFailedException("the invalid topic was accepted");
            timeline.Write(
                "accepted, because the webhook (manifests/install) is not installed on this cluster; "
                    + "the next step applies the same rules to a commit",
                Tone.Faint
            );
        }
        catch (KubernetesApiException denial)
        {
            timeline.Write(denial.Message, Tone.Error);
            timeline.Expect(
                denial.Message.Contains("[KT-12]", StringComparison.Ordinal)
                    && denial.Message.Contains("[KT-17]", StringComparison.Ordinal),
                "all errors are reported together, each with its field, rule and remedy"
            );
        }
    }

    private async Task RejectCommitAsync()
    {
        timeline.BeginStep(5, "The reconciler rejects the same mistake in Git");
        Push(
            "Add the clicks topic",
            [("topics/clicks.yaml", Manifests.Topic("clicks", 6, 2, "min.insync.replicas: 3"))]
        );
        var rejected = await _wait.EventAsync<PlatformEvent.RevisionRejected>(_ => true);
        foreach (var error in rejected.Errors)
            timeline.Write(error, Tone.Error);
        timeline.Expect(
            rejected.Errors.Any(error =>
                error.Contains("topics/clicks.yaml:", StringComparison.Ordinal)
                && error.Contains("[KT-12]", StringComparison.Ordinal)
            ),
            "the error gives the file, line, field and rule; nothing was changed"
        );
        Push(
            "Give the clicks topic three replicas",
            [("topics/clicks.yaml", Manifests.Topic("clicks", 6, 3, "min.insync.replicas: 2"))]
        );
        await _wait.ReadyAsync(TopicKey("clicks"));
    }

    private async Task RevertDriftAsync()
    {
        timeline.BeginStep(6, "A manual change is detected as drift and reverted");
        timeline.Write("kubectl edit kafkatopic orders.v1   # retention.ms: 60000", Tone.Strong);
        await platform.ApplyAsUserAsync(
            Topic("orders.v1", new JsonObject { ["config"] = new JsonObject { ["retention.ms"] = 60000 } }),
            new ApplyOptions("kubectl-edit"),
            cancellationToken
        );
        var drift = await _wait.EventAsync<PlatformEvent.DriftDetected>(_ => true);
        timeline.Expect(
            drift.Managers.Contains("kubectl-edit")
                && drift.Deltas.Any(delta => delta.Path == "spec.config[retention.ms]"),
            "the event names the field and who changed it"
        );
        await _wait.EventAsync<PlatformEvent.ChangeApplied>(applied => applied.ChangeId == drift.ChangeId);
        var live = await platform.Kubernetes.GetAsync(TopicKey("orders.v1"), cancellationToken);
        timeline.Expect(
            live?.At("spec", "config", "retention.ms")?.GetRawText() == "604800000",
            "the field matches Git again"
        );
    }

    private void Push(string message, (string Path, string Text)[] files)
    {
        _wait.Checkpoint();
        var sha = platform.Push(message, files.ToImmutableDictionary(file => file.Path, file => (string?)file.Text));
        timeline.Write($"git push   # {sha[..8]} {message}", Tone.Strong);
    }

    private ObjectKey TopicKey(string name) => new(ResourceKinds.Topics, Manifests.Namespace, name);

    /// <summary>Builds a KafkaTopic as a user would apply it with kubectl.</summary>
    private KubeObject Topic(string name, JsonObject spec) =>
        KubeObject.Of(
            ResourceKinds.Topics,
            new JsonObject
            {
                ["apiVersion"] = ResourceKinds.Topics.ApiVersion,
                ["kind"] = ResourceKinds.Topics.Kind,
                ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = Manifests.Namespace },
                ["spec"] = spec,
            }
        );
}
