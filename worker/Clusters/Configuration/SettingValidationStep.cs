using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>
/// Validates changed dynamic settings with the running brokers before any object is written. If Kafka rejects them, the
/// change fails and the ConfigMaps keep a configuration that nodes can start with. Kafka cannot validate read-only
/// settings, so only the rules check those.
/// </summary>
internal sealed class SettingValidationStep(
    ClusterPlanner planner,
    IKafkaAdminProvider kafka,
    SettingReverter reverter,
    KubernetesEventRecorder events,
    TimeProvider time
) : IClusterStep
{
    /// <summary>
    /// How long to wait for brokers that are ready but do not respond. This covers a controller failover. The wait must
    /// end, because the change may be the one that repairs the cluster.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>A failure after a longer pause belongs to another outage.</summary>
    private static readonly TimeSpan WaitExpiry = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Kept across changes, because a restarted reconciler supersedes the waiting change with a new one.
    /// </summary>
    private readonly ConcurrentDictionary<ResourceKey, ValidationWait> _waits = new();

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.IsValidationDone || !IsNeeded(run))
            return new ClusterStepResult.Continue();
        // A cluster without a ready broker is new or down. Either way, its ConfigMaps must not wait for Kafka.
        if (!run.Nodes.Nodes.Any(node => node is { IsBroker: true, Pod: { IsReady: true, IsTerminating: false } }))
        {
            FailIfRejectedEarlier(run);
            return new ClusterStepResult.Continue();
        }

        var described = run.Snapshot;
        ClusterEffect.Reconfigure? effect = null;
        try
        {
            described = await planner.WithSettingsAsync(run, cancellationToken);
            effect = SettingFiles.ForRunningBrokers(described.FindEffect<ClusterEffect.Reconfigure>(), run.Nodes);
            var changes = (effect?.Changes ?? [])
                .Where(change => change.Broker is null)
                .ToDictionary(change => change.Name, change => change.Next, StringComparer.Ordinal);
            if (changes.Count > 0)
                await kafka.For(run.Cluster.Key).ValidateBrokerConfigAsync(changes, cancellationToken);
            await reverter.ClearAsync(run, cancellationToken);
        }
        catch (ServerApiException exception) when (effect is not null && SettingReverter.IsRejection(exception))
        {
            throw await reverter.RevertAsync(run, described.Observed, effect, exception, cancellationToken);
        }
        catch (ServerApiException exception)
        {
            if (RecordFailure(run) < Timeout)
                return new ClusterStepResult.Wait($"Kafka to validate the configuration ({exception.Message})");
            FailIfRejectedEarlier(run);
            var message = $"Applying the configuration without validation by Kafka ({exception.Message})";
            await events.RecordAsync(run.Live, "ValidationSkipped", message, isWarning: true, cancellationToken);
        }

        _waits.TryRemove(run.Cluster.Key, out _);
        run.IsValidationDone = true;
        return new ClusterStepResult.Continue();
    }

    /// <summary>Returns for how long the validation of this manifest has been failing.</summary>
    private TimeSpan RecordFailure(ClusterRun run)
    {
        var now = time.GetTimestamp();
        var since = now;
        if (
            _waits.TryGetValue(run.Cluster.Key, out var wait)
            && wait.Hash == run.Desired.Hash
            && time.GetElapsedTime(wait.LastFailure, now) < WaitExpiry
        )
        {
            since = wait.Since;
        }

        _waits[run.Cluster.Key] = new ValidationWait(run.Desired.Hash, since, now);
        return time.GetElapsedTime(since, now);
    }

    private static void FailIfRejectedEarlier(ClusterRun run)
    {
        var lines = SettingFiles.RejectedEarlier(run.Cluster, run.Observed);
        if (lines.Length == 0)
            return;
        var message =
            $"Kafka rejected {string.Join(", ", lines)} earlier and cannot validate the change now. "
            + "Revert these values in spec.config to apply the rest of the change.";
        throw new ServerApiException(isRejection: true, message);
    }

    private static bool IsNeeded(ClusterRun run) =>
        run.Change?.Effects.Any(IsConfigMapWrite) == true && SettingFiles.HaveDynamicChanges(run.Cluster, run.Observed);

    private static bool IsConfigMapWrite(Effect effect) =>
        effect is Effect.ApplyObject apply && apply.Desired.Key.Type == ResourceType.ConfigMaps;

    private sealed record ValidationWait(string Hash, long Since, long LastFailure);
}
