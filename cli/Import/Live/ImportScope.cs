namespace GitOpsKafka.Cli.Import.Live;

/// <summary>Where the resources of a live import belong, and which objects they describe.</summary>
/// <param name="Name">The name of the resources for the cluster, the registry and the Connect cluster.</param>
internal sealed record ImportScope(string Namespace, string Name, ManagementMode Mode, NameFilter Filter)
{
    /// <summary>Returns a reference to the imported server of a kind.</summary>
    public JsonObject ReferenceTo(string kind) => new() { ["kind"] = kind, ["name"] = Name };

    /// <summary>Returns the listing of the imported server of a kind.</summary>
    /// <param name="names">The names of all objects of the type that the server has reported.</param>
    /// <param name="nameOf">Returns the name that a resource has on the server, or null if it needs no object.</param>
    public ServerListing ListingOf<T>(string kind, ObjectType type, IEnumerable<string> names, Func<T, string?> nameOf)
        where T : Resource
    {
        var reported = names.ToHashSet(StringComparer.Ordinal);
        return new ServerListing(
            ResourceKey.Of(kind, Namespace, Name),
            type.ToString().ToLowerInvariant(),
            resource => resource is T typed ? nameOf(typed) : null,
            name =>
                !reported.Contains(name)
                && Filter.Includes(type, name, type == ObjectType.User ? KafkaPrincipal.Of(name) : name)
        );
    }
}
