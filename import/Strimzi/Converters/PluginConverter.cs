using System.Text.Json.Nodes;
using GitOpsKafka.Import.Strimzi.Input;

namespace GitOpsKafka.Import.Strimzi.Converters;

/// <summary>Converts the plugins that Strimzi builds into an image to plugins that each pod downloads.</summary>
internal static class PluginConverter
{
    /// <param name="spec">The <c>spec</c> of a KafkaConnect.</param>
    public static JsonArray? Convert(InputField spec)
    {
        spec["plugins"]
            .Drop("image volumes are not supported; add the plugins to spec.plugins by URL, or to spec.image");
        spec["build"].Drop("no image is built, because each pod downloads the plugins when it starts");
        return Json.List(spec["build"]["plugins"].Items().Select(ConvertPlugin));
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
