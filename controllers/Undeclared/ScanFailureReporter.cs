using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Undeclared;

/// <summary>Reports in the log and as a Kubernetes event that undeclared changes may be missed. Thread-safe.</summary>
internal sealed class ScanFailureReporter(
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<ScanFailureReporter> logger
)
{
    private readonly MessageDeduplicator _reported = new(time);

    /// <param name="cause">A failure with the same cause is reported once per hour.</param>
    public async Task ReportAsync(KubeObject server, string cause, string message, CancellationToken cancellationToken)
    {
        if (!_reported.IsNew(server, cause))
            return;

        logger.UndeclaredScanFailed(ResourceKinds.ResourceOf(server.Key), message);
        await events.RecordAsync(server, "UndeclaredChangesUnknown", message, isWarning: true, cancellationToken);
    }
}
