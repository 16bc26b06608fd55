namespace GitOpsKafka.Cli.Import;

/// <summary>Collects what a source has converted. Not thread-safe.</summary>
internal sealed class ImportResult
{
    /// <summary>The manifests in any order. No two have the same kind, namespace and name.</summary>
    public List<ImportedManifest> Manifests { get; } = [];

    /// <summary>Everything that the manifests do not express. If there is any, the command exits with 1.</summary>
    public List<Omission> Omissions { get; } = [];

    /// <summary>What the servers contain, for the comparison with the manifests of an earlier import.</summary>
    public List<ServerListing> Listings { get; } = [];

    /// <summary>The objects of an earlier import that are gone. If there is any, the command exits with 1.</summary>
    public List<MissingObject> Missing { get; } = [];

    /// <summary>Sentences that the user should read, but that do not change the exit code.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>What the user must do next, in order.</summary>
    public List<NextStep> NextSteps { get; } = [];
}
