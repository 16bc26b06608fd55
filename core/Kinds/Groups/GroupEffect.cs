namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>
/// An effect on a group in Kafka. The name of each case is stored in events. A closed hierarchy. Immutable.
/// </summary>
public abstract record GroupEffect : Effect
{
    private GroupEffect() { }

    /// <param name="Changes">The new value of each key. Null removes the override.</param>
    public sealed record ConfigureGroup(string Group, ImmutableSortedDictionary<string, string?> Changes) : GroupEffect
    {
        public override string Describe() =>
            $"configure group {Group}: "
            + string.Join(
                ", ",
                Changes.Select(change => change.Value is null ? $"remove {change.Key}" : $"{change.Key}={change.Value}")
            );

        /// <summary>Where a share group starts in a new partition decides whether it skips the first records.</summary>
        public override RiskClass Risk =>
            Changes.TryGetValue("share.auto.offset.reset", out var start) && start != TopicReset.Earliest
                ? RiskClass.SkippedRecords
                : RiskClass.Safe;
    }

    public sealed record ResetGroupOffsets(string Group, OffsetReset Reset) : GroupEffect
    {
        public override string Describe()
        {
            var targets = Reset.Topics.Select(topic =>
                $"{topic.Name} to {topic.To ?? Print.Count(topic.Offsets?.Count ?? 0, "given offset")}"
            );
            return $"reset the offsets of group {Group} once ({Reset.Id}): {string.Join(", ", targets)}";
        }

        /// <summary>Even a reset that skips nothing needs the consumers to stop.</summary>
        public override RiskClass Risk =>
            Reset.Topics.All(topic => topic.To == TopicReset.Earliest)
                ? RiskClass.Availability
                : RiskClass.SkippedRecords;
    }
}
