namespace GitOpsKafka.Core.Planning.FollowUps;

/// <summary>
/// A write that follows from a plan without being one of its effects, because it depends on what a plan cannot read, such
/// as a Secret or the health of a cluster. The worker makes it only if it is needed. Immutable.
/// </summary>
/// <param name="Summary">An imperative phrase. It contains no secret.</param>
public sealed record FollowUp(ResourceKey Resource, FollowUpAction Action, string Summary)
{
    private const int MaxListedNames = 6;

    /// <summary>The Kubernetes objects. Empty for a write to a server, and for objects whose names are unknown.</summary>
    public ImmutableArray<ObjectKey> Objects { get; init; } = [];

    /// <summary>Returns one line, which names the first objects.</summary>
    public string Describe()
    {
        var names = Objects.Select(key => $"{key.Type.Kind}/{key.Name}");
        return Objects.IsEmpty ? Summary : $"{Summary}: {Print.List(names, MaxListedNames)}";
    }
}

public enum FollowUpAction
{
    /// <summary>Creates or updates the listed objects.</summary>
    Write,

    /// <summary>Updates the listed objects.</summary>
    Update,

    /// <summary>Deletes the listed objects.</summary>
    Delete,

    /// <summary>Creates or updates generated objects that cannot be rendered yet.</summary>
    Generate,

    /// <summary>Deletes the generated objects when their work is done.</summary>
    CleanUp,

    /// <summary>Sends the request that the summary describes to a server.</summary>
    Request,

    /// <summary>Applies the manifest in a server whose state the plan does not know.</summary>
    Reconcile,
}
