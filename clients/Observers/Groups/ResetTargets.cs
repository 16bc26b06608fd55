using GitOpsKafka.Core.Kinds.Groups;

namespace GitOpsKafka.Clients.Observers.Groups;

/// <summary>The offsets to which a reset moves a group, as Kafka resolves them now. Immutable.</summary>
/// <param name="Skipped">The number of offsets that the group no longer reads.</param>
/// <param name="Repeated">The number of offsets that the group reads again.</param>
internal sealed record ResetTargets(ImmutableArray<OffsetMove> Moves, long Skipped, long Repeated)
{
    /// <summary>Kafka's error UNKNOWN_TOPIC_OR_PARTITION.</summary>
    private const int UnknownPartition = 3;

    /// <summary>The record, the status and the audit event must each hold all offsets.</summary>
    private const int MaxPartitions = 2_000;

    /// <exception cref="ServerApiException">
    /// A leader does not respond, or the reset names what Kafka does not have.
    /// </exception>
    public static async Task<ResetTargets> ResolveAsync(
        IKafkaAdmin admin,
        OffsetReset reset,
        GroupPosition position,
        CancellationToken cancellationToken
    )
    {
        var views = await admin.DescribeTopicsAsync([.. reset.Topics.Select(topic => topic.Name)], cancellationToken);
        var partitions = reset.Topics.ToDictionary(
            topic => topic,
            topic => PartitionsOf(topic, views.GetValueOrDefault(topic.Name))
        );
        if (partitions.Values.Sum(list => list.Length) > MaxPartitions)
            throw Rejection($"a reset can have at most {MaxPartitions} partitions; reset fewer topics at a time");

        var moves = new List<OffsetMove>();
        long skipped = 0;
        long repeated = 0;
        foreach (var topic in reset.Topics)
        {
            // A record that is written between the two requests must not be skipped, so the end is read first.
            var ranges = await admin.ListOffsetsAsync(partitions[topic], cancellationToken);
            var timed = topic.ParseTime() is { } time
                ? await admin.FindOffsetsAsync(partitions[topic], time, cancellationToken)
                : null;
            foreach (var partition in partitions[topic])
            {
                var range = ValueOf(ranges, partition);
                var target = timed is null
                    ? TargetOf(topic, partition, range)
                    : ValueOf(timed, partition)?.Offset ?? range.End;
                var previous = position.Offsets.GetValueOrDefault(partition)?.Offset;
                moves.Add(new OffsetMove(partition.Topic, partition.Number, previous, target));

                // Without an offset, the group has read nothing, so it skips whatever precedes the target.
                var next = Math.Clamp(previous ?? range.Start, range.Start, range.End);
                skipped += Math.Max(0, target - next);
                repeated += Math.Max(0, next - target);
            }
        }
        return new ResetTargets([.. moves], skipped, repeated);
    }

    /// <summary>
    /// The numbers are upper bounds, because compacted records and transaction markers have offsets too.
    /// </summary>
    public string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"the group skips up to {Skipped:N0} records and reads up to {Repeated:N0} again, in "
                + $"{Print.Count(Moves.Length, "partition")}"
        );

    public static bool IsMissingPartition(ServerApiException failure) =>
        failure is { Reason: GroupStatus.InvalidReset, Code: UnknownPartition };

    private static PartitionId[] PartitionsOf(TopicReset topic, TopicView? view)
    {
        if (view is null)
            throw Rejection($"topic {topic.Name} does not exist", UnknownPartition);

        var numbers = topic.Offsets is { Count: > 0 } offsets
            ? offsets.Keys.Select(key => TopicReset.ParsePartition(key)!.Value).Order().ToList()
            : [.. Enumerable.Range(0, view.Partitions.Length)];
        if (numbers[^1] >= view.Partitions.Length)
            throw Rejection($"topic {topic.Name} has no partition {numbers[^1]}", UnknownPartition);
        return [.. numbers.Select(number => new PartitionId(topic.Name, number))];
    }

    /// <summary>With an offset outside the log, a consumer would jump to wherever its auto.offset.reset says.</summary>
    private static long TargetOf(TopicReset topic, PartitionId partition, OffsetRange range)
    {
        if (topic.To is not null)
            return topic.To == TopicReset.Earliest ? range.Start : range.End;

        var offset = topic.Offsets![Print.Value(partition.Number)];
        return offset >= range.Start && offset <= range.End
            ? offset
            : throw Rejection(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"offset {offset} is not in {partition}, which has {range.Start} to {range.End}"
                )
            );
    }

    private static T ValueOf<T>(IReadOnlyDictionary<PartitionId, Observed<T>> results, PartitionId partition) =>
        results.GetValueOrDefault(partition) switch
        {
            Observed<T>.Known known => known.Value,
            Observed<T>.Unknown unknown => throw new ServerApiException(isRejection: false, unknown.Reason),
            _ => throw new ServerApiException(isRejection: false, $"Kafka did not report the offsets of {partition}"),
        };

    private static ServerApiException Rejection(string problem, int? code = null) =>
        new(isRejection: true, $"the offsets cannot be reset: {problem}")
        {
            Reason = GroupStatus.InvalidReset,
            Code = code,
        };
}
