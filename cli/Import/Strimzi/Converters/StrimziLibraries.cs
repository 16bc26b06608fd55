using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// The libraries that Strimzi's image has and the apache/kafka image lacks. They become plugins from the user's image.
/// </summary>
internal static class StrimziLibraries
{
    public const string OAuth = "strimzi-oauth";

    public const string Metrics = "strimzi-metrics";

    public const string MissingReason =
        "it requires a library of Strimzi, which the apache/kafka image lacks; to keep it, use --plugin-image";

    /// <summary>The aliases under which Strimzi configures Kafka's own providers on every node.</summary>
    private static readonly (string Alias, string Class)[] Providers =
    [
        ("strimzienv", "EnvVarConfigProvider"),
        ("strimzifile", "FileConfigProvider"),
        ("strimzidir", "DirectoryConfigProvider"),
    ];

    /// <summary>Returns whether an entry configures or names a class of the OAuth libraries.</summary>
    public static bool NeedsOAuth(InputField entry) =>
        entry.Name.StartsWith("strimzi.authorization.", StringComparison.Ordinal) || NamesOAuthClass(entry.Text);

    /// <summary>Returns why the new nodes cannot use an entry, or null if they can.</summary>
    public static string? FindMissing(ConversionOptions options, InputField entry)
    {
        if (NeedsOAuth(entry))
            return options.PluginImage is null ? MissingReason : null;
        return
            entry.Name.StartsWith("strimzi.", StringComparison.Ordinal)
            || entry.Text?.Contains("io.strimzi.", StringComparison.Ordinal) == true
            || NeedsOtherProvider(entry.Text ?? "")
            ? ConfigConverter.StrimziLibraryReason
            : null;
    }

    /// <summary>Returns the principal builder of a Kafka; absent if the new cluster does not get it.</summary>
    public static InputField KeptPrincipalBuilder(ConversionOptions options, StrimziResource kafka)
    {
        var builder = kafka.Spec["kafka"]["config"]["principal.builder.class"];
        return kafka.Spec["kafka"]["authorization"].Exists && FindMissing(options, builder) is null
            ? builder
            : InputField.Absent;
    }

    /// <summary>Adds the OAuth libraries and the config providers that a converted cluster refers to.</summary>
    public static void AddReferenced(Conversion conversion, JsonObject spec, InputField sourceConfig)
    {
        var text = spec.ToJsonString();
        if (conversion.Options.PluginImage is not null && NamesOAuthClass(text))
            AddPlugin(conversion, spec, OAuth);
        foreach (
            var (alias, name) in Providers.Where(provider =>
                text.Contains($"${{{provider.Alias}:", StringComparison.Ordinal)
            )
        )
        {
            var config = (spec["config"] ??= new JsonObject()).AsObject();
            ConfigConverter.Append(config, "config.providers", alias, sourceConfig);
            config[$"config.providers.{alias}.class"] ??= $"org.apache.kafka.common.config.provider.{name}";
        }
    }

    public static void AddPlugin(Conversion conversion, JsonObject spec, string name)
    {
        var (image, path) = (conversion.Options.PluginImage, $"/plugins/{name}");
        (spec["pluginImages"] ??= new JsonArray())
            .AsArray()
            .Add(Json.Object(("name", name), ("image", image), ("path", path)));
        conversion.Note(
            $"The image {image} must have the JAR files of {name} in {path}; "
                + "see 'gitopskafka docs guides/migration.md#keep-strimzis-libraries'."
        );
    }

    private static bool NeedsOtherProvider(string text) =>
        text.Split("${strimzi")
            .Skip(1)
            .Any(rest =>
                !Providers.Any(provider => $"strimzi{rest}".StartsWith($"{provider.Alias}:", StringComparison.Ordinal))
            );

    private static bool NamesOAuthClass(string? text) =>
        text?.Contains("io.strimzi.kafka.oauth.", StringComparison.Ordinal) == true;
}
