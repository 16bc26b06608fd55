using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>Checks of <c>logging</c> for the kinds whose pods run Apache Kafka.</summary>
internal static class LoggingChecks
{
    public const string Title = "Logger names are valid, and JSON logs have Kafka 4";

    public const string Rationale =
        "Log4j would ignore or misread another name, and the Log4j of Kafka 3 cannot write JSON.";

    /// <param name="owner">The path of the object that has the field.</param>
    /// <param name="version">The Kafka version of the pods; null if it is unknown.</param>
    public static IEnumerable<Finding> Check(FieldPath owner, Logging? logging, string? version)
    {
        if (logging is null)
            yield break;
        var path = owner.Field("logging");
        if (logging.Format == LogFormat.Json && version is not null && !NodeLogging.HasLog4J2(version))
            yield return Finding.Invalid(path.Field("format"), Print.Value("json"), "needs Kafka 4.0 or later");
        foreach (var name in logging.Loggers?.Keys.Where(name => !Logging.IsLoggerName(name)) ?? [])
        {
            yield return Finding.Invalid(
                path.Field("loggers"),
                Print.Value(name),
                name == Logging.RootLogger
                    ? "set logging.level instead"
                    : "must be the name of a logger or a package, such as kafka.controller"
            );
        }
    }

    /// <summary>Warns about a level at which a logger writes what clients send.</summary>
    public static IEnumerable<Finding> CheckExposure(
        FieldPath owner,
        Logging? logging,
        string logger,
        LoggerLevel from,
        string content
    )
    {
        var level = Logging.EffectiveLevel(Logging.LevelsOf(logging), logger);
        if (level >= from)
        {
            var warning = $"{logger} writes {content} to the log at level {Print.EnumValue(level)}";
            yield return Finding.FieldRemark(owner.Field("logging"), warning).AsWarning();
        }
    }
}
