using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Policies;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

public sealed class LiveReservationsTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly string[] Teams = ["shop", "web"];
    private static readonly string[] Specs =
    [
        "",
        "",
        Exception("PO-07", "2099-12-31"),
        Exception("PO-07", "1999-12-31"),
    ];

    /// <summary>Each partition reserves 6 GiB, and the policies change every 50 events.</summary>
    [Fact]
    public void Sum_equals_that_of_the_manifests_after_each_watch_event()
    {
        var random = new Random(1);
        var snapshot = ImmutableDictionary<ObjectKey, KubeObject>.Empty;
        var counted = new Dictionary<string, int>(StringComparer.Ordinal);

        for (var step = 0; step < 300; step++)
        {
            var name = $"{Teams[random.Next(2)]}.topic-{random.Next(5)}";
            var (partitions, spec, isDeleted) = (random.Next(1, 9), random.Next(Specs.Length), random.Next(4) == 0);
            var cluster = random.Next(5) == 0 ? "other" : "orders";
            var text = LimitedTopic(name, partitions, Specs[spec]).Replace("orders", cluster, StringComparison.Ordinal);
            var topic = Desired(text).Manifest;
            var next = isDeleted ? snapshot.Remove(topic.Key) : snapshot.SetItem(topic.Key, topic);
            LiveIndexes.CarryOver(snapshot, next, topic.Key);
            snapshot = next;
            counted[name] = isDeleted || cluster != "orders" || spec == 2 ? 0 : partitions;

            var prefix = Teams[step / 50 % 2];
            var expected = counted.Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal));
            Assert.Equal(expected.Sum(entry => entry.Value) * 6 * Gi, (long)SumOf(snapshot, prefix));
        }
    }

    private static Int128 SumOf(ImmutableDictionary<ObjectKey, KubeObject> topics, string prefix)
    {
        var policy = $"topics: {{storageBudget: 1Ti, select: {{include: ['{prefix}.*']}} }}";
        var budgets = StorageBudgets.Of(Desired(Cluster(policy)).Value)!;
        var observed = ObservedState.Unknown with
        {
            Objects = ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>>.Empty.Add(
                ResourceKinds.Topics,
                topics
            ),
        };
        var usage = LiveReservations.UsageOf(budgets, new LiveRelatedResources(observed), Now);
        return usage.ReservedOf(budgets.All[0], tenant: null);
    }
}
