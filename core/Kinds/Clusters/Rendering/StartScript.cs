using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>The start script of a Kafka node. It is the same for all nodes of a role.</summary>
internal static class StartScript
{
    /// <summary>Returns the start script.</summary>
    /// <remarks><para>The script formats only new volumes, so a restarted node starts one JVM instead of two. Kafka
    /// writes <c>meta.properties</c> last, so a folder with that file is completely formatted. The metadata log is in
    /// one of these folders (<see cref="NodeRoleView.MetadataLogDir"/>) and needs no special handling. Formatting does
    /// not depend on the pod's annotations, so it runs while they are being set. With ZooKeeper, Kafka initializes its
    /// volumes itself after it joins the cluster.</para>
    /// <para>An initial voter is formatted with the list of initial voters and their directory IDs, so that the quorum
    /// is dynamic from the start (KIP-853). Any other controller must not get that list, or enough later controllers
    /// could form a separate quorum. It starts as an observer, and the worker adds it as a voter. The same applies to a
    /// controller that lost its volume (<see cref="FormedQuorum"/>).</para>
    /// <para>Only the initial voters need the metadata version that formatting records, and an older Kafka would not
    /// start with it. The script deletes it on other nodes, so that an upgrade can be rolled back until it is
    /// finalized, even on nodes that joined during the upgrade.</para>
    /// <para>The trap is needed because a shell that runs as PID 1 ignores SIGTERM, so a node that is stopped during
    /// formatting would continue to start.</para>
    /// <para>The values of the pod's annotations (<see cref="NodeRuntimeAnnotations"/>) are saved next to the data, so
    /// a node that restarts on the same host does not depend on a worker. On another host they would be wrong, and
    /// could send clients to a machine that no longer exists.</para>
    /// <para>The JVM options are set in the script instead of on the container. Otherwise a tool that runs in the
    /// container would use as much memory as a second node. EXTRA_ARGS replaces the default "-name kafkaServer -loggc",
    /// which writes up to 1 GB of garbage collection logs. Kafka's images include class data sharing archives
    /// (KIP-975), which halve the CPU time of a start. Java ignores an archive that another JVM
    /// created.</para></remarks>
    public static string Render(NodeRoleView role) =>
        Compose(
            role,
            FormatVolumes + QuorumScript.For(role.Identity.ControllerListeners[0]),
            ProviderReference.Script(role)
                + ReportFullVolume
                + (role.Spec.Storage is null ? "" : VolumeScript.Text)
                + (role.IsZooKeeperBroker ? "" : RejoinQuorum(role.Identity) + DiscardLostVote)
                + (role is { IsZooKeeperBroker: true, Identity.Migration: not null } ? ConvertVolumes : "")
        );

    /// <summary>
    /// Returns the script for the configuration hash. It omits the lines that only matter if a volume is new, full, lost
    /// or replaced, or if a reference has no value, so that no node restarts for them.
    /// </summary>
    public static string ForConfigHash(NodeRoleView role) => Compose(role, FormatVolumes, "");

    private static string Compose(NodeRoleView role, string format, string recovery) =>
        Setup
        + PluginImages.Script(role.ClassPathPlugins)
        + recovery
        + (role.IsZooKeeperBroker ? "" : format)
        + AwaitAnnotations
        + JvmOptions
        + OAuthSettings.Script(role)
        + JvmArguments.Script(role.Spec.Jvm)
        + (role.Identity.HasMetrics ? JmxExporter.Script : "")
        + Serve;

    private static string RejoinQuorum(ClusterIdentity identity) =>
        $"[ ! -e {ConfigFiles.Folder}/{FormedQuorum.FileOf(identity.Uid)} ] || "
        + "FORMAT_ARGUMENTS=--no-initial-controllers\n";

    private const string Setup = """
        #!/bin/sh
        set -eu
        trap 'exit 143' TERM
        node=$((NODE_ID_OFFSET + ${POD_NAME##*-}))
        settings=/run/kafka/server.properties
        archive() { if [ -f "/opt/kafka/$1.jsa" ]; then echo " -XX:SharedArchiveFile=/opt/kafka/$1.jsa"; fi; }
        fill() { sed -e "s|@NODE_ID@|$node|g" -e "s|@POD@|$POD_NAME|g" "$@" /etc/kafka-config/server.properties > $settings; }

        """;

