namespace GitOpsKafka.Cli.Import;

/// <summary>The names of all objects of one kind that a server has reported. Immutable.</summary>
/// <param name="Server">The resource of the server.</param>
/// <param name="Noun">What an object is called in the report, such as <c>topic</c>.</param>
/// <param name="NameOf">Returns the name that a resource has on the server, or null for another kind.</param>
/// <param name="IsMissing">Returns whether the filters select a name that the server has not reported.</param>
internal sealed record ServerListing(
    ResourceKey Server,
    string Noun,
    Func<Resource, string?> NameOf,
    Func<string, bool> IsMissing
);
