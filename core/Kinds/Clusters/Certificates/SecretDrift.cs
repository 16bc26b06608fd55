namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Detects changes that other field managers made to a Secret that is about to be written. It reports the fields and
/// their managers, never the values. Pure.
/// </summary>
public static class SecretDrift
{
    private static readonly JsonElement Recreated = JsonSerializer.SerializeToElement(
        "recreated because it was deleted"
    );

    /// <summary>Returns the drift event. A change is reported once, by the first write that follows it.</summary>
    /// <param name="cluster">The cluster that owns the Secret.</param>
    /// <param name="live">The live Secret, or null if it does not exist.</param>
    /// <returns>Null if no other field manager changed the Secret.</returns>
    public static PlatformEvent.DriftDetected? Detect(
        ResourceKey cluster,
        CertificateStep step,
        CertificateState state,
        KubeObject desired,
        KubeObject? live
    )
    {
        if (live is null)
            return WasDeleted(step, state)
                ? CreateEvent(
                    cluster,
                    [new FieldDelta($"{desired.Key}", null, Recreated)],
                    [],
                    string.Join('/', Versions(state))
                )
                : null;
        // Check every written field, even if it does not differ. A damaged key is written back unchanged so that a user
        // can fix it, but it must still be reported.
        var changed = ObjectDiff
            .Between(desired, null, MetadataKeys.FieldManager)
            .Where(delta => !FieldOwners.SinceLastApply(live, [delta]).IsEmpty)
            .ToList();
        return changed.Count == 0
            ? null
            : CreateEvent(
                cluster,
                [
                    .. changed.Select(delta =>
                        Redaction.Of(new FieldDelta($"{desired.Key}: {delta.Path}", delta.After, delta.After))
                    ),
                ],
                FieldOwners.SinceLastApply(live, changed),
                $"{live.Uid}@{live.ResourceVersion}"
            );
    }

    /// <summary>
    /// Returns whether a missing Secret existed before. Node certificates are created last, and nodes can serve them
    /// only after that, so a Secret that is missing at that point was deleted.
    /// </summary>
    private static bool WasDeleted(CertificateStep step, CertificateState state) =>
        step switch
        {
            CertificateStep.IssueLeaves issue => issue.Leaves.Any(leaf =>
                state.ServedThumbprints.ContainsKey(leaf.Node.Pod)
            ),
            _ => state.Leaves.Values.Any(leaves => leaves.Version.Length > 0),
        };

    /// <summary>
    /// Returns the resource versions that distinguish one deletion from the next, because a Secret is always written
    /// between two deletions.
    /// </summary>
    private static string[] Versions(CertificateState state) =>
        [state.Cluster.KeyVersion, state.Cluster.TrustVersion, state.Clients.KeyVersion, state.Clients.TrustVersion];

    private static PlatformEvent.DriftDetected CreateEvent(
        ResourceKey cluster,
        ImmutableArray<FieldDelta> deltas,
        ImmutableArray<string> managers,
        string version
    ) =>
        new(
            Planner.Hash([cluster.ToString(), version, .. deltas.Select(delta => delta.Path)]),
            cluster,
            null,
            managers,
            deltas
        );
}
