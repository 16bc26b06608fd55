using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>Connects the real admission code to the simulated API server, without an HTTPS server.</summary>
internal static class DemoWebhook
{
    /// <param name="onAdmitted">Receives each resource that the user writes, before it is stored.</param>
    public static void Register(SimulatedKubernetes kubernetes, IServiceProvider services, Action<Resource> onAdmitted)
    {
        var cache = new AdmissionCache(services.GetRequiredService<WatchCaches>());
        var auditLog = services.GetRequiredService<AdmissionAuditQueue>();
        var reviewer = new AdmissionReviewer(
            () => cache.RelatedResources,
            new UpdatePreview(cache.Observe, services.GetRequiredService<ILogger<UpdatePreview>>()),
            services.GetRequiredService<TimeProvider>()
        );
        kubernetes.UseDefaulting(review => reviewer.ReviewForMutation(new(review)).Body.ToArray());
        kubernetes.UseAdmission(review =>
        {
            var response = reviewer.Review(new(review));
            // A dry run has no event.
            if (response.Summary?.Event is { } decision)
            {
                auditLog.Enqueue(decision);
                var isUserWrite = decision.IsAllowed && decision.User == SimulatedUser.Person.Name;
                if (isUserWrite && ReadObject(review, decision.Resource.Kind) is { } resource)
                    onAdmitted(resource);
            }

            return response.Body.ToArray();
        });
    }

    /// <returns>Null for a deletion.</returns>
    private static Resource? ReadObject(ReadOnlyMemory<byte> review, string kind) =>
        JsonElement.Parse(review.Span).At("request", "object") is { ValueKind: JsonValueKind.Object } json
            ? ResourceJson.TryRead(ResourceKinds.Get(kind), json, out _)
            : null;
}
