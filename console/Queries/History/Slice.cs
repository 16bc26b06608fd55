namespace GitOpsKafka.Queries.History;

/// <summary>A part of the results of a search. Immutable.</summary>
/// <param name="Total">The number of results that the viewer may see, including those outside this part.</param>
public sealed record Slice<T>(ImmutableArray<T> Items, int Total);
