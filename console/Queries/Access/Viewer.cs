using System.Collections.Frozen;

namespace GitOpsKafka.Queries.Access;

/// <summary>
/// The person who reads a view, and the kinds that this person may read in each namespace. Every query of the console
/// takes a viewer, and its result contains nothing that the viewer may not read. Immutable.
/// </summary>
public sealed class Viewer
{
    /// <summary>Null if the viewer is unrestricted.</summary>
    private readonly FrozenSet<ReadGrant>? _grants;

    /// <summary>Creates a viewer who may read only what the grants allow.</summary>
    public Viewer(IEnumerable<ReadGrant> grants) => _grants = grants.ToFrozenSet();

    private Viewer() { }

    /// <summary>A viewer who may read everything that the process can read.</summary>
    public static Viewer Unrestricted { get; } = new();

    /// <summary>The name of the signed-in person; null if the console has no login.</summary>
    public string? Name { get; init; }

    /// <summary>When the session ends; null if it does not expire.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>Whether the viewer may read every kind in every namespace.</summary>
    public bool CanReadEverything => ResourceKinds.All.All(kind => CanReadInAllNamespaces(kind.Name));

    /// <summary>Whether the viewer may read at least one kind in one namespace.</summary>
    public bool CanReadAnything => _grants is not { Count: 0 };

    public bool CanRead(ResourceKey resource) => CanRead(resource.Kind, resource.Namespace);

    public bool CanRead(string kind, string @namespace) =>
        CanReadInAllNamespaces(kind) || _grants!.Contains(new ReadGrant(kind, @namespace));

    public bool CanReadInAllNamespaces(string kind) => _grants is null || _grants.Contains(new ReadGrant(kind, null));
}
