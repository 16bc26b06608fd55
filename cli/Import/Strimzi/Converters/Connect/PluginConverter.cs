using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>Converts plugins. Those that Strimzi builds into an image become plugins that each pod downloads.</summary>
internal static class PluginConverter
{
    /// <param name="spec">The <c>spec</c> of a KafkaConnect.</param>
    public static JsonArray? Convert(InputField spec)
    {
        spec["build"].Drop("no image is built, because each pod downloads the plugins when it starts");
        return Json.List(spec["build"]["plugins"].Items().Select(ConvertPlugin));
    }

    /// <param name="plugin">An item of <c>spec.plugins</c>, which Strimzi mounts as image volumes.</param>
    public static JsonNode? ConvertImage(InputField plugin)
    {
        if (plugin["artifacts"].Items() is not [var artifact] || artifact["type"].Text != "image")
            return plugin.Drop("a plugin has exactly one image; put its files into one");
        return Json.Object(
            ("name", plugin["name"].As(plugin["name"].Text?.Replace('_', '-'))),
            ("image", artifact["reference"].Copy()),
            ("delivery", artifact["type"].As(nameof(PluginDelivery.ImageVolume)))
        );
    }

    private static JsonNode? ConvertPlugin(InputField plugin)
    {
        if (Json.List(plugin["artifacts"].Items().Select(ConvertArtifact)) is not { } artifacts)
            return plugin.Drop("the plugin is missing, because none of its artifacts was converted");
        return Json.Object(
            ("name", plugin["name"].As(plugin["name"].Text?.Replace('_', '-'))),
            ("artifacts", artifacts)
        );
    }

    private static JsonNode? ConvertArtifact(InputField artifact)
    {
        if (artifact["type"].Text is not ("jar" or "zip" or "tgz"))
            return artifact.Drop("only jar, zip and tgz files can be downloaded; add this artifact by its URL");
        artifact.Drop("an artifact has only a type, a URL without credentials and a checksum");
        if (artifact["url"].Copy() is not { } url)
            return null;
        return Json.Object(("type", artifact["type"].Copy()), ("url", url), ("sha512", artifact["sha512sum"].Copy()));
    }
}
