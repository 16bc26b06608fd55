using System.Collections.Immutable;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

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
            static version =>
                new RequestWriter(ApiKey.DescribeCluster, version)
                    .Boolean(false)
                    .Byte(ControllerEndpoints)
                    .NoTags()
                    .ToArray(),
            static (_, response) => ReadList(response)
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
        return new(operation, new ApiRange(ApiKey.ControllerRegistration, 0, 0), Write, Read);

        byte[] Write(short version)
        {
            // No process has the empty incarnation ID, so a controller that returns replaces this registration.
            var request = new RequestWriter(ApiKey.ControllerRegistration, version)
                .Int32(controller.Id)
                .Uuid(Guid.Empty);
            request.Boolean(false); // ready for a migration from ZooKeeper
            request.ArrayLength(1).Text(listener).Text(controller.Host);
            request.Int16(unchecked((short)controller.Port)).Int16(hasTls ? Ssl : Plaintext).NoTags();
            request.ArrayLength(features.Count);
            foreach (var (name, levels) in features)
                request.Text(name).Int16((short)levels.Lowest).Int16((short)levels.Highest).NoTags();
            return request.NoTags().ToArray();
        }

        bool Read(short _, byte[] bytes)
        {
            var response = new ResponseReader(bytes);
            response.ReadInt32(); // throttle time
            KafkaErrors.ThrowIfError(operation, response.ReadInt16(), response.ReadString());
            return true;
        }
    }

    private static RegisteredControllers ReadList(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError(ListOperation, response.ReadInt16(), response.ReadString());
        response.ReadByte(); // endpoint type
        var (clusterId, leader) = (response.ReadString(), response.ReadInt32());
        var controllers = ImmutableArray.CreateBuilder<BrokerView>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var (id, host, port) = (response.ReadInt32(), response.ReadString() ?? "", response.ReadInt32());
            controllers.Add(new BrokerView(id, host, port, response.ReadString()));
            response.SkipTaggedFields();
        }
        return new RegisteredControllers(clusterId, leader, controllers.ToImmutable());
    }
}
