using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Webhook;
using GitOpsKafka.Webhook.Auditing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests how a real API server merges the webhook for the audit log with the installed configuration.
/// </summary>
public sealed class AuditWebhookTests
{
    private const string Configuration = "validatingwebhookconfiguration/gitopskafka";

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    public async Task Entry_is_shared_by_replicas_survives_an_upgrade_and_follows_the_validating_webhook()
    {
        var skipReason = TestDependencies.Current.ControllersSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var cluster = await ControlPlane.StartAsync(None);
        using var api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = cluster.KubeconfigPath }),
            TimeProvider.System,
            new Random()
        );
        using var first = CreateReplica();
        using var second = CreateReplica();
        Assert.NotNull(await first.ReconcileAsync(None));
        await InstallAsync(WebhookAddress.ValidatingConfiguration);

        await first.ReconcileAsync(None);
        var registered = await ReadAsync();
        await second.ReconcileAsync(None);

        Assert.True(JsonNode.DeepEquals(registered, await ReadAsync()), "the second replica writes nothing");
        var token = AuditWebhookEntry.TokenOf(AuditEntryOf(registered))!;
        Assert.True(first.Accepts(token) && second.Accepts(token));

        await InstallAsync(WebhookAddress.ValidatingConfiguration.Replace("timeoutSeconds: 5", "timeoutSeconds: 7"));
        await second.ReconcileAsync(None);

        var upgraded = await ReadAsync();
        var validating = upgraded["webhooks"]![0]!;
        Assert.Equal(AuditWebhookEntry.ValidatingName, (string?)validating["name"]);
        Assert.Equal(7, (int?)validating["timeoutSeconds"]);
        Assert.True(JsonNode.DeepEquals(AuditWebhookEntry.Render(validating, token), AuditEntryOf(upgraded)));

        const string Removal = """{"webhooks": [{"name": "audit.gitopskafka.io", "$patch": "delete"}]}""";
        await cluster.Kubectl.GetAsync(None, "patch", Configuration, "--patch", Removal);
        await first.ReconcileAsync(None);

        Assert.False(first.Accepts(token));
        Assert.True(first.Accepts(AuditWebhookEntry.TokenOf(AuditEntryOf(await ReadAsync()))!));

        AuditWebhookLoop CreateReplica() =>
            new(api, Options.Create(new WebhookOptions()), TimeProvider.System, NullLogger<AuditWebhookLoop>.Instance);

        async Task InstallAsync(string manifest) =>
            (await cluster.Kubectl.RunAsync(manifest, None, "apply", "--server-side", "-f", "-")).EnsureSuccess();

        async Task<JsonNode> ReadAsync() =>
            JsonNode.Parse(await cluster.Kubectl.GetAsync(None, "get", Configuration, "-ojson"))!;
    }

    private static JsonNode AuditEntryOf(JsonNode configuration) =>
        configuration["webhooks"]!.AsArray().Single(entry => (string?)entry!["name"] == AuditWebhookEntry.Name)!;
}