    /// <summary>
    /// Leaves a termination message if a volume has less than 16 MiB free. Kafka exits with the same code for any
    /// error, so the status of the pod would not show that cause. The node starts anyway, because it may free space.
    /// </summary>
    private const string ReportFullVolume = $$"""
        for volume in {{NodeRoleView.DataPath}}/*; do
          free=$(df -Pk "$volume" | { read -r _; read -r _ _ _ available _; echo "$available"; })
          if [ "$free" -lt 16384 ]; then
            printf '{"volume":"%s","isFull":true}' "${volume##*/}" > /dev/termination-log
          fi
        done 2> /dev/null || true

        """;

    /// <summary>
    /// Discards a node's vote for itself in an election that another node has won. Kafka 4 would start as a candidate, and
    /// exits if the node is no longer a voter (<c>QuorumState.initialize</c>). The recorded leader still prevents a second
    /// vote in that election, as it does in Kafka 3.9, which does not keep such a vote.
    /// </summary>
    private const string DiscardLostVote = """
        for file in /var/lib/kafka/*/logs/__cluster_metadata-0/quorum-state; do
          grep -qs "\"votedId\":$node," "$file" || continue
          if grep -qE "\"leaderId\":(-1|$node)," "$file"; then continue; fi
          sed "s/\"votedId\":$node,/\"votedId\":-1,/" "$file" > "$file.tmp"
          sync "$file.tmp"
          mv "$file.tmp" "$file"
        done

        """;

    /// <summary>
    /// A cluster ID from ZooKeeper can start with a dash, which the storage tool would read as an option if it were a
    /// separate argument (KAFKA-19988).
    /// </summary>
    private const string FormatVolumes = """
        fill -e '/^advertised[.]listeners=/d' -e '/^broker[.]rack=/d' -e 's|//0[.]0[.]0[.]0:|//localhost:|g'
        new=
        folders=$(sed -n 's|^log.dirs=||p' $settings | tr ',' ' ')
        for folder in $folders; do
          mkdir -p "$folder"
          [ -f "$folder/meta.properties" ] || new=$folder
        done
        if [ -n "$new" ]; then
          case "$FORMAT_ARGUMENTS" in *[\ ,]$node@*) ;; *) FORMAT_ARGUMENTS=--no-initial-controllers ;; esac
          KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1$(archive storage)" \
            /opt/kafka/bin/kafka-storage.sh format --ignore-formatted --cluster-id="$CLUSTER_ID" --config $settings $FORMAT_ARGUMENTS
          if [ "$FORMAT_ARGUMENTS" = --no-initial-controllers ]; then for folder in $folders; do rm -f "$folder/bootstrap.checkpoint"; done; fi
        fi

        """;

    /// <summary>
    /// Converts the volumes that were formatted in KRaft mode before a rollback, because a broker that has left
    /// migration mode accepts only version 0 of <c>meta.properties</c>.
    /// </summary>
    private const string ConvertVolumes = """
        for file in /var/lib/kafka/*/logs/meta.properties; do
          grep -qsx 'version=1' "$file" || continue
          sed -e 's/^version=1$/version=0/' -e 's/^node[.]id=/broker.id=/' "$file" > "$file.tmp"
          sync "$file.tmp"
          mv "$file.tmp" "$file"
        done

        """;

    private const string AwaitAnnotations = """
        fact() {
          tries=0
          until [ -s "/etc/kafka-facts/$1" ]; do
            tries=$((tries + 1))
            if [ $tries -gt 50 ] && [ -s "$FACTS_STORE/$1" ] && [ "$(cat "$FACTS_STORE/$1.host")" = "${HOST_IP:-}" ]; then break; fi
            if [ $tries -gt 600 ]; then echo "start.sh: this pod was not told its $1 within two minutes; is a gitopskafka worker running?" >&2; exit 1; fi
            sleep 0.2
          done
          if [ -s "/etc/kafka-facts/$1" ]; then mkdir -p "$FACTS_STORE"; cat "/etc/kafka-facts/$1" > "$FACTS_STORE/$1"; echo "${HOST_IP:-}" > "$FACTS_STORE/$1.host"; fi
          cat "$FACTS_STORE/$1"
        }
        rack='' advertised=''
        for name in $FACTS; do
          value=$(fact "$name")
          case $name in rack) rack=$value ;; advertised) advertised=$value ;; esac
        done
        fill -e "s|@RACK@|$rack|g" -e "s|@ADVERTISED@|$advertised|g"

        """;

    private const string JvmOptions = """
        export KAFKA_HEAP_OPTS="${HEAP_OPTIONS:-}" KAFKA_LOG4J_OPTS="$LOGGING_OPTIONS" EXTRA_ARGS="-name kafkaServer"
        export KAFKA_OPTS="-Djava.security.properties=/etc/kafka-config/java.security$(archive kafka)"

        """;

    private const string Serve = """
        exec /opt/kafka/bin/kafka-server-start.sh $settings

        """;
}
