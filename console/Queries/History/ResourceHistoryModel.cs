namespace GitOpsKafka.Queries.History;

/// <summary>The newest changes of one resource, for the page of that resource. Immutable.</summary>
public sealed record ResourceHistoryModel(ResourceKey Resource, Slice<ChangeItem> Changes, DataSourceProblem? Problem);
