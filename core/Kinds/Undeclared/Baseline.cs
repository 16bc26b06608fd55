using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>What a server contained at the last scan. It is stored as JSON. Immutable.</summary>
/// <param name="Server">The <see cref="ScanScope.Server"/>.</param>
/// <param name="Parts">The parts that have been read at least once.</param>
public sealed record Baseline(string Server, IReadOnlyDictionary<InventoryPart, BaselinePart> Parts)
{
    /// <summary>Returns the recorded topics that a scan covers.</summary>
    public IEnumerable<string> TopicsIn(ScanScope scope) =>
        Server == scope.Server && Parts.TryGetValue(InventoryPart.Topics, out var topics)
            ? topics.Objects.Keys.Where(scope.Objects.Contains)
            : [];
}

/// <summary>The objects of one type. Immutable.</summary>
/// <param name="Scope">The names that were recorded. Nothing is known about other names.</param>
/// <param name="Objects">
/// The fields of each object by its name. A null value marks a field that was declared or could not be read.
/// </param>
public sealed record BaselinePart(
    NameScope Scope,
    IReadOnlyDictionary<string, IReadOnlyDictionary<string, string?>> Objects
);
