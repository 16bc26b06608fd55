namespace GitOpsKafka.Clients.Kafka.Protocol.Replicas;

/// <summary>
/// ListPartitionReassignments, version 0, which returns the reassignments in progress. Pure. Source: KIP-455 and
/// https://kafka.apache.org/protocol#The_Messages_ListPartitionReassignments.
/// </summary>
internal static class ReassignmentsMessage
{
    private const string Operation = "list reassignments";

    /// <param name="timeout">How long the controller waits for the request to complete.</param>
    public static BrokerRequest<ImmutableArray<ReassignmentView>> Create(TimeSpan timeout) =>
        new(
            Operation,
            new ApiRange(ApiKey.ListPartitionReassignments, 0, 0),
            request => request.Milliseconds(timeout).NullArray(),
            Read
        );

    private static ImmutableArray<ReassignmentView> Read(ref ResponseReader response)
    {
        response.ReadSuccess(Operation);
        var reassignments = response.ReadPartitions(
            (partition, ref item) =>
                new ReassignmentView(partition, item.ReadInt32Array(), item.ReadInt32Array(), item.ReadInt32Array())
        );
        return
        [
            .. reassignments
                .OrderBy(view => view.Partition.Topic, StringComparer.Ordinal)
                .ThenBy(view => view.Partition.Number),
        ];
    }
}
