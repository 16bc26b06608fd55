namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// A type of object whose deletion cannot be undone, so that it must pass the deletion gate. Immutable.
/// </summary>
/// <param name="Noun">The word for such an object in messages.</param>
public sealed record DestructibleType(string Noun)
{
    public static DestructibleType Topic { get; } = new("topic") { CanBeDelayed = true };

    public static DestructibleType Subject { get; } = new("subject") { CanBeDelayed = true };

    public static DestructibleType Connector { get; } = new("connector") { CanBeDelayed = true };

    /// <summary>A password in Kafka, or a Secret. A revocation must not wait, so it has no delay.</summary>
    public static DestructibleType Credential { get; } = new("credential") { CanBeRemovedByUpdate = true };

    public static DestructibleType Volume { get; } = new("volume") { CanBeRemovedByUpdate = true };

    /// <summary>Whether the <c>spec.deletionDelay</c> of its server applies. Default false.</summary>
    public bool CanBeDelayed { get; init; }

    /// <summary>
    /// Whether an update of its resource can remove the object, as a scale-in removes a volume. By default, only the
    /// deletion of its resource can.
    /// </summary>
    public bool CanBeRemovedByUpdate { get; init; }
}
