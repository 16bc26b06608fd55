namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Determines which metadata versions a release supports: from its catalog, or, for a release without a catalog, from
/// what its brokers reported (<c>status.releases</c>). Pure.
/// </summary>
public static class MetadataSupport
{
    /// <summary>Returns the metadata level to finalize after an upgrade to the release.</summary>
    /// <returns>Null if the release has no catalog and its brokers have not reported a level yet.</returns>
    public static int? HighestLevel(KafkaVersion version, IReadOnlyList<ObservedRelease>? releases)
    {
        if (version.IsKnown)
            return version.MetadataLevel;
        return Levels(releases).Where(observed => observed.Line == version.Line).Min(observed => (int?)observed.Level);
    }

    /// <summary>Whether the release is known to start on metadata of this level.</summary>
    public static bool IsKnownToSupport(KafkaVersion version, int level, IReadOnlyList<ObservedRelease>? releases)
    {
        if (level <= version.MetadataLevel)
            return true;

        // A release reads all metadata that an older release supports.
        return !version.IsKnown
            && Levels(releases)
                .Any(observed => !KafkaVersions.IsOlder(version.Line, observed.Line) && level <= observed.Level);
    }

    /// <summary>
    /// Whether a change to the release must be rejected because its nodes might not start. A release without a catalog
    /// is rejected only if the cluster has run a newer line: otherwise the change is not a downgrade.
    /// </summary>
    /// <param name="metadataVersion">The cluster's metadata version. If it is not known, the result is false.</param>
    public static bool IsTooNew(KafkaVersion version, string? metadataVersion, IReadOnlyList<ObservedRelease>? releases)
    {
        if (MetadataVersions.LevelOf(metadataVersion) is not { } level || IsKnownToSupport(version, level, releases))
            return false;
        return version.IsKnown || Levels(releases).Any(observed => KafkaVersions.IsOlder(version.Line, observed.Line));
    }

    private static IEnumerable<(string Line, int Level)> Levels(IReadOnlyList<ObservedRelease>? releases)
    {
        foreach (var release in releases ?? [])
        {
            // Rules also see objects whose structure has not been validated, so any part may be null.
            if (release?.Version is { } version && MetadataVersions.LevelOf(release.MaxMetadataVersion) is { } level)
                yield return (KafkaVersions.LineOf(version), level);
        }
    }
}
