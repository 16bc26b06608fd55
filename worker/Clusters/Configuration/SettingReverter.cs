using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>
/// Removes values that Kafka rejected from a cluster's ConfigMaps. Such a value is there if it was written while Kafka
/// was unavailable, or by a release of GitOpsKafka that did not validate first. Thread-safe.
/// </summary>
internal sealed class SettingReverter(IKubernetesApi kubernetes, StatusWriter status, KubernetesEventRecorder events)
{
    // Source: https://kafka.apache.org/protocol#protocol_error_codes.
    private const int InvalidConfig = 40;
    private const int InvalidRequest = 42;
    private const int PolicyViolation = 44;

    /// <summary>Returns whether Kafka rejected the values, as opposed to the caller or the request version.</summary>
    public static bool IsRejection(ServerApiException exception) =>
        exception is { IsRejection: true, Code: InvalidConfig or InvalidRequest or PolicyViolation };

    /// <param name="run">The change that Kafka rejected.</param>
    /// <param name="observed">Includes the configuration of the running brokers.</param>
    /// <param name="effect">The rejected request.</param>
    /// <param name="rejection">Kafka's response.</param>
    /// <param name="cancellationToken">Canceled when the process stops.</param>
    /// <returns>The exception that fails the change, with the values, Kafka's reason and the remedy.</returns>
    public async Task<ServerApiException> RevertAsync(
        ClusterRun run,
        ObservedState observed,
        ClusterEffect.Reconfigure effect,
        ServerApiException rejection,
        CancellationToken cancellationToken
    )
    {
        var names = effect.Changes.Where(change => change.Broker is null).Select(change => change.Name).ToArray();
        await RecordAsync(run, SettingFiles.RejectedLines(run.Cluster, names), cancellationToken);
        foreach (var configMap in SettingFiles.Reverted(run.Cluster, run.Live?.Uid ?? "", names, observed))
        {
            await kubernetes.ApplyAsync(configMap, ObjectWriter.Options, cancellationToken);
            var reverted = $"Reverted {string.Join(", ", names)} in ConfigMap {configMap.Key.Name}";
            await events.RecordAsync(run.Live, "ConfigurationReverted", reverted, isWarning: true, cancellationToken);
        }

        var message =
            $"Kafka rejected {string.Join(", ", effect.Changes)} ({rejection.Message}). "
            + "The ConfigMaps keep the previous values. Correct spec.config. If a value depends on a new image or on a "
            + "setting that needs a restart, apply that change first.";
        return new ServerApiException(isRejection: true, message, rejection) { Code = rejection.Code };
    }

    /// <summary>Removes the record of an earlier rejection, after Kafka has accepted a configuration.</summary>
    public Task ClearAsync(ClusterRun run, CancellationToken cancellationToken) =>
        RecordAsync(run, [], cancellationToken);

    private async Task RecordAsync(ClusterRun run, string[] lines, CancellationToken cancellationToken)
    {
        if (run.Live is { } live)
            await status.WriteRecordAsync(live, SettingFiles.RejectedField, _ => lines, cancellationToken);
    }
}
