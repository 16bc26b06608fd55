using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// The startup, readiness and liveness probes of a node. Kafka nodes are probed on a port that Kafka opens after it has
/// recovered its logs and accepts requests. ZooKeeper servers are probed with a command, because their port is open
/// before they have a quorum. Source:
/// https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/.
/// </summary>
internal static class PodProbes
{
    /// <summary>
    /// Two hours. After an unclean shutdown, a broker checks its logs, which takes up to an hour for terabytes of data.
    /// A restart during the check would start it over.
    /// </summary>
    public const int StartupTimeoutSeconds = 7200;

    /// <summary>
    /// Returns the startup probe. It runs every second, because the other probes start only after it succeeds.
    /// </summary>
    public static V1Probe Startup(NodeRoleView role) =>
        role.IsZooKeeper
            ? ZooKeeperProbe("ruok", "imok", 1, StartupTimeoutSeconds)
            : TcpProbe(role, 1, StartupTimeoutSeconds);

    public static V1Probe Readiness(NodeRoleView role) =>
        role.IsZooKeeper ? ZooKeeperProbe("srvr", "Mode: ", 2) : TcpProbe(role, 1);

    /// <summary>
    /// Returns the liveness probe, which fails after 5 minutes without an open port. The Linux kernel accepts the
    /// connections, so a garbage collection pause or a busy disk does not fail the probe, and a connection storm that
    /// fills the backlog has time to pass.
    /// </summary>
    public static V1Probe Liveness(NodeRoleView role)
    {
        var probe = role.IsZooKeeper ? ZooKeeperProbe("ruok", "imok", 10, 30) : TcpProbe(role, 10, 30);
        probe.TimeoutSeconds = 5;
        return probe;
    }

    /// <summary>
    /// Returns a probe that sends a ZooKeeper four-letter command. <c>ruok</c> confirms that the server is running, and
    /// <c>srvr</c> reports a mode only while it is serving. The probe connects with Bash, which Kafka's image includes.
    /// Source: https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#sc_4lw.
    /// </summary>
    private static V1Probe ZooKeeperProbe(
        string command,
        string expectedResponse,
        int periodSeconds,
        int? failureThreshold = null
    ) =>
        new()
        {
            Exec = new V1ExecAction
            {
                Command =
                [
                    "/bin/bash",
                    "-c",
                    $"exec 3<>/dev/tcp/127.0.0.1/{ZooKeeperConfig.ClientPort} && echo {command} >&3 && grep "
                        + $"-q '^{expectedResponse}' <&3",
                ],
            },
            PeriodSeconds = periodSeconds,
            TimeoutSeconds = 5,
            FailureThreshold = failureThreshold,
        };

    private static V1Probe TcpProbe(NodeRoleView role, int periodSeconds, int? failureThreshold = null) =>
        new()
        {
            TcpSocket = new V1TCPSocketAction { Port = role.ProbePort },
            PeriodSeconds = periodSeconds,
            FailureThreshold = failureThreshold,
        };
}
