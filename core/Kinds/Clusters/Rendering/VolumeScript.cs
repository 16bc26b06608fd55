using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// The part of the start script that adapts a node to the volumes that its pod mounts. It changes nothing while those
/// are the volumes in the configuration. See decision 0073.
/// </summary>
internal static class VolumeScript
{
    public const string Text =
        ReportFailedVolume + Helpers + MoveFolder + MoveMetadataLog + FindNewPartitions + ChooseDirectories;

    /// <summary>Leaves a <see cref="VolumeReport"/> for the errors of a failed disk, and not for others.</summary>
    private const string ReportFailedVolume = """
        for volume in /var/lib/kafka/data-*; do
          case $(LC_ALL=C touch "$volume/.writable" 2>&1) in
            *"Input/output error"* | *"I/O error"* | *"Read-only file system"*)
              printf '{"volume":"%s","isFull":false}' "${volume##*/}" > /dev/termination-log ;;
          esac
        done || true

        """;

    /// <summary>
    /// At its start, Kafka replaces a replica with its incomplete copy if the controller has the directory ID of that
    /// copy (KAFKA-16082). That loses records after a crash, so the copies are discarded at each start.
    /// </summary>
    private const string Helpers = """
        metadata_log=__cluster_metadata-0
        configured() { sed -n "s|^$1=||p" /etc/kafka-config/server.properties; }
        flush() { sync -f /var/lib/kafka/data-* 2> /dev/null || sync; }
        install_file() { if [ -f "$1" ]; then cp "$1" "$2.tmp"; flush; mv "$2.tmp" "$2"; fi; }
        partitions_in() { ls "$1" | grep -E -- '-([0-9]+|future)$' || true; }
        discard_future_replicas() {
          for future in /var/lib/kafka/data-*/logs/*-future; do
            name=${future##*/}
            for current in /var/lib/kafka/data-*/logs/"${name%.*}"; do
              if [ -d "$current" ]; then rm -rf "$future"; fi
            done
          done
        }

        """;

    /// <summary>
    /// Moves a folder to another volume. The source is untouched until a rename commits the complete copy, and each
    /// later step can be repeated, so the next start finishes a move that was killed.
    /// </summary>
    private const string MoveFolder = """
        stage() { # stage FOLDER LOG_DIR
          staged=${2%/logs}/staged
          rm -rf "$staged" "${2%/logs}/moving"
          mkdir -p "$staged" "$2"
          cp -Rp "$1" "$staged/content"
          echo "$1" > "$staged/source"
        }
        commit() { flush; mv "$staged" "${staged%/*}/moving"; flush; finish_moves; }
        finish_moves() {
          for journal in /var/lib/kafka/data-*/moving; do
            [ -f "$journal/source" ] || continue
            source=$(cat "$journal/source") target=${journal%/*}/logs
            rm -rf "$source"
            install_file "$journal/source.properties" "${source%/*}/meta.properties"
            install_file "$journal/target.properties" "$target/meta.properties"
            [ ! -d "$journal/content" ] || mv "$journal/content" "$target/${source##*/}"
            flush
            rm -r "$journal"
            flush
            echo "start.sh: moved $source to $target"
          done
        }

        """;

    /// <summary>
    /// The quorum identifies a voter by the ID of its metadata directory (KIP-853), so the two directories of a voter
    /// swap their IDs. Kafka generates a missing ID, and a broker reports where it finds its replicas (KIP-858).
    /// </summary>
    private const string MoveMetadataLog = """
        move_metadata_log() { # move_metadata_log FROM TO
          stage "$1/$metadata_log" "$2"
          [ ! -f "$1/bootstrap.checkpoint" ] || cp "$1/bootstrap.checkpoint" "$2"
          grep -v '^directory.id=' "$1/meta.properties" > "$staged/target.properties"
          [ ! -f "$2/meta.properties" ] || cp "$2/meta.properties" "$staged/target.properties"
          if [ "$(configured process.roles)" != broker ]; then
            mv "$staged/target.properties" "$staged/source.properties"
            cp "$1/meta.properties" "$staged/target.properties"
          fi
          commit
        }
        set_aside_older() { # A retained PVC that is mounted again can have an old metadata log.
          if [ "$1/$metadata_log" -nt "$2/$metadata_log" ]; then older=$2; else older=$1; fi
          mv "$older/$metadata_log" "${older%/logs}/old-metadata-$(date +%s)"
        }

        """;

