using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Compares what <c>gitopskafka audit</c> reports for the <c>express</c> cluster during one run with what happened to
/// its pods and replicas.
/// </summary>
/// <param name="auditLog">The audit log since the run began.</param>
/// <param name="initialUids">The pod UIDs by name when the run began.</param>
/// <param name="initialAssignments">The brokers of each partition when the run began.</param>
internal sealed class AuditedRun(
    ClusterAuditLog auditLog,
    ExpressCluster express,
    IReadOnlyDictionary<string, string> initialUids,
    Dictionary<string, string> initialAssignments
)
{
    private static readonly string[] SuccessfulOutcomes = ["applied", "unchanged"];

    /// <summary>Begins a run. No change to the cluster may be in progress.</summary>
    public static async Task<AuditedRun> BeginAsync(RealPlatform platform, ExpressCluster express) =>
        new(
            new ClusterAuditLog(platform, ExpressCluster.Key, DateTimeOffset.UtcNow),
            express,
            await express.Pods.GetUidsAsync(),
            ReadAssignments(express)
        );

    /// <summary>
    /// Asserts that a commit requested every change, that every change succeeded, and that the audited restarts and
    /// moves are exactly those that happened.
    /// </summary>
    /// <returns>The audited steps, ordered by change.</returns>
    public async Task<IReadOnlyList<string>> AssertAuditLogMatchesAsync()
    {
        var changes = await auditLog.WaitForOutcomesAsync();
        Assert.All(changes, change =>
            Assert.Equal("commit", change.GetProperty("cause").GetProperty("kind").GetString())
        );
        Assert.All(changes, change => Assert.Contains(change.GetProperty("outcome").GetString()!, SuccessfulOutcomes));

        var progress = await auditLog.GetProgressAsync(changes);
        var steps = StepsOf(progress);
        Assert.Equal(await express.Pods.ListRecreatedAsync(initialUids), RestartedPods(steps));
        AssertMovesMatch(
            progress.SelectMany(entry =>
                entry.TryGetProperty("moves", out var moves) ? moves.EnumerateArray().ToArray() : []
            )
        );
        return steps;
    }

    /// <summary>
    /// Waits until the audit log lists a restart for exactly the pods that were recreated. Use it when changes may have
    /// failed or been abandoned. The worker publishes a restart before it performs it, so a restart can appear twice if
    /// the worker was killed in between.
    /// </summary>
    /// <returns>The audited steps, ordered by change.</returns>
    public async Task<IReadOnlyList<string>> WaitForAuditedRestartsAsync()
    {
        var restarted = (await express.Pods.ListRecreatedAsync(initialUids)).ToList();
        return await Eventually.GetAsync(
            async () =>
                StepsOf(await auditLog.GetProgressAsync(await auditLog.ListChangesAsync())) is var steps
                && RestartedPods(steps).Distinct(StringComparer.Ordinal).SequenceEqual(restarted)
                    ? steps
                    : null,
            $"the audit log to list restarts of exactly {string.Join(", ", restarted)}"
        );
    }

    private static List<string> StepsOf(List<JsonElement> progress) =>
        progress.ConvertAll(entry => entry.GetProperty("step").GetString()!);

    /// <summary>Returns the sorted names of the pods that the steps restart.</summary>
    private static IEnumerable<string> RestartedPods(List<string> steps) =>
        steps
            .Where(step => step.StartsWith("restart ", StringComparison.Ordinal))
            .Select(step => step.Split(' ')[1])
            .Order(StringComparer.Ordinal);

    /// <summary>
    /// Asserts that replaying the moves turns the initial assignments into the current ones. A topic that was created
    /// during the run is checked from its first move.
    /// </summary>
    private void AssertMovesMatch(IEnumerable<JsonElement> moves)
    {
        var replicas = new Dictionary<string, string>(initialAssignments, StringComparer.Ordinal);
        foreach (var move in moves)
        {
            var (partition, from) = (
                $"{move.GetProperty("topic")}-{move.GetProperty("partition")}",
                FormatBrokers(move.GetProperty("from"))
            );
            Assert.Equal(replicas.GetValueOrDefault(partition, from), from);
            replicas[partition] = FormatBrokers(move.GetProperty("to"));
        }

        Assert.Equal(
            replicas,
            ReadAssignments(express)
                .Where(current => replicas.ContainsKey(current.Key))
                .ToDictionary(StringComparer.Ordinal)
        );
    }

    /// <summary>
    /// Returns the replicas of each partition as the brokers report them, with the preferred leader first.
    /// </summary>
    private static Dictionary<string, string> ReadAssignments(ExpressCluster express)
    {
        using var admin = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = express.Bootstrap }
        ).Build();
        return admin
            .GetMetadata(TimeSpan.FromSeconds(20))
            .Topics.SelectMany(topic =>
                topic.Partitions.Select(partition =>
                    KeyValuePair.Create($"{topic.Topic}-{partition.PartitionId}", string.Join(',', partition.Replicas))
                )
            )
            .ToDictionary(StringComparer.Ordinal);
    }

    private static string FormatBrokers(JsonElement ids) => string.Join(',', ids.EnumerateArray());
}
