using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>The start script of a ZooKeeper server. It is the same for all servers.</summary>
internal static class ZooKeeperScript
{
    /// <summary>
    /// Returns the script. A server reads its ID from the file <c>myid</c> in its data directory. The JVM options are
    /// set in the script instead of on the container, for the reasons in <see cref="StartScript.Render"/>.
    /// </summary>
    public static string Render(NodeRoleView role) =>
        Setup + JvmArguments.Script(role.Spec.Jvm) + (role.Identity.HasMetrics ? JmxExporter.Script : "") + Serve;

    private const string Setup = """
        #!/bin/sh
        set -eu
        settings=/etc/kafka-config/zoo.cfg
        data=$(sed -n 's|^dataDir=||p' $settings)
        mkdir -p "$data"
        echo $((NODE_ID_OFFSET + ${POD_NAME##*-})) > "$data/myid"
        export KAFKA_HEAP_OPTS="${HEAP_OPTIONS:-}" KAFKA_LOG4J_OPTS="$LOGGING_OPTIONS" EXTRA_ARGS="-name zookeeper"
        export KAFKA_OPTS="-Djava.security.properties=/etc/kafka-config/java.security"

        """;

    private const string Serve = """
        exec /opt/kafka/bin/zookeeper-server-start.sh $settings

        """;
}
