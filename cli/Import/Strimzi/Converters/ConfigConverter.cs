using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts the entries of <c>config</c> maps.</summary>
internal static class ConfigConverter
{
    public const string ManagedReason = "GitOpsKafka manages this key";

    public const string StrimziLibraryReason = "it requires a library of Strimzi, which the apache/kafka image lacks";

    /// <summary>Copies a value. Strimzi also accepts a list, whose items it joins with commas.</summary>
    public static JsonNode? ConvertValue(InputField entry)
    {
        if (entry.Text is not null)
            return entry.Copy();
        var items = entry.Items();
        if (items.IsEmpty || items.Any(item => item.Text is null))
            return entry.Drop("a configuration value must be a string, number or boolean");
        var text = string.Join(',', items.Select(item => item.Text));
        if (SuspectedSecrets.Contain(entry.Name, text))
            return entry.Drop(InputField.SecretReason);
        JsonNode joined = text;
        foreach (var item in items)
            item.CarryTo(joined);
        return joined;
    }

    /// <summary>Returns whether the entry may contain a secret instead of a reference to one.</summary>
    public static bool IsSecret(InputField entry) =>
        entry.Text is { } text && SuspectedSecrets.Contain(entry.Name, text);

    /// <summary>Adds an item to the comma-separated list in a converted setting, unless the list has it.</summary>
    /// <param name="source">The map from which <paramref name="config"/> was converted.</param>
    public static void Append(JsonObject config, string key, string item, InputField source)
    {
        var items = $"{config[key]}".Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        config[key] = string.Join(',', items.Union([item], StringComparer.Ordinal));
        source[key].CarryTo(config[key]);
    }
}
