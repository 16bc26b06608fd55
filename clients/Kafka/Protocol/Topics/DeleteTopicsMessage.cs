using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

/// <summary>
/// DeleteTopics, versions 4 to 6, which the controller serves. In the preferred version 4, a mutation
/// quota only delays the client. In later versions, Kafka fails the topics that exceed it. Pure. Source: KIP-599 and
/// https://kafka.apache.org/protocol#The_Messages_DeleteTopics.
/// </summary>
internal static class DeleteTopicsMessage
{
    private const short FirstVersionWithIds = 6;

    public static BrokerRequest<List<Result>> ByName(IEnumerable<string> names, TimeSpan timeout) =>
        Create(minVersion: 4, [.. names.Select(name => ((string?)name, Guid.Empty))], timeout);

    /// <summary>Creates a request that never deletes a newer topic with the same name.</summary>
    public static BrokerRequest<List<Result>> ById(IEnumerable<Guid> ids, TimeSpan timeout) =>
        Create(FirstVersionWithIds, [.. ids.Select(id => ((string?)null, id))], timeout);

    private static BrokerRequest<List<Result>> Create(
        short minVersion,
        List<(string? Name, Guid Id)> topics,
        TimeSpan timeout
    ) =>
        new(
            "delete topics",
            new ApiRange(ApiKey.DeleteTopics, minVersion, 6) { Preferred = 4 },
            request => Write(request, topics, timeout),
            static (ref response) => response.ReadArray(ReadTopic)
        );

    private static void Write(RequestWriter request, List<(string? Name, Guid Id)> topics, TimeSpan timeout)
    {
        request.ArrayLength(topics.Count);
        foreach (var (name, id) in topics)
        {
            request.Text(name);
            if (request.Version >= FirstVersionWithIds)
                request.Uuid(id).NoTags();
        }

        request.Milliseconds(timeout);
    }

    private static Result ReadTopic(ref ResponseReader response)
    {
        var name = response.ReadString() ?? "";
        var id = response.Version >= FirstVersionWithIds ? response.ReadUuid() : Guid.Empty;
        return new Result(name, id, response.ReadItemError(hasMessage: response.Version >= 5));
    }

    /// <summary>The result of one topic. Only the identifier that the request used is reliable.</summary>
    public sealed record Result(string Topic, Guid Id, Error Error);
}
