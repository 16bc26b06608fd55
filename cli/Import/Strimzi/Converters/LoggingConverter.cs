using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts the levels in Strimzi's <c>logging</c>, which are properties of Log4j 1 or Log4j 2.</summary>
internal static class LoggingConverter
{
    private const string Log4J1Prefix = "log4j.logger.";

    private static readonly string[] RootKeys =
    [
        "rootLogger.level",
        "log4j.rootLogger",
        "kafka.root.logger.level",
        "connect.root.logger.level",
    ];

    private static readonly string[] Levels = [.. Enum.GetValues<LoggerLevel>().Select(Print.EnumValue)];

    public static JsonObject? Convert(Conversion conversion, string @namespace, InputField logging)
    {
        var properties = logging["loggers"]
            .Entries()
            .Select(entry => (Key: entry.Name, Value: entry.Text ?? "", Field: entry))
            .ToList();
        var file = conversion.ReadConfigMap(@namespace, logging["valueFrom"]);
        logging["valueFrom"]
            .Drop(
                file is null
                    ? "the input lacks this ConfigMap"
                    : "only its levels are converted; for JSON, set logging.format"
            );
        logging["loggers"].Drop("only the levels from FATAL to TRACE of named loggers are converted");
        foreach (var line in (file ?? "").Split('\n'))
        {
            if (line.Split('=', 2, StringSplitOptions.TrimEntries) is [var key, var value])
                properties.Add((key, value, InputField.Absent));
        }

        var (json, loggers) = (new JsonObject(), new JsonObject());
        foreach (var (key, value, field) in properties)
        {
            // Log4j 1 lists the appenders after the level.
            var level = value.Split(',')[0].Trim().ToUpperInvariant();
            if (!Levels.Contains(level, StringComparer.Ordinal))
                continue;
            var name = properties.FindLast(other =>
                key.EndsWith(".level", StringComparison.Ordinal) && other.Key == $"{key[..^"level".Length]}name"
            );
            if (RootKeys.Contains(key, StringComparer.Ordinal))
                json["level"] = field.CarryTo<JsonNode>(level);
            else if (key.StartsWith(Log4J1Prefix, StringComparison.Ordinal))
                loggers[key[Log4J1Prefix.Length..]] = field.CarryTo<JsonNode>(level);
            else if (key.StartsWith("logger.", StringComparison.Ordinal) && name.Field is not null)
                loggers[name.Value] = name.Field.CarryTo(field.CarryTo<JsonNode>(level));
        }

        json.With(("loggers", loggers.Count > 0 ? loggers : null));
        // The type only says where the levels are.
        if (logging["type"].Text is "inline" or "external")
            logging["type"].Ignore();
        return json.Count > 0 ? json : null;
    }
}