    /// <summary>
    /// Kafka creates a partition in the directory that has the fewest, which is the one being emptied. Up to 256 MiB of
    /// such partitions are moved by the script, because more can arrive until the moment at which the broker stops.
    /// </summary>
    private const string FindNewPartitions = """
        has_only_new_partitions() {
          ls "$1" > /dev/null || return 1
          kilobytes=0
          for name in $(partitions_in "$1"); do
            case $name in *-future | "$metadata_log") return 1 ;; esac
            [ -f "$destination/meta.properties" ] && [ ! -e "$destination/$name" ] || return 1
            [ -f "${1%/logs}/retiring" ] && [ "$1/$name/partition.metadata" -nt "${1%/logs}/retiring" ] || return 1
            kilobytes=$((kilobytes + $(du -sk "$1/$name" | cut -f1)))
          done
          [ $kilobytes -le 262144 ] && [ $kilobytes -le "$(($(free_kilobytes "${destination%/logs}") / 2))" ]
        }
        free_kilobytes() { df -Pk "$1" | { read -r _; read -r _ _ _ available _; echo "$available"; }; }

        """;

    /// <summary>
    /// Kafka gets the configured directories that are mounted, because a container can restart with a configuration
    /// that is newer than its pod. It also gets every other mounted directory that still has partitions.
    /// </summary>
    private const string ChooseDirectories = """
        finish_moves
        discard_future_replicas || true
        log_dirs='' destination=''
        for folder in $(configured log.dirs | tr ',' ' '); do
          [ -d "${folder%/logs}" ] || continue
          log_dirs=$log_dirs,$folder destination=$folder
          [ ! -f "${folder%/logs}/retiring" ] || rm "${folder%/logs}/retiring"
        done
        metadata_dir=$(configured metadata.log.dir)
        [ -n "$metadata_dir" ] || metadata_dir=$(configured log.dirs | cut -d, -f1)
        for folder in /var/lib/kafka/data-*/logs; do
          [ -d "$folder/$metadata_log" ] && [ "$folder" != "$metadata_dir" ] || continue
          [ ! -d "$metadata_dir/$metadata_log" ] || set_aside_older "$folder" "$metadata_dir"
          [ -d "$folder/$metadata_log" ] || continue
          if [ -d "${metadata_dir%/logs}" ]; then move_metadata_log "$folder" "$metadata_dir"; else metadata_dir=$folder; fi
        done
        for volume in /var/lib/kafka/data-*; do
          folder=$volume/logs
          case $log_dirs, in *",$folder,"*) continue ;; esac
          entries=$(ls "$volume") # A volume that cannot be read must not count as empty.
          echo "$entries" | grep -qx logs || continue
          if [ -n "$destination" ] && has_only_new_partitions "$folder"; then
            for partition in $(partitions_in "$folder"); do
              stage "$folder/$partition" "$destination"
              commit
            done
            rm -rf "$folder" "${folder%/logs}/retiring"
          else
            log_dirs=$log_dirs,$folder
            [ -f "${folder%/logs}/retiring" ] || touch "${folder%/logs}/retiring" || true
          fi
        done
        fill() {
          sed -e "s|@NODE_ID@|$node|g" -e "s|@POD@|$POD_NAME|g" -e "s|^log[.]dirs=.*|log.dirs=${log_dirs#,}|" \
            -e '/^metadata[.]log[.]dir=/d' "$@" /etc/kafka-config/server.properties > $settings
          [ -z "$(configured process.roles)" ] || echo "metadata.log.dir=$metadata_dir" >> $settings
        }

        """;
}
