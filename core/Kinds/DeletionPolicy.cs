namespace GitOpsKafka.Core.Kinds;

/// <summary>Describes the deletion of a resource of one kind. Immutable.</summary>
/// <param name="Risk">The risk of deleting the resource.</param>
/// <param name="Protection">The rule that enforces <c>spec.deletionProtection</c>.</param>
/// <param name="NeedsTeardown">
/// Whether the resource gets the <see cref="TeardownFinalizer"/>, which a worker removes after it has cleaned up.
/// </param>
public sealed record DeletionPolicy(RiskClass Risk, ProtectionRule Protection, bool NeedsTeardown)
{
    /// <summary>
    /// Describes the object that the effects of the deletion remove from a server, such as <c>topic in Kafka</c>. If
    /// this is set, a resource that cannot be parsed is not deleted, because that object would be orphaned.
    /// </summary>
    public string? ServerObject { get; init; }

    /// <summary>
    /// What the changes of a resource may destroy. The deletion gate denies anything else. The default is nothing.
    /// </summary>
    public DestructibleType? Destroys { get; init; }

    /// <summary>Whether its changes may also delete Secrets that a worker can generate again. Default false.</summary>
    public bool DeletesGeneratedSecrets { get; init; }

    /// <summary>
    /// Returns whether the passwords and ACLs in a live server outlive its deletion. Its CAs and the Secrets of its
    /// released users then stay too. The deletion waits until any other deleted user is removed, even if the server
    /// does not respond. Default false.
    /// </summary>
    public Predicate<KubeObject> RetainsAccess { get; init; } = _ => false;

    /// <summary>Returns the PVCs that a live server does not retain. Default none.</summary>
    public Func<KubeObject, ObservedState, IEnumerable<KubeObject>> FindDisposableClaims { get; init; } = (_, _) => [];

    /// <summary>
    /// Whether a deletion with kubectl is planned as a change, so that the audit log records it. Default false.
    /// </summary>
    public bool PlansUnmanagedDeletion { get; init; }

    /// <summary>
    /// Whether a resource can request the <see cref="TeardownFinalizer"/>. See
    /// <see cref="KindDefinition.PropagatesDeletion"/>. Default false.
    /// </summary>
    public bool HasOptionalTeardown { get; init; }

    /// <summary>
    /// The webhook's warning for a foreground deletion, in which the garbage collector does not wait for the teardown.
    /// Null if such a deletion is harmless. See decision 0008.
    /// </summary>
    public string? ForegroundWarning { get; init; }
}

/// <summary>The rule that denies the deletion of a protected resource.</summary>
public enum ProtectionRule
{
    /// <summary>The kind has no <c>spec.deletionProtection</c>.</summary>
    None,

    /// <summary>The general rule GEN-07.</summary>
    General,

    /// <summary>A rule of the kind's module, which has a more specific message.</summary>
    Own,
}
