using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Webhooks that make their certificates themselves: the Secret that they share, and a registration that asks them of one topic alone.</summary>
internal sealed class ReplicaSite : IAsyncDisposable
{
    private readonly TempFolder _folder = new("replicas");
    private readonly LivePlatform _platform;
    private readonly string _name;
    private int _started;

    private ReplicaSite(LivePlatform platform, string name) => (_platform, _name) = (platform, name);

    public ObjectKey Secret => new(ResourceType.Secrets, _name, _name);

    public ObjectKey Registration => new(ResourceType.ValidatingWebhookConfigurations, "", _name);

    /// <param name="addresses">Each is asked of every write.</param>
    public static async Task<ReplicaSite> BuildAsync(LivePlatform platform, string name, params string[] addresses)
    {
        var site = new ReplicaSite(platform, name);
        (await platform.Kubectl.ApplyAsync(site.Manifest(addresses), CancellationToken.None)).MustSucceed();
        return site;
    }

    /// <inheritdoc cref="WebhookReplica.StartAsync"/>
    public Task<WebhookReplica> StartAsync(LoopbackPort port, int niceness = Niceness.Usual) => WebhookReplica.StartAsync(
        _folder.File($"replica-{++_started}.log"), port, _platform.Kubeconfig, niceness,
        "--namespace", _name, "--authority-secret", _name, "--registration", _name, "--certificate-interval", "00:00:01", "--grace-period", "00:00:02");

    /// <summary>The API server hears of the first authority a moment after the replicas.</summary>
    public Task UntilWrittenAsync() => Eventually.TrueAsync(IsWrittenAsync, "a first write to pass");

    /// <summary>A dry run: it is judged, and nothing is stored.</summary>
    public Task WriteAsync() => _platform.Api.ApplyAsync(Topic, new ApplyOptions("replica-test", DryRun: true), CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        await _platform.Kubectl.RunAsync(CancellationToken.None, "delete", $"validatingwebhookconfiguration/{_name}", $"namespace/{_name}", "--wait=false");
        _folder.Dispose();
    }

    /// <summary>The platform's own webhook is not asked of it: that would take processors from the load, and prove nothing.</summary>
    private KubeObject Topic => KubeObject.Of(ResourceKinds.Topics, JsonNode.Parse($$$"""
        {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
         "metadata": {"name": "orders.v1", "namespace": "{{{_name}}}", "labels": {"judged-by": "{{{_name}}}", "{{{WebhookAddress.PastLabel}}}": "yes"}},
         "spec": {"clusterRef": {"name": "orders"}, "partitions": 3, "replicationFactor": 1}}
        """)!);

    private async Task<bool> IsWrittenAsync()
    {
        try
        {
            await WriteAsync();
            return true;
        }
        catch (KubernetesApiException)
        {
            return false;
        }
    }

    private string Manifest(string[] addresses) => $$"""
        apiVersion: v1
        kind: Namespace
        metadata: {name: {{_name}}}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: {{_name}}, namespace: {{_name}}}
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: {{_name}}}
        webhooks:
        {{string.Join('\n', addresses.Select(Webhook))}}

        """;

    private string Webhook(string address, int number) =>
        $"- {{name: replica-{number}.gitopskafka.io, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Fail, timeoutSeconds: 10, clientConfig: {{url: 'https://{address}/validate'}}, "
        + $"objectSelector: {{matchLabels: {{judged-by: {_name}}}}}, rules: [{{apiGroups: [gitopskafka.io], apiVersions: [v1alpha1], resources: [kafkatopics], operations: [CREATE, UPDATE]}}]}}";
}
