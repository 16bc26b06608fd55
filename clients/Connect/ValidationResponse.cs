namespace GitOpsKafka.Clients.Connect;

/// <summary>Parses the response to <c>PUT /connector-plugins/CLASS/config/validate</c>. Pure.</summary>
internal static class ValidationResponse
{
    /// <summary>Reads only the errors. The response also has every value, with its references resolved.</summary>
    public static ImmutableArray<ConnectorConfigError> ReadErrors(
        JsonElement json,
        IReadOnlyDictionary<string, string> config
    ) =>
        [
            .. from setting in json.GetProperty("configs").EnumerateArray()
            let value = setting.GetProperty("value")
            where value.ValueKind == JsonValueKind.Object
            from error in value.GetProperty("errors").EnumerateArray()
            select ErrorOf(value.GetProperty("name").GetString() ?? "", error.GetString() ?? "", config),
        ];

    /// <summary>The prefixes are those of the errors of ConfigDef in Apache Kafka.</summary>
    private static ConnectorConfigError ErrorOf(string key, string text, IReadOnlyDictionary<string, string> config) =>
        new(key, ConnectErrorText.OfMessage(text, config))
        {
            IsAboutKeyAlone = text.StartsWith(
                config.ContainsKey(key) ? "Invalid value " : "Missing required configuration ",
                StringComparison.Ordinal
            ),
        };
}
