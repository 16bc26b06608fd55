namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>A release of Apache Kafka, together with the catalog that describes it. Immutable.</summary>
/// <param name="Text">The version as users write it: <c>4.2.1</c>.</param>
/// <param name="Minor">
/// The release line of the catalog: <c>4.2</c>. For a release that is not <see cref="IsKnown"/>, this is the newest
/// line that has a catalog, and all other properties of the catalog are lower bounds.
/// </param>
/// <param name="MetadataVersion">The catalog's highest metadata version: <c>4.2-IV1</c>.</param>
/// <param name="MetadataLevel">
/// The same as a level of the feature <c>metadata.version</c>. <see cref="MetadataSupport"/> has the level of a
/// release that is not known.
/// </param>
public sealed record KafkaVersion(string Text, string Minor, string MetadataVersion, int MetadataLevel)
{
    /// <summary>False for a release line that is newer than every catalog.</summary>
    public bool IsKnown { get; init; } = true;

    /// <summary>The release's own line: <c>4.4</c> for 4.4.1, whether or not it has a catalog.</summary>
    public string Line => IsKnown ? Minor : KafkaVersions.LineOf(Text);

    /// <summary>The default level of each feature except the metadata version. Features at 0 are omitted.</summary>
    public ImmutableSortedDictionary<string, int> OtherFeatures { get; init; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);

    /// <summary>The level of each feature to finalize after an upgrade to the catalog's release line.</summary>
    public ImmutableSortedDictionary<string, int> Features =>
        OtherFeatures.SetItem(MetadataVersions.Feature, MetadataLevel);
}
