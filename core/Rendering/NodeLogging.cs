using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// The logging configuration of a node, which logs only to standard output. The configuration in Kafka's image also
/// writes log files, which would never be deleted. Immutable.
/// </summary>
/// <param name="File">The file name in the ConfigMap.</param>
/// <param name="Options">The JVM options that select the file.</param>
internal sealed record NodeLogging(string File, string Text, string Options)
{
    private const string TextPattern = "[%d] %p %m (%c)%n";

    /// <summary>Kafka does not include Log4j's JSON layouts, so a pattern escapes each field.</summary>
    private const string JsonPattern =
        """{"time":"%d{ISO8601_OFFSET_DATE_TIME_HHCMM}","level":"%p","logger":"%enc{%c}{JSON}","""
        + "\"thread\":\"%enc{%t}{JSON}\",\"message\":\"%enc{%m}{JSON}\""
        + """%notEmpty{,"exception":"%enc{%ex}{JSON}"}}%n""";

    /// <summary>Returns whether a release can log JSON. Kafka 4 introduced Log4j 2 (KIP-653).</summary>
    public static bool HasLog4J2(string version) => !KafkaVersions.IsOlder(version, "4.0");

    public static NodeLogging ForVersion(string version, Logging? logging = null)
    {
        var levels = Logging.LevelsOf(logging);
        var root = Print.EnumValue(Logging.EffectiveLevel(levels, Logging.RootLogger));
        var loggers = levels.Skip(1).Select(logger => (logger.Key, Print.EnumValue(logger.Value))).ToList();
        return HasLog4J2(version) ? Log4J2(root, loggers, logging?.Format) : Log4J1(root, loggers);
    }

    /// <summary>Returns the configuration without the levels, which change without a restart.</summary>
    public static NodeLogging ForConfigHash(string version, Logging? logging) =>
        ForVersion(version, new Logging { Format = logging?.Format });

    private static NodeLogging Log4J2(string root, List<(string Name, string Level)> loggers, LogFormat? format)
    {
        string[] layout =
            format == LogFormat.Json
                ? [$"pattern: '{JsonPattern}'", "alwaysWriteExceptions: false", "charset: UTF-8"]
                : [$"pattern: \"{TextPattern}\""];
        var text = $"""
            Configuration:
              Appenders:
                Console:
                  name: stdout
                  PatternLayout:
                    {string.Join("\n        ", layout)}
              Loggers:
                Root:
                  level: {root}
                  AppenderRef:
                    - ref: stdout

            """;
        if (loggers.Count > 0)
            text += "    Logger:\n";
        text += string.Concat(loggers.Select(logger => $"      - {{name: '{logger.Name}', level: {logger.Level}}}\n"));
        return new NodeLogging("log4j2.yaml", text, $"-Dlog4j2.configurationFile={ConfigFiles.Folder}/log4j2.yaml");
    }

    private static NodeLogging Log4J1(string root, List<(string Name, string Level)> loggers)
    {
        var text = $"""
            log4j.rootLogger={root}, stdout
            log4j.appender.stdout=org.apache.log4j.ConsoleAppender
            log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
            log4j.appender.stdout.layout.ConversionPattern={TextPattern}

            """;
        text += string.Concat(loggers.Select(logger => $"log4j.logger.{logger.Name}={logger.Level}\n"));
        return new NodeLogging(
            "log4j.properties",
            text,
            $"-Dlog4j.configuration=file:{ConfigFiles.Folder}/log4j.properties"
        );
    }
}
