using System.Diagnostics;
using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Polls the quorum of a cluster to check that a majority of its voters follows a leader.</summary>
internal sealed class QuorumMonitor(KafkaAdmin admin)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// A follower fetches from its leader twice a second, and starts an election after this time
    /// (controller.quorum.fetch.timeout.ms).
    /// </summary>
    private static readonly TimeSpan MaxVoterLag = TimeSpan.FromSeconds(2);

    /// <summary>The longest time between two responses that showed a healthy quorum.</summary>
    public TimeSpan LongestGap { get; private set; }

    public async Task WatchAsync(Task change)
    {
        for (var lastHealthy = Stopwatch.GetTimestamp(); !change.IsCompleted; await Task.Delay(Interval))
        {
            var isHealthy = await IsHealthyAsync();
            var now = Stopwatch.GetTimestamp();
            var gap = Stopwatch.GetElapsedTime(lastHealthy, now);
            LongestGap = gap > LongestGap ? gap : LongestGap;
            lastHealthy = isHealthy ? now : lastHealthy;
        }

        await change;
    }

    private async Task<bool> IsHealthyAsync()
    {
        try
        {
            var quorum = await admin.DescribeQuorumAsync(CancellationToken.None);
            return quorum.Leader is not null
                && quorum.Voters.Count(voter => voter.SinceCaughtUp <= MaxVoterLag) > quorum.Voters.Length / 2;
        }
        catch (ServerApiException)
        {
            // A quorum without a leader cannot respond.
            return false;
        }
    }
}
