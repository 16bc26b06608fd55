using System.Net;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>
/// Decides whether Connect's rejection of a connector is final. A Connect worker validates with its own plugins and
/// Secrets, so during a rollout an old worker rejects what the new ones accept. Thread-safe.
/// </summary>
internal sealed class ConnectRejections(IKubernetesApi kubernetes, TimeProvider time)
{
    /// <summary>How long the KafkaConnect of the same commit may take to be applied and to begin its rollout.</summary>
    private static readonly TimeSpan MissingPluginGrace = TimeSpan.FromSeconds(10);

    /// <summary>Returns the reason to wait and try again, or null if the rejection is final.</summary>
    public async Task<StepResult.Requeue?> FindReasonToWaitAsync(
        ConnectorRun run,
        ResourceKey connect,
        ServerApiException rejection,
        CancellationToken cancellationToken
    )
    {
        if (rejection.Code != (int)HttpStatusCode.BadRequest || ServerPolicy.IsExternal(connect))
            return null;
        if (await IsRollingOutAsync(connect, cancellationToken))
        {
            // An old worker may reject the connector just before the rollout ends, so the grace period starts again.
            run.RejectedAt = null;
            var message = $"waiting for the rollout of {connect} to finish: {rejection.Message}";
            return new StepResult.Requeue("ConnectRollingOut", message);
        }

        run.RejectedAt ??= time.GetTimestamp();
        var isWithinGrace = time.GetElapsedTime(run.RejectedAt.Value) < MissingPluginGrace;
        return isWithinGrace && NamesMissingClass(rejection.Message)
            ? new StepResult.Requeue("PluginNotFound", rejection.Message)
            : null;
    }

    private async Task<bool> IsRollingOutAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        if (
            await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken) is not { } live
            || ResourceJson.TryRead<KafkaConnect>(live.Json) is not { } connect
        )
        {
            return false;
        }

        var workers = await kubernetes.GetAsync(ConnectRenderer.StatefulSetKeyOf(key), cancellationToken);
        var isStatusBehind =
            connect.Status is { ObservedGeneration: > 0 } status && status.ObservedGeneration != live.Generation;
        return isStatusBehind || !ConnectStatus.AreRolledOut(connect, workers);
    }

    /// <summary>
    /// Matches Connect's messages for a missing connector class, and for a missing converter or transform.
    /// </summary>
    private static bool NamesMissingClass(string message) =>
        message.Contains("Failed to find any class", StringComparison.Ordinal)
        || message.Contains("could not be found", StringComparison.Ordinal);
}
