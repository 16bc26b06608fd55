namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// The part of the start script that keeps a new node from fetching the metadata log until the quorum has committed its
/// first batch. See decision 0017.
/// </summary>
/// <remarks>
/// <para>Only the initial voters are formatted with the list of voters. Any other node reads that list from the first
/// batch of the log, which the first leader serves before it is committed. If a second leader replaces the batch, Kafka
/// 3.9 to 4.3 forgets the voters and does not read them again, because <c>truncateNewEntries</c> in
/// <c>KRaftControlRecordStateMachine</c> keeps its next offset. Such a broker can become ready, but cannot forward a
/// request to the controller, start a transaction or change the in-sync replicas.</para>
/// <para>The node starts anyway after five minutes, because a custom authorizer or image may keep the tool from ever
/// succeeding. The tool runs in the background, because a shell handles SIGTERM only between commands or in
/// <c>wait</c>.</para>
/// </remarks>
internal static class QuorumScript
{
    public const string Text = """
        needs_voters() {
          case "$FORMAT_ARGUMENTS" in *[\ ,]$node@*) return 1 ;; esac
          for file in /etc/kafka-config/formed-* /var/lib/kafka/*/logs/__cluster_metadata-0/*.log; do
            [ ! -s "$file" ] || return 1
          done
        }
        has_quorum_committed() {
          sed -n -E 's/^listener[.]name[.]controller[.](ssl[.](key|trust)store[.])/\1/p' $settings > /run/kafka/quorum.properties
          [ ! -s /run/kafka/quorum.properties ] || echo security.protocol=SSL >> /run/kafka/quorum.properties
          KAFKA_HEAP_OPTS=-Xmx128m KAFKA_OPTS=-Djava.security.properties=/etc/kafka-config/java.security \
            KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1$(archive storage)" \
            /opt/kafka/bin/kafka-metadata-quorum.sh --command-config /run/kafka/quorum.properties \
            --bootstrap-controller "$(sed -n 's|^controller.quorum.bootstrap.servers=||p' $settings)" \
            describe --status > /run/kafka/quorum.log 2>&1 &
          wait $! && grep -q '^HighWatermark: *[1-9]' /run/kafka/quorum.log
        }
        if needs_voters; then
          echo "start.sh: waiting for the controllers to form a quorum"
          deadline=$(($(date +%s) + 300))
          until has_quorum_committed; do
            if [ "$(date +%s)" -ge $deadline ]; then
              echo "start.sh: the controllers did not confirm a quorum within five minutes; starting anyway. The last attempt printed:" >&2
              head -n 5 /run/kafka/quorum.log >&2
              break
            fi
            sleep 2
          done
        fi

        """;

    /// <summary>Returns the script that reads the certificates of the given listener.</summary>
    public static string For(InternalListener listener) =>
        Text.Replace("[.]controller[.]", $"[.]{listener.Name.ToLowerInvariant()}[.]", StringComparison.Ordinal);
}
