using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// The environment for webhook replicas with self-managed certificates: the Secret that they share, and a webhook
/// configuration that sends them the reviews of a single topic.
/// </summary>
internal sealed class WebhookReplicaEnvironment : IAsyncDisposable
{
    private readonly TempFolder _folder = new("replicas");
    private readonly LivePlatform _platform;
    private readonly string _name;
    private int _startedCount;

    private WebhookReplicaEnvironment(LivePlatform platform, string name) => (_platform, _name) = (platform, name);

    public ObjectKey Secret => new(ResourceType.Secrets, _name, _name);

    public ObjectKey WebhookConfiguration => new(ResourceType.ValidatingWebhookConfigurations, "", _name);

    /// <summary>Creates the namespace, the Secret and the webhook configuration.</summary>
    /// <param name="addresses">The webhook addresses. The API server calls each of them for every write.</param>
    public static async Task<WebhookReplicaEnvironment> BuildAsync(
        LivePlatform platform,
        string name,
        params string[] addresses
    )
    {
        var environment = new WebhookReplicaEnvironment(platform, name);
        (await platform.Kubectl.ApplyAsync(environment.Manifest(addresses), CancellationToken.None)).EnsureSuccess();
        return environment;
    }

    /// <inheritdoc cref="WebhookReplica.StartAsync"/>
    public Task<WebhookReplica> StartAsync(LoopbackPort port, int niceness = Niceness.Default) =>
        WebhookReplica.StartAsync(
            _folder.File($"replica-{++_startedCount}.log"),
            port,
            _platform.Kubeconfig,
            niceness,
            "--install-namespace",
            _name,
            "--ca-secret",
            _name,
            "--webhook-configuration",
            _name,
            "--certificate-interval",
            "00:00:01",
            "--grace-period",
            "00:00:02"
        );

    /// <summary>
    /// Waits until a write succeeds. The API server learns of the first CA shortly after the replicas do.
    /// </summary>
    public Task WaitForFirstWriteAsync() => Eventually.TrueAsync(TryWriteAsync, "the first write to succeed");

    /// <summary>Applies the topic as a dry run, so it is validated but not persisted.</summary>
    public Task WriteAsync() =>
        _platform.Api.ApplyAsync(Topic, new ApplyOptions("replica-test", DryRun: true), CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        await _platform.Kubectl.RunAsync(
            CancellationToken.None,
            "delete",
            $"validatingwebhookconfiguration/{_name}",
            $"namespace/{_name}",
            "--wait=false"
        );
        _folder.Dispose();
    }

    /// <summary>
    /// The topic bypasses the platform's own webhook, which would take CPU from the load and prove nothing.
    /// </summary>
    private KubeObject Topic =>
        KubeObject.Of(
            ResourceKinds.Topics,
            JsonNode.Parse(
                $$$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
                 "metadata": {"name": "orders.v1", "namespace": "{{{_name}}}", "labels": {"judged-by": "{{{_name}}}", "{{{WebhookAddress.BypassLabel}}}": "yes"}},
                 "spec": {"clusterRef": {"name": "orders"}, "partitions": 3, "replicationFactor": 1}}
                """
            )!
        );

    private async Task<bool> TryWriteAsync()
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

    private string Manifest(string[] addresses) =>
        $$"""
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
            {{string.Join('\n', addresses.Select(WebhookEntry))}}

            """;

    private string WebhookEntry(string address, int number) =>
        $"- {{name: replica-{number}.gitopskafka.io, admissionReviewVersions: [v1], sideEffects: "
        + $"None, failurePolicy: Fail, timeoutSeconds: 10, clientConfig: {{url: 'https://{address}/validate'}}, "
        + $"objectSelector: {{matchLabels: {{judged-by: {_name}}}}}, rules: [{{apiGroups: "
        + $"[gitopskafka.io], apiVersions: [v1alpha1], resources: [kafkatopics], operations: [CREATE, UPDATE]}}]}}";
}
