using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Status;

/// <summary>
/// Determines the Kafka version that a pod runs. Kafka's protocol does not carry a version number, but the highest
/// metadata version that a broker supports identifies its release line. The patch number comes from the image's tag
/// or from <c>spec.version</c>, and only if that agrees with the brokers. Pure.
/// </summary>
internal static class RunningVersion
{
    /// <summary>Precedes the newest known line if the brokers are newer and nothing else names their release.</summary>
    private const char NewerThanPrefix = '>';

    /// <returns>A version such as <c>4.2.1</c>, a line such as <c>4.2</c>, <c>&gt;4.3</c>, or null.</returns>
    public static string? Of(PodView pod, IReadOnlyList<ObservedRelease>? releases)
    {
        var image = KafkaImage.Parse(pod.Image ?? "");
        var tagVersion = image.VersionInTag(pod.Version);
        var report = releases?.FirstOrDefault(release => ObservedReleases.Describes(release, pod));
        if (MetadataVersions.LevelOf(report?.MaxMetadataVersion) is not { } level)
            return image.IsOfficial ? tagVersion ?? pod.Version : pod.Version;

        // A custom image's tag may be the team's own version number, so spec.version comes first there.
        string?[] candidates = image.IsOfficial ? [tagVersion, pod.Version] : [pod.Version, tagVersion];
        return Array.Find(candidates, candidate => candidate is not null && MatchesMetadataLevel(candidate, level))
            ?? MetadataVersions.LineOf(level)
            ?? $"{NewerThanPrefix}{KafkaVersions.Newest.Minor}";
    }

    /// <summary>
    /// Returns a key that compares the results of <see cref="Of"/> numerically, so that 4.10.0 follows 4.9.0. Text that
    /// is not a version sorts first.
    /// </summary>
    public static Version? SortKey(string text)
    {
        if (!Version.TryParse(text.TrimStart(NewerThanPrefix), out var version))
            return null;
        return text[0] == NewerThanPrefix ? new Version(version.Major, version.Minor, int.MaxValue) : version;
    }

    private static bool MatchesMetadataLevel(string version, int level) =>
        MetadataVersions.LineOf(level) is { } line
            ? KafkaVersions.LineOf(version) == line
            : KafkaVersions.Find(version) is { IsKnown: false };
}
