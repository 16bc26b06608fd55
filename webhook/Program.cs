using GitOpsKafka.Webhook.Serving;

namespace GitOpsKafka.Webhook;

internal static class Program
{
    internal static Task<int> Main(string[] args) =>
        ProcessEntry.RunAsync(
            WebhookSwitches.Table,
            args,
            () => WebhookHost.Create(args),
            application => application.MapWebhook()
        );
}
