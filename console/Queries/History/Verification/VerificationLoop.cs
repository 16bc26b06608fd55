using GitOpsKafka.Queries.Access;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Queries.History.Verification;

/// <summary>Runs the verification regularly.</summary>
internal sealed class VerificationLoop(AuditIndex index, BackgroundVerifier verifier, TimeProvider time)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan IndexPollInterval = TimeSpan.FromMilliseconds(500);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            // The index gets the CPU first, and it reports an unavailable topic.
            while (index.StatusFor(Viewer.Unrestricted).State != AuditIndexState.Live)
                await Task.Delay(IndexPollInterval, time, stoppingToken);
            await verifier.RunOnceAsync(stoppingToken);
            await Task.Delay(Interval, time, stoppingToken);
        }
    }
}
