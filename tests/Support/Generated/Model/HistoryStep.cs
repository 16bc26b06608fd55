namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>One commit of a history. Immutable.</summary>
/// <param name="Files">The content of every file of the repository after the commit, by path.</param>
internal sealed record HistoryStep(string Description, ImmutableSortedDictionary<string, string> Files)
{
    /// <summary>The fields that the commit edits. Each edit must be rejected or have a visible effect.</summary>
    public ImmutableArray<FieldEdit> Edits { get; init; } = [];

    /// <summary>What happens to the platform before the commit is planned and pushed.</summary>
    public ImmutableArray<Incident> Incidents { get; init; } = [];
}
