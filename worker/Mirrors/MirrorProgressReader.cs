using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Measures the progress of one mirror from the offsets in Kafka Connect and in both clusters. It only reads. Not
/// thread-safe.
/// </summary>
internal sealed class MirrorProgressReader(IKafkaAdminProvider kafka, IConnectApiProvider connects, TimeProvider time)
{
    /// <summary>
    /// Listing all topics is expensive, and MirrorMaker does not find new topics sooner. Only a lag of 0 needs a
    /// current listing.
    /// </summary>
    private static readonly TimeSpan ListingInterval = TimeSpan.FromSeconds(60);

    private readonly IdlePartitions _idle = new();
    private readonly GroupRewinds _rewinds = new();

    /// <summary>The selected partitions of the source.</summary>
    private Listing? _listing;

    /// <returns>Unknown if a server does not report all offsets, because a partial lag would be too low.</returns>
    public async Task<Observed<MirrorProgress>> ReadAsync(
        KafkaMirror mirror,
        MirrorConnection connection,
        CancellationToken cancellationToken
    )
    {
        var target = ResourceKey.Of(KafkaCluster.KindName, mirror.Metadata.Namespace, connection.Target);
        var server = mirror.ConnectKey;
        try
        {
            var connector = MirrorConnectors.SourceNameOf(mirror.Metadata.Name);
            var connect = connects.For(server);
            var view = (await connect.DescribeConnectorsAsync(cancellationToken)).GetValueOrDefault(connector);
            var positions = new MirrorPositions(
                mirror,
                await connect.DescribeOffsetsAsync(connector, cancellationToken)
            );

            server = mirror.SourceKey;
            var cached = FindListing(mirror);
            var listing = cached ?? await ListAsync(mirror, connection, positions, cancellationToken);
            var partitions = listing.Partitions;
            var topics = TopicsOf(partitions);
            var ids = await kafka.For(server).DescribeTopicIdsAsync(topics, cancellationToken);

            // A PartitionReading needs the end of the target from before the source is read, and the groups from after.
            server = target;
            var renamed = partitions.ToDictionary(partition =>
                partition with
                {
                    Topic = MirrorSelection.TargetNameOf(mirror, partition.Topic),
                }
            );
            var targetRanges = (await kafka.For(server).ListOffsetsAsync(renamed.Keys, cancellationToken)).ToDictionary(
                range => renamed[range.Key],
                range => Require(range.Value)
            );
            var targetIds = await kafka.For(server).DescribeTopicIdsAsync(TopicsOf(renamed.Keys), cancellationToken);

            server = mirror.SourceKey;
            var unchanged = partitions.ToDictionary(partition => partition);
            var inSource = await ReadOffsetsAsync(mirror, server, unchanged, cancellationToken);
            var backlog = await _idle.TrimAsync(kafka.For(server), positions.BacklogIn(inSource), cancellationToken);
            var laterIds = await kafka.For(server).DescribeTopicIdsAsync(topics, cancellationToken);
            if (laterIds.Count != ids.Count || laterIds.Except(ids).Any())
                throw new ServerApiException(isRejection: false, "a topic was deleted or created in the meantime");
            var reading = new MirrorReading(
                view is { IsSettled: true } ? view.TargetState : null,
                MirrorSelection.TopicsOf(mirror, connection),
                positions,
                inSource.Partitions.ToDictionary(
                    range => range.Key,
                    range => new PartitionReading(
                        positions.Of(range.Key),
                        targetRanges.GetValueOrDefault(range.Key)?.End ?? 0,
                        range.Value,
                        backlog[range.Key].Start,
                        ids.GetValueOrDefault(range.Key.Topic)
                    )
                    {
                        IsMissingInTarget = !targetRanges.ContainsKey(range.Key),
                        IsTrimmedInTarget = targetRanges.GetValueOrDefault(range.Key)?.Start > 0,
                        TargetTopicId = targetIds.GetValueOrDefault(
                            MirrorSelection.TargetNameOf(mirror, range.Key.Topic)
                        ),
                    }
                )
            )
            {
                ResetsToEnd = MirrorSettings.ResetsToEnd(mirror),
                HiddenTopics = listing.HiddenTopics,
            };

            server = target;
            var inTarget = await ReadOffsetsAsync(mirror, server, renamed, cancellationToken);

            server = mirror.SourceKey;
            var ahead = await _rewinds.FindAsync(
                kafka.For(server),
                positions,
                backlog,
                inSource,
                inTarget,
                cancellationToken
            );
            var progress = MirrorProgress.Of(positions, backlog, inSource, inTarget, ahead);
            if (progress.Lag == 0 && cached is not null)
                listing = await ListAsync(mirror, connection, positions, cancellationToken);
            var doubt = FindDoubt(listing, inSource);
            return new Observed<MirrorProgress>.Known(progress with { Reading = reading, Doubt = doubt });
        }
        catch (ServerApiException failure)
        {
            return new Observed<MirrorProgress>.Unknown($"failed to read offsets from {server}: {failure.Message}");
        }
    }

