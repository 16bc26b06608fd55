using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>A plugin that Kafka Connect pods download at startup. Immutable.</summary>
public sealed record FetchedPlugin
{
    [ListKey, Required, MaxLength(NamePatterns.MaxLabelLength), DnsLabel]
    [Description("Name of the plugin and of its directory. Must be unique in the list.")]
    public string Name { get; init; } = "";

    [Required, MinLength(1), MaxLength(32), Description("Files that make up the plugin.")]
    public IReadOnlyList<PluginArtifact> Artifacts { get; init; } = [];
}

public sealed record PluginArtifact
{
    [Required, Description("File type: jar, zip or tgz. Archives are extracted.")]
    public ArtifactType Type { get; init; }

    [
        Required,
        MaxLength(2048),
        RegularExpression(
            "^https?://[^ ]+$",
            ErrorMessage = "must be a URL such as https://repo.example.com/plugin.zip"
        )
    ]
    [Description("URL from which the file is downloaded.")]
    public string Url { get; init; } = "";

    [MaxLength(128), RegularExpression("^[0-9a-f]{128}$", ErrorMessage = "must be 128 lowercase hexadecimal digits")]
    [Description("SHA-512 checksum that the file must match. Required for http URLs.")]
    public string? Sha512 { get; init; }
}

public enum ArtifactType
{
    [JsonStringEnumMemberName("jar")]
    Jar,

    [JsonStringEnumMemberName("zip")]
    Zip,

    [JsonStringEnumMemberName("tgz")]
    Tgz,
}
