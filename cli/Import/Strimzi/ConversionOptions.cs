namespace GitOpsKafka.Cli.Import.Strimzi;

/// <summary>The user's choices for a conversion. Immutable.</summary>
/// <param name="NameSuffix">
/// Appended to the names of new clusters and to their host names, so that they can run next to Strimzi's. Empty if the
/// manifests are for another Kubernetes cluster.
/// </param>
internal sealed record ConversionOptions(ConversionTarget Target, string NameSuffix)
{
    /// <summary>Whether the new pods run in the same Kubernetes cluster as Strimzi's pods.</summary>
    public bool IsSideBySide => NameSuffix.Length > 0;

    /// <summary>
    /// The user's image with Strimzi's libraries. Without one, the settings that need them are reported.
    /// </summary>
    public string? PluginImage { get; init; }
}

internal enum ConversionTarget
{
    /// <summary>The manifests create new clusters, to which the user migrates.</summary>
    New,

    /// <summary>The manifests reference the clusters that Strimzi continues to run.</summary>
    External,
}
