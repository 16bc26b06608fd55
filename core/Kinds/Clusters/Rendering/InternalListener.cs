using GitOpsKafka.Core.Kinds.Clusters.Security;
using static GitOpsKafka.Core.Kinds.Clusters.Security.SecurityPhase;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// A listener for the traffic between nodes. Kafka cannot change the protocol of a listener that is in use, so a
/// <see cref="SecurityConversion"/> moves that traffic to a temporary one meanwhile. Immutable.
/// </summary>
public sealed record InternalListener(string Name, int Port, bool UsesTls)
{
    private const int TemporaryControllerPort = 9088;
    private const int TemporaryReplicationPort = 9089;

    /// <summary>The name of the port in a pod or a Service.</summary>
    internal string PortName => Name.ToLowerInvariant().Replace('_', '-');

    /// <summary>Returns the listeners of the voters. The first is the one that is in use.</summary>
    public static ImmutableArray<InternalListener> ForVoters(SecurityPhase phase) =>
        Of(phase, ListenerSettings.Controller, NodeRoleView.ControllerPort, TemporaryControllerPort);

    /// <summary>Returns the listeners of the brokers. GitOpsKafka too uses the first.</summary>
    public static ImmutableArray<InternalListener> ForBrokers(SecurityPhase phase) =>
        Of(phase, ListenerSettings.Replication, NodeRoleView.ReplicationPort, TemporaryReplicationPort);

    internal static bool IsTemporary(int port) => port is TemporaryControllerPort or TemporaryReplicationPort;

    /// <summary>The name of a client listener has no underscore.</summary>
    private static ImmutableArray<InternalListener> Of(SecurityPhase phase, string name, int port, int temporaryPort)
    {
        var regular = new InternalListener(name, port, UsesTls: phase >= SecuringRegularPorts);
        var temporary = new InternalListener($"{name}_TLS", temporaryPort, UsesTls: true);
        return phase switch
        {
            AddingTemporaryPorts or UsingRegularPorts => [regular, temporary],
            UsingTemporaryPorts or SecuringRegularPorts => [temporary, regular],
            _ => [regular],
        };
    }
}
