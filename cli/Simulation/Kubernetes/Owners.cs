namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>Reads <c>metadata.ownerReferences</c>.</summary>
internal static class Owners
{
    /// <summary>
    /// The finalizer that holds an object that was deleted with the <c>Orphan</c> policy until its dependents no longer
    /// refer to it.
    /// </summary>
    public const string OrphanFinalizer = "orphan";

    public static List<string> Of(KubeObject dependent) =>
        [.. dependent.At("metadata", "ownerReferences").Items().Select(owner => owner.Text("uid")!)];

    /// <summary>Removes the owner reference with the given UID.</summary>
    public static void Remove(JsonObject metadata, string uid)
    {
        var owners = metadata["ownerReferences"]!.AsArray();
        owners.Remove(owners.First(owner => owner!["uid"]!.GetValue<string>() == uid));
        if (owners.Count == 0)
            metadata.Remove("ownerReferences");
    }

    /// <summary>
    /// Returns whether the object is being deleted with the <c>Orphan</c> policy and may still have dependents.
    /// </summary>
    public static bool IsOrphaningDependents(KubeObject item) =>
        item.IsTerminating && item.HasFinalizer(OrphanFinalizer);
}
