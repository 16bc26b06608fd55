using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Lag;

namespace GitOpsKafka.Queries.Topics;

/// <summary>
/// Indexes the lag of a snapshot by topic, once. A group can consume thousands of topics, so a search in each group
/// would make a sort by lag quadratic. Thread-safe.
/// </summary>
internal static class TopicLags
{
    private static readonly ConditionalWeakTable<LagSnapshot, ILookup<string, TopicLag>> Indexes = [];

    /// <summary>Returns the lag of each group that consumes the topic.</summary>
    public static List<TopicLag> LagsIn(this LagSnapshot snapshot, string topic) =>
        [.. Indexes.GetValue(snapshot, Index)[topic]];

    private static ILookup<string, TopicLag> Index(LagSnapshot snapshot) =>
        snapshot.Groups.Values.SelectMany(group => group.Topics).ToLookup(lag => lag.Topic, StringComparer.Ordinal);
}