    private static HashSet<string> TopicsOf(IEnumerable<PartitionId> partitions) =>
        partitions.Select(partition => partition.Topic).ToHashSet(StringComparer.Ordinal);

    /// <summary>Returns why the offsets may omit a selected partition, or null.</summary>
    private static string? FindDoubt(Listing listing, MirrorOffsets source)
    {
        if (listing.HiddenTopics.Min(StringComparer.Ordinal) is { } hidden)
        {
            return $"the source neither lists the copied topic {hidden} nor reports it as deleted; check the ACLs in "
                + "the source, or add the topic to spec.topics.exclude";
        }

        return
            listing.Partitions.Except(source.Partitions.Keys).Select(partition => partition.Topic).FirstOrDefault()
                is { } topic
            ? $"the offsets of the topic {topic} have not been read yet"
            : null;
    }

    /// <returns>Null if there is no recent listing for the current spec.</returns>
    private Listing? FindListing(KafkaMirror mirror) =>
        _listing is { } cached
        && cached.Generation == mirror.Metadata.Generation
        && time.GetElapsedTime(cached.ListedAt) < ListingInterval
            ? cached
            : null;

    private async Task<Listing> ListAsync(
        KafkaMirror mirror,
        MirrorConnection connection,
        MirrorPositions positions,
        CancellationToken cancellationToken
    )
    {
        var source = kafka.For(mirror.SourceKey);
        var selection = MirrorSelection.TopicsOf(mirror, connection);
        var partitions = (await source.ListPartitionsAsync(selection, cancellationToken)).ToList();

        // A listing omits a denied topic like a deleted one. A request that names the topic distinguishes them.
        var unlisted = positions
            .Partitions.Except(partitions)
            .Where(partition => selection.Matches(partition.Topic))
            .ToList();
        var hidden = TopicsOf([]);
        if (unlisted.Count > 0)
        {
            var ranges = await source.ListOffsetsAsync(unlisted, cancellationToken);
            partitions.AddRange(
                unlisted.Where(partition => ranges.GetValueOrDefault(partition) is Observed<OffsetRange>.Known)
            );
            hidden = TopicsOf(ranges.Keys.Except(partitions));
        }

        _listing = new Listing(mirror.Metadata.Generation, time.GetTimestamp(), [.. partitions], hidden);
        return _listing;
    }

    /// <summary>Reads the groups before the end offsets, so that no group is beyond the end.</summary>
    /// <param name="sourceNames">Maps the partitions of this cluster to their names in the source.</param>
    private async Task<MirrorOffsets> ReadOffsetsAsync(
        KafkaMirror mirror,
        ResourceKey cluster,
        Dictionary<PartitionId, PartitionId> sourceNames,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(cluster);
        var view = await admin.DescribeGroupsAsync(MirrorSelection.SyncedGroupsOf(mirror), cancellationToken);
        if (view.Problem is { } problem)
            throw new ServerApiException(isRejection: false, problem);
        var ranges = await admin.ListOffsetsAsync(sourceNames.Keys, cancellationToken);
        return new MirrorOffsets(
            ranges.ToDictionary(range => sourceNames[range.Key], range => Require(range.Value)),
            view.Groups.ToDictionary(
                group => group.Id,
                group => new GroupOffsets(
                    Require(group.Offsets)
                        .Where(offset => ranges.ContainsKey(offset.Key))
                        .ToDictionary(offset => sourceNames[offset.Key], offset => offset.Value),
                    HasMembers: !Require(group.Members).IsEmpty
                ),
                StringComparer.Ordinal
            )
        )
        {
            Denied = view.Denied,
            Unsupported = ListUnsupported(view, [.. ranges.Keys.Select(partition => partition.Topic)]),
        };
    }

    /// <summary>Returns the streams and share groups that read the topics, or whose topics are unknown.</summary>
    internal static List<string> ListUnsupported(ConsumerGroupsView view, HashSet<string> topics)
    {
        var streams = view.Groups.Where(group =>
            group.Protocol == RebalanceProtocol.Streams
            && Require(group.Offsets).Keys.Any(partition => topics.Contains(partition.Topic))
        );
        var share = view.ShareGroups.Where(group =>
            group.Topics is not Observed<ImmutableHashSet<string>>.Known known || topics.Overlaps(known.Value)
        );
        return [.. streams.Select(group => group.Id), .. share.Select(group => group.Id)];
    }

    private static T Require<T>(Observed<T> observed) =>
        observed is Observed<T>.Known known
            ? known.Value
            : throw new ServerApiException(isRejection: false, ((Observed<T>.Unknown)observed).Reason);

    /// <param name="HiddenTopics">The copied topics that the source neither lists nor reports as deleted.</param>
    private sealed record Listing(
        long Generation,
        long ListedAt,
        ImmutableArray<PartitionId> Partitions,
        IReadOnlySet<string> HiddenTopics
    );
}
