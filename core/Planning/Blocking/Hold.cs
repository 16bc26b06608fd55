namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// The reason why a change only applies its Kubernetes resource, and leaves the rest until another resource has
/// finished. Immutable.
/// </summary>
/// <param name="Holder">The resource that the change waits for.</param>
/// <param name="Message">
/// The message in the status of the waiting resource. It contains no progress, because each new text requests a change.
/// </param>
public sealed record Hold(ResourceKey Holder, string Message)
{
    /// <summary>The reason of the conditions of a held resource. No worker is active for such a resource.</summary>
    public const string WaitingForRestore = nameof(WaitingForRestore);

    public Health ToHealth() =>
        new Health.Retrying(WaitingForRestore, Message) { Details = new() { Holder = $"{Holder}" } };

    /// <summary>Returns the resource that the reported hold names, or null if the status reports no hold.</summary>
    public static ResourceKey? HolderOf(KubeObject live) =>
        live.FindTrueCondition("Reconciling")?.Details?.Holder is { } holder
        && ResourceKey.TryParse(holder, out var key)
            ? key
            : null;

    /// <summary>Returns the message of the hold that the status reports, or null if it reports none.</summary>
    public static string? ReportedBy(KubeObject? live) =>
        live?.FindTrueCondition("Reconciling") is { Reason: WaitingForRestore } condition ? condition.Message : null;
}
