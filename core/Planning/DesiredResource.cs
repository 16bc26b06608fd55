using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Planning;

/// <summary>The desired state of one resource, from Git or applied with kubectl. Immutable.</summary>
/// <param name="Value">The typed resource, with defaults.</param>
/// <param name="Manifest">Exactly the fields that the author wrote. These are the fields that are applied.</param>
/// <param name="Location">
/// The position of the manifest, such as <c>topics/orders.yaml:1</c>; empty if it came from an event.
/// </param>
public sealed record DesiredResource(Resource Value, KubeObject Manifest, string Location)
{
    // One field holds both values, so that the object is built only once.
    private readonly (KubeObject Object, string Hash) _applied = WithHash(TeardownFinalizer.AddTo(Manifest));

    public ResourceKey Key { get; } = Value.Key;

    /// <summary>Whether the resource is not managed by Git. See <see cref="UnmanagedResources"/>.</summary>
    public bool IsUnmanaged { get; init; }

    /// <summary>
    /// Whether the source that owns the resource no longer contains it. See <see cref="SourceOwnership"/>.
    /// </summary>
    public bool IsReleased { get; init; }

    /// <summary>
    /// Whether an autoscaler or kubectl set the number of brokers or pods. See <see cref="Autoscaling"/>.
    /// </summary>
    public bool IsScaledExternally { get; init; }

    /// <summary>The number that an autoscaler or kubectl set; null if there is none, or if it is the default.</summary>
    public int? ExternalReplicas { get; init; }

    /// <summary>
    /// The manifest with the fields that GitOpsKafka adds. The live resource is compared with this object.
    /// </summary>
    public KubeObject Applied => _applied.Object;

    /// <summary>
    /// The SHA-256 of the applied object in canonical form, in hex. Manifests that differ only in formatting have the
    /// same hash.
    /// </summary>
    public string Hash => _applied.Hash;

    /// <summary>Reads a manifest that has already been validated, such as the one in an event.</summary>
    /// <exception cref="System.Text.Json.JsonException">The JSON does not match the schema of the kind.</exception>
    public static DesiredResource FromManifest(KubeObject manifest, string location = "")
    {
        var normalized = CanonicalNumbers.Normalize(manifest);
        return new DesiredResource(
            ResourceJson.Read(ResourceKinds.Get(normalized.Key.Type.Kind), normalized.Json),
            normalized,
            location
        );
    }

    private static (KubeObject Object, string Hash) WithHash(KubeObject applied) =>
        (applied, CanonicalJson.Hash(applied.Json));
}
