using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Rendering;

/// <summary>
/// The logging configuration of a node, which logs only to standard output. The configuration in Kafka's image also
/// writes log files, which would never be deleted. Immutable.
/// </summary>
/// <param name="File">The file name in the ConfigMap.</param>
/// <param name="Options">The JVM options that select the file.</param>
internal sealed record NodeLogging(string File, string Text, string Options)
{
    private static readonly NodeLogging Log4J2 = new(
        "log4j2.yaml",
        """
        Configuration:
          Appenders:
            Console:
              name: stdout
              PatternLayout:
                pattern: "[%d] %p %m (%c)%n"
          Loggers:
            Root:
              level: INFO
              AppenderRef:
                - ref: stdout

        """,
        $"-Dlog4j2.configurationFile={ConfigFiles.Folder}/log4j2.yaml"
    );

    private static readonly NodeLogging Log4J1 = new(
        "log4j.properties",
        """
        log4j.rootLogger=INFO, stdout
        log4j.appender.stdout=org.apache.log4j.ConsoleAppender
        log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
        log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n

        """,
        $"-Dlog4j.configuration=file:{ConfigFiles.Folder}/log4j.properties"
    );

    /// <summary>Returns the configuration for a Kafka version. Kafka 4 introduced Log4j 2 (KIP-653).</summary>
    public static NodeLogging ForVersion(string version) => KafkaVersions.IsOlder(version, "4.0") ? Log4J1 : Log4J2;
}
