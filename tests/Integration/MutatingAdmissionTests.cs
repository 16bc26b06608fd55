using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Tests.Integration;

/// <summary>A real API server passes the StatefulSets of a cluster through a mutating webhook.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class MutatingAdmissionTests(LivePlatform platform, ITestOutputHelper output)
    : LiveTests(platform, output)
{
    private const string Name = "mirrored";

    private const string MirroredImage = ImageMirrorWebhook.Prefix + "apache/kafka:4.2.1";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    private static readonly ObjectKey Brokers = KeyOf(ResourceType.StatefulSets, $"{Name}-brokers");

    private static readonly ObjectKey Budget = KeyOf(ResourceType.PodDisruptionBudgets, $"{Name}-controllers");

    [SkippableFact]
    public Task Mutated_and_ignored_fields_cause_no_drift_and_no_restart() =>
        RunOnPlatformAsync(async () =>
        {
            await using var webhook = new ImageMirrorWebhook(Platform.Plane.Ca, Name);
            await webhook.StartAsync();
            await Platform.Kubectl.ApplyAsync(webhook.Configuration, default);
            try
            {
                await CreateChangeAndEditAsync();
            }
            finally
            {
                await Platform.Kubectl.GetAsync(
                    default,
                    "delete",
                    "mutatingwebhookconfiguration",
                    ImageMirrorWebhook.Name
                );
            }
        });

    private async Task CreateChangeAndEditAsync()
    {
        await Eventually.TrueAsync(IsWebhookActiveAsync, "the API server to call the webhook", Timeout);
        await PushAsync(brokers: 3);
        Assert.Equal(MirroredImage, await GetImageAsync());
        var pods = await GetPodUidsAsync();

        await KubectlAsync("patch", "pdb", Budget.Name, "--type=merge", "-p", """{"spec":{"maxUnavailable":2}}""");
        await PushAsync(brokers: 4);

        Assert.Equal(2, GetSpecField(await GetLiveAsync(Budget), "maxUnavailable").GetInt32());
        Assert.Empty(
            Platform
                .Events.All.Select(arrival => arrival.Envelope.Data)
                .OfType<PlatformEvent.DriftDetected>()
                .Where(drift => drift.Resource.Name == Name)
                .ToList()
        );

        await KubectlAsync("set", "image", $"statefulset/{Brokers.Name}", "kafka=example.com/other:1");

        var detected = await Platform.Events.WaitForAsync<PlatformEvent.DriftDetected>(
            drift => drift.Resource.Name == Name,
            "drift of the image",
            Timeout
        );
        Assert.EndsWith("[name=kafka].image", Assert.Single(detected.Deltas).Path, StringComparison.Ordinal);
        await Platform.Events.WaitForAsync<PlatformEvent.ChangeApplied>(
            applied => applied.ChangeId == detected.ChangeId,
            "the image to be restored",
            Timeout
        );
        Assert.Equal(MirroredImage, await GetImageAsync());
        Assert.Subset(await GetPodUidsAsync(), pods);
    }

    /// <summary>The template has every pod setting, so that the API server validates their rendering too.</summary>
    private async Task PushAsync(int brokers)
    {
        var manifest = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{Name}}, namespace: streaming}
            spec:
              version: 4.2.1
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              controllers:
                replicas: 3
                storage: {ephemeral: true}
                template:
                  arbitraryUserId: true
                  securityContext: {supplementalGroups: [2000]}
                  containerSecurityContext: {readOnlyRootFilesystem: false}
                  imagePullSecrets: [{name: registry}]
                  serviceAccountName: {{Name}}
                  terminationGracePeriodSeconds: 120
                  topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
              brokers: {replicas: {{brokers}}, storage: {ephemeral: true} }
              rebalance: {onScaleOut: Manual}
              driftDetection:
                ignore:
                  - {paths: [spec.maxUnavailable], target: {kind: PodDisruptionBudget, name: {{Budget.Name}} } }

            """;
        var sha = await Platform.PushAsync(Files(($"{Name}/cluster.yaml", manifest)), $"Run {brokers} brokers");
        await Eventually.TrueAsync(
            async () =>
                await Platform.Api.GetAsync(KeyOf(KafkaCluster.KindName, Name), default) is { } live
                && live.Annotation(MetadataKeys.Commit) == sha
                && IsReady(live),
            $"{Name} to be Ready with {brokers} brokers",
            Timeout
        );
    }

    private async Task<bool> IsWebhookActiveAsync()
    {
        var probe = $$"""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: probe, namespace: streaming, labels: {gitopskafka.io/cluster: {{Name}} } }
            spec:
              serviceName: probe
              selector: {matchLabels: {app: probe} }
              template: {metadata: {labels: {app: probe} }, spec: {containers: [{name: probe, image: probe}]} }

            """;
        var run = await Platform.Kubectl.RunAsync(
            probe,
            default,
            "create",
            "--dry-run=server",
            "-o",
            "json",
            "-f",
            "-"
        );
        return run.EnsureSuccess().Output.Contains(ImageMirrorWebhook.Prefix, StringComparison.Ordinal);
    }

    private Task<string> KubectlAsync(params string[] arguments) =>
        Platform.Kubectl.GetAsync(default, ["-n", "streaming", .. arguments]);

    private async Task<string?> GetImageAsync() =>
        GetSpecField(await GetLiveAsync(Brokers), "template", "spec", "containers")[0].GetProperty("image").GetString();

    private async Task<HashSet<string>> GetPodUidsAsync()
    {
        var pods = await Platform.Api.ListAsync(
            ResourceType.Pods,
            "streaming",
            $"{MetadataKeys.Cluster}={Name}",
            default
        );
        return pods.Items.Select(pod => pod.Uid).ToHashSet(StringComparer.Ordinal);
    }
}
