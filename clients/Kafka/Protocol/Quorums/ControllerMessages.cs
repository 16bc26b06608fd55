namespace GitOpsKafka.Clients.Kafka.Protocol.Quorums;

/// <summary>
/// DescribeCluster, version 1, and ControllerRegistration, version 0, which read and write the registrations of the
/// controllers. No broker forwards them. Pure. Source: KIP-919.
/// </summary>
internal static class ControllerMessages
{
    private const string ListOperation = "list the registered controllers";
    private const byte ControllerEndpoints = 2;
    private const short Plaintext = 0;
    private const short Ssl = 1;

    /// <summary>Lists the registrations that have the listener on which the request arrives.</summary>
    public static BrokerRequest<RegisteredControllers> List { get; } =
        new(
            ListOperation,
            new ApiRange(ApiKey.DescribeCluster, 1, 1),
            static request => request.Boolean(false).Byte(ControllerEndpoints),
            ReadList
        );

    /// <summary>Replaces a registration. Only the active controller accepts the request.</summary>
    public static BrokerRequest<bool> Register(
        BrokerView controller,
        string listener,
        bool hasTls,
        IReadOnlyDictionary<string, FeatureLevels> features
    )
    {
        var operation = $"register controller {controller.Id}";
        var versions = new ApiRange(ApiKey.ControllerRegistration, 0, 0);
        return new(operation, versions, Write, (ref response) => response.ReadSuccess(operation));

        void Write(RequestWriter request)
        {
            // No process has the empty incarnation ID, so a controller that returns replaces this registration.
            request.Int32(controller.Id).Uuid(Guid.Empty);
            request.Boolean(false); // ready for a migration from ZooKeeper
            request.ArrayLength(1).Text(listener).Text(controller.Host);
            request.Int16(unchecked((short)controller.Port)).Int16(hasTls ? Ssl : Plaintext).NoTags();
            request.ArrayLength(features.Count);
            foreach (var (name, levels) in features)
                request.Text(name).Int16((short)levels.Lowest).Int16((short)levels.Highest).NoTags();
        }
    }

    private static RegisteredControllers ReadList(ref ResponseReader response)
    {
        response.ReadSuccess(ListOperation);
        response.ReadByte(); // endpoint type
        var (clusterId, leader) = (response.ReadString(), response.ReadInt32());
        var controllers = response.ReadArray(
            (ref item) => new BrokerView(item.ReadInt32(), item.ReadString() ?? "", item.ReadInt32(), item.ReadString())
        );
        return new RegisteredControllers(clusterId, leader, [.. controllers]);
    }
}
