namespace GitOpsKafka.Queries.KafkaState;

/// <summary>Reads the state of one cluster with a few sequential requests. Thread-safe.</summary>
internal sealed class ClusterStateReader(IKafkaAdmin admin, TimeProvider time)
{
    /// <summary>Returns the next state. A part that cannot be read keeps its value and reports the failure.</summary>
    /// <param name="clusterId">The ID in the status of the resource; null if it has none yet.</param>
    /// <param name="topics">The topics whose configuration is read.</param>
    public async Task<ClusterState> ReadAsync(
        ClusterState previous,
        string? clusterId,
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    )
    {
        Polled<PartitionLayout> layout;
        try
        {
            var cluster = await admin.DescribeClusterAsync(cancellationToken);
            // Another cluster may belong to a namespace that the viewers of this one may not read. Discarding the state
            // also stops the polls of consumer groups.
            if (!string.IsNullOrEmpty(clusterId) && cluster.ClusterId != clusterId)
                return ClusterState.Unknown.WithError("the address leads to a different Kafka cluster");
            var health = await admin.DescribeHealthAsync(hasQuorum: false, cancellationToken);
            layout = new(new PartitionLayout(cluster, health.Partitions), time.GetUtcNow());
        }
        catch (ServerApiException failure)
        {
            // Every other request would also wait for its timeout.
            return previous.WithError(failure.Message);
        }
        return new ClusterState
        {
            Layout = layout,
            Disks = await TryReadAsync(previous.Disks, async () =>
                new DiskUsage(await admin.DescribeLogDirsAsync(cancellationToken))
            ),
            Reassignments = await TryReadAsync<IReadOnlyList<ReassignmentView>>(previous.Reassignments, async () =>
                await admin.ListReassignmentsAsync(cancellationToken)
            ),
            Users = await TryReadAsync(previous.Users, async () =>
            {
                // Many hosted services report no passwords or quotas, and the pages show only the ACLs.
                var listing = await admin.ListUsersAsync(null, cancellationToken);
                return listing.AclsFailure is { } failure ? throw failure : listing.Users;
            }),
            ViewedTopics =
                topics.Count == 0
                    ? new()
                    : await TryReadAsync(previous.ViewedTopics, () =>
                        admin.DescribeTopicsAsync(topics, cancellationToken)
                    ),
        };
    }

    private async Task<Polled<T>> TryReadAsync<T>(Polled<T> previous, Func<Task<T>> read)
        where T : class
    {
        try
        {
            return new Polled<T>(await read(), time.GetUtcNow());
        }
        catch (ServerApiException failure)
        {
            return previous with { Error = failure.Message };
        }
    }
}
