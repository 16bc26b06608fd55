using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// AddRaftVoter, versions 0 and 1, and RemoveRaftVoter, version 0, which change the voters of the metadata quorum. Any
/// broker forwards them to the quorum leader. Pure. Source: KIP-853 and
/// https://kafka.apache.org/protocol#The_Messages_AddRaftVoter.
/// </summary>
internal static class VoterMessage
{
    /// <param name="timeout">How long the quorum leader waits for the request to complete.</param>
    public static BrokerRequest<bool> Add(string clusterId, NewVoter voter, TimeSpan timeout)
    {
        var operation = $"add voter {voter.Id}";
        return new(
            operation,
            new ApiRange(ApiKey.AddRaftVoter, 0, 1),
            version => Write(version, clusterId, voter, timeout),
            (_, response) => Read(operation, response)
        );
    }

    public static BrokerRequest<bool> Remove(string clusterId, int id, DirectoryId directory)
    {
        var operation = $"remove voter {id}";
        return new(
            operation,
            new ApiRange(ApiKey.RemoveRaftVoter, 0, 0),
            version =>
                new RequestWriter(ApiKey.RemoveRaftVoter, version)
                    .Text(clusterId)
                    .Int32(id)
                    .Uuid(directory.Value)
                    .NoTags()
                    .ToArray(),
            (_, response) => Read(operation, response)
        );
    }

    private static byte[] Write(short version, string clusterId, NewVoter voter, TimeSpan timeout)
    {
        var request = new RequestWriter(ApiKey.AddRaftVoter, version)
            .Text(clusterId)
            .Int32((int)timeout.TotalMilliseconds)
            .Int32(voter.Id)
            .Uuid(voter.Directory.Value);
        request.ArrayLength(voter.Endpoints.Length);
        foreach (var endpoint in voter.Endpoints)
            request
                .Text(endpoint.Listener)
                .Text(endpoint.Host)
                .Int16(unchecked((short)checked((ushort)endpoint.Port)))
                .NoTags();
        if (version >= 1)
            request.Boolean(true); // respond only after the change is committed, as version 0 does
        return request.NoTags().ToArray();
    }

    private static bool Read(string operation, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError(operation, response.ReadInt16(), response.ReadString());
        return true;
    }
}
