using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>Writes statuses for a loop that retries, and logs a repeated failure only once. Thread-safe.</summary>
internal sealed class LoopStatusWriter(StatusWriter writer, TimeProvider time, ILogger logger)
{
    private readonly MessageDeduplicator _failures = new(time);

    /// <param name="status">The status, which is serialized as its runtime type.</param>
    /// <returns>False if the API server did not accept the status.</returns>
    public async Task<bool> TryWriteAsync(KubeObject live, object status, CancellationToken cancellationToken)
    {
        try
        {
            await writer.WriteAsync(live, status, cancellationToken);
            _failures.Clear(live);
            return true;
        }
        catch (KubernetesApiException exception)
        {
            if (_failures.IsNew(live, exception.Message))
                logger.StatusUpdateFailed(exception, live.ToString());
            return false;
        }
    }
}
