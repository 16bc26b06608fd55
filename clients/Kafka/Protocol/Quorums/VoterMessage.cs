namespace GitOpsKafka.Clients.Kafka.Protocol.Quorums;

/// <summary>
/// AddRaftVoter, versions 0 and 1, and RemoveRaftVoter, version 0, which change the voters of the metadata quorum. Any
/// broker forwards them to the quorum leader. Pure. Source: KIP-853 and
/// https://kafka.apache.org/protocol#The_Messages_AddRaftVoter.
/// </summary>
internal static class VoterMessage
{
    /// <param name="timeout">How long the quorum leader waits for the request to complete.</param>
    public static BrokerRequest<bool> Add(string clusterId, NewVoter voter, TimeSpan timeout) =>
        Create($"add voter {voter.Id}", new ApiRange(ApiKey.AddRaftVoter, 0, 1), request =>
        {
            request.Text(clusterId).Milliseconds(timeout).Int32(voter.Id).Uuid(voter.Directory.Value);
            request.ArrayOf(voter.Endpoints, endpoint =>
                request
                    .Text(endpoint.Listener)
                    .Text(endpoint.Host)
                    .Int16(unchecked((short)checked((ushort)endpoint.Port)))
            );
            if (request.Version >= 1)
                request.Boolean(true); // respond only after the change is committed, as version 0 does
        });

    public static BrokerRequest<bool> Remove(string clusterId, int id, DirectoryId directory) =>
        Create($"remove voter {id}", new ApiRange(ApiKey.RemoveRaftVoter, 0, 0), request =>
            request.Text(clusterId).Int32(id).Uuid(directory.Value)
        );

    private static BrokerRequest<bool> Create(string operation, ApiRange versions, Action<RequestWriter> write) =>
        new(operation, versions, write, (ref response) => response.ReadSuccess(operation));
}
