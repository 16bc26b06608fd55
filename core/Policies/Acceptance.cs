namespace GitOpsKafka.Core.Policies;

/// <summary>
/// Identifies the version of a resource that has passed the checks of a worker. It is stored in the status, because
/// without the webhook an author can write every annotation, label and field manager. Immutable.
/// </summary>
/// <param name="Serial">Increases with each change, so that an outdated copy can be recognized.</param>
/// <param name="Spec">
/// For a resource from Git, its generation and a hash of its applied fields. One of them must match, because an
/// autoscaler changes the first, and a new default in the CRD changes the second. Otherwise the recorded spec's hash.
/// </param>
/// <param name="Manifest">A prefix of the hash of the applied manifest.</param>
/// <param name="Next">The same for a manifest that has passed the checks and is about to be applied.</param>
public sealed record Acceptance(long Serial, string Spec, string Manifest, string Next)
{
    public const string StatusField = "accepted";

    internal const string FieldDescription =
        "An opaque record of the version that has passed the worker's checks of rules and policies.";

    private const int HashLength = 32;

    public static Acceptance None { get; } = new(0, "", "", "");

    public static Acceptance Of(KubeObject live) => Parse(live.Status.Text(StatusField));

    /// <summary>Returns whether the spec that a resource outside Git records may not be the applied one.</summary>
    internal static bool IsContradictedBy(ResourceMetadata metadata, string? record)
    {
        var accepted = Parse(record).Spec;
        if (accepted.Length == 0)
            return metadata.Annotations.ContainsKey(MetadataKeys.DesiredHash) && record is not null;
        return accepted != HashOf(metadata.Annotations.GetValueOrDefault(MetadataKeys.AppliedSpec));
    }

    public bool Covers(DesiredResource desired) => Shorten(desired.Hash) == Manifest || Shorten(desired.Hash) == Next;

    /// <returns>The accepted version of a resource; null if it has none, or if it no longer shows it.</returns>
    public Resource? FindVersion(KubeObject live)
    {
        var current = SpecOf(live, live.Annotation(MetadataKeys.AppliedSpec)).Split(':');
        if (!Spec.Split(':').Intersect(current, StringComparer.Ordinal).Any())
            return null;
        var version = UnmanagedResources.IsUnmanaged(live)
            ? UnmanagedResources.LastApplied(live)
            : ForeignFields.RemoveFrom(live);
        return version is null ? null : LiveRelatedResources.Read(version);
    }

    public Acceptance Before(DesiredResource desired) => this with { Next = Shorten(desired.Hash) };

    /// <param name="live">The resource after the manifest was applied.</param>
    public Acceptance After(DesiredResource desired, KubeObject live) =>
        After(desired.Hash, desired.IsUnmanaged ? desired.Applied.ToNode()["spec"]?.ToJsonString() : null, live);

    /// <param name="spec">The applied spec of a resource outside Git, as JSON.</param>
    public Acceptance After(string manifestHash, string? spec, KubeObject live) =>
        new(Serial, SpecOf(live, spec), Shorten(manifestHash), "");

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Serial}/{Spec}/{Manifest}/{Next}");

    private static Acceptance Parse(string? text) =>
        text?.Split('/') is [var number, var spec, var manifest, var next]
        && long.TryParse(number, CultureInfo.InvariantCulture, out var serial)
            ? new Acceptance(serial, spec, manifest, next)
            : None;

    private static string SpecOf(KubeObject live, string? spec) =>
        UnmanagedResources.IsUnmanaged(live)
            ? HashOf(spec)
            : string.Create(CultureInfo.InvariantCulture, $"{live.Generation}:{HashAppliedFields(live)}");

    /// <summary>Omits a replica count that Git does not set, which has its default until an autoscaler acts.</summary>
    private static string HashAppliedFields(KubeObject live)
    {
        var applied = ForeignFields.RemoveFrom(live);
        var replicas = ResourceKinds.Get(live.Key.Type.Kind).Scale?.SpecReplicas.TrimStart('.');
        if (replicas is null || FieldOwners.IsAppliedByUs(live, replicas))
            return Shorten(CanonicalJson.Hash(applied.At("spec") ?? applied.Json));

        var json = applied.ToNode();
        var path = replicas.Split('.');
        var parent = path[..^1].Aggregate<string, JsonNode?>(json, (node, name) => node?[name]);
        parent?.AsObject().Remove(path[^1]);
        return Shorten(CanonicalJson.Hash(JsonSerializer.SerializeToElement(json["spec"])));
    }

    private static string HashOf(string? spec) => Planner.Hash([spec ?? ""])[..HashLength];

    private static string Shorten(string hash) => hash[..Math.Min(hash.Length, HashLength)];
}
