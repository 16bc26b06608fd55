using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>The start script of Connect workers.</summary>
internal static class ConnectScript
{
    /// <summary>
    /// Returns the start script. Connect does not pass its own connection settings to connectors, so the script repeats
    /// them under the prefix of each client.
    /// </summary>
    public static string Start(bool hasMetrics, JvmOptions? jvm, IEnumerable<PluginImage> classPath) =>
        Settings
        + PluginImages.Script(classPath)
        + JvmArguments.Script(jvm)
        + (hasMetrics ? JmxExporter.Script : "")
        + Serve;

    /// <summary>
    /// Encodes the password for its three readers. Java reads the file as ISO 8859-1, so every character becomes a
    /// Unicode escape, with the backslash doubled for sed. Line breaks, quotes and backslashes get a JAAS escape, and
    /// so does the dollar sign, which could start a config provider reference. A password that is not valid UTF-8 is
    /// read as ISO 8859-1. Trailing line feeds are dropped, because <c>echo</c> and editors add them.
    /// </summary>
    private const string Password = """
            unit() { printf '\\\\u%04x' "$@"; }
            character() {
              case $1 in
                10) unit 92 110 ;;
                13) unit 92 114 ;;
                34 | 92) unit 92 $1 ;;
                36) unit 92 48 52 52 ;;
                *) if [ $1 -lt 65536 ]; then unit $1; else unit $((55232 + $1 / 1024)) $((56320 + $1 % 1024)); fi ;;
              esac
            }
            utf8() {
              code=0 missing=0
              for byte in "$@"; do
                if [ $missing -gt 0 ]; then
                  [ $((byte / 64)) -eq 2 ] || return 1
                  code=$((code * 64 + byte % 64)) missing=$((missing - 1))
                elif [ $byte -lt 128 ]; then code=$byte
                elif [ $byte -lt 194 ] || [ $byte -gt 244 ]; then return 1
                elif [ $byte -lt 224 ]; then code=$((byte % 32)) missing=1
                elif [ $byte -lt 240 ]; then code=$((byte % 16)) missing=2
                else code=$((byte % 8)) missing=3
                fi
                if [ $missing -eq 0 ]; then character $code; fi
              done
              [ $missing -eq 0 ]
            }
            text=$(cat /etc/kafka-certs/password)
            bytes=$(printf %s "$text" | od -An -v -tu1)
            password=$(utf8 $bytes) || password=$(for byte in $bytes; do character $byte; done)
        """;

    private const string Settings = $$"""
        #!/bin/sh
        set -eu
        umask 077
        settings=/run/kafka/connect.properties client=/etc/kafka-certs/client.properties
        if [ ! -f $client ]; then
          password=''
          if [ -f /etc/kafka-certs/password ]; then
        {{Password}}
          fi
          client=/run/kafka/client.properties
          sed "s|@PASSWORD@|$password|" /etc/kafka-config/client.properties > $client
        fi
        if [ -f /etc/kafka-certs/user.key ]; then echo | cat /etc/kafka-certs/user.key - /etc/kafka-certs/user.crt > /run/kafka/user.pem; fi
        sed "s|@POD@|$POD_NAME|g" /etc/kafka-config/connect.properties > $settings
        for prefix in '' producer. consumer. admin.; do sed -n "s/^[^#]/$prefix&/p" $client >> $settings; done
        export KAFKA_HEAP_OPTS="${HEAP_OPTIONS:-}" KAFKA_LOG4J_OPTS="$LOGGING_OPTIONS"
        export KAFKA_OPTS="-Djava.security.properties=/etc/kafka-config/java.security"

        """;

    private const string Serve = """
        exec /opt/kafka/bin/connect-distributed.sh $settings

        """;
}
