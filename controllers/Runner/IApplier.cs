using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Reconciles one resource of a kind to its desired state. An implementation may let rejections from Kubernetes and
/// Kafka propagate as exceptions, which the handler converts to outcomes. Any other exception causes a retry.
/// </summary>
internal interface IApplier
{
    string Kind { get; }

    Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    );
}
