using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>A container image reference, and what its name says about the Kafka release in it. Immutable.</summary>
/// <param name="Repository">The registry and path, without tag and digest.</param>
/// <param name="Tag">Null if the reference has no tag.</param>
internal sealed partial record KafkaImage(string Repository, string? Tag, bool HasDigest)
{
    /// <summary>Whether this is <c>apache/kafka</c> or a mirror of it, whose tags are always Kafka versions.</summary>
    public bool IsOfficial => IsNamed("apache/kafka");

    /// <summary>Splits a reference of the form <c>[registry[:port]/]path[:tag][@digest]</c>.</summary>
    public static KafkaImage Parse(string reference)
    {
        var name = reference.Split('@', 2)[0];
        var hasDigest = name.Length < reference.Length - 1;

        // A colon before the last slash belongs to the registry's port.
        var colon = name.IndexOf(':', name.LastIndexOf('/') + 1);
        return colon < 0 ? new(name, null, hasDigest) : new(name[..colon], name[(colon + 1)..], hasDigest);
    }

    /// <summary>Whether the repository's path ends with these segments, in any registry.</summary>
    public bool IsNamed(string path) => Repository == path || Repository.EndsWith($"/{path}", StringComparison.Ordinal);

    /// <summary>
    /// Returns the Kafka version in the tag, or null. Other images have their own version numbers, so their tag counts
    /// only if it contains <c>kafka-</c>, or starts with 3, 4 or the major version of the expected release.
    /// </summary>
    public string? VersionInTag(string? expected)
    {
        if (Tag is null)
            return null;
        if (LabeledVersion().Match(Tag) is { Success: true } labeled)
            return labeled.Groups["version"].Value;
        if (LeadingVersion().Match(Tag) is not { Success: true } leading)
            return null;
        var major = leading.Groups["major"].Value;
        var isKafka = IsOfficial || major is "3" or "4" || major == expected?.Split('.')[0];
        return isKafka ? leading.Groups["version"].Value : null;
    }

    [GeneratedRegex(@"^v?(?<version>(?<major>[0-9]+)\.[0-9]+\.[0-9]+)(?:$|[-_+.])")]
    private static partial Regex LeadingVersion();

    [GeneratedRegex(@"(?:^|[-_.])kafka[-_]?(?<version>[0-9]+\.[0-9]+\.[0-9]+)(?:$|[-_+.])")]
    private static partial Regex LabeledVersion();
}
