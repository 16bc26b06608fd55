using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Policies;

/// <summary>
/// Checks and suggests the values of <see cref="MetadataKeys.AcknowledgeDataLoss"/>, so that a value that was written
/// for one change allows no other. Pure. See decision 0076.
/// </summary>
internal static class Acknowledgements
{
    private const int MaxRecorded = 100;
    private const int HashLength = 8;
    private const int MaxCauseLength = 80;

    public static string? Of(KubeObject? found) => found?.Annotation(MetadataKeys.AcknowledgeDataLoss);

    public static string? Of(Resource resource) =>
        resource.Metadata.Annotations.GetValueOrDefault(MetadataKeys.AcknowledgeDataLoss);

    /// <summary>Returns whether a resource neither has a value nor had it before.</summary>
    /// <param name="live">Null if the resource does not exist.</param>
    public static bool IsUnused(string? value, KubeObject? live) =>
        !string.IsNullOrEmpty(value) && value != Of(live) && !RecordedIn(live).Contains(HashOf(value));

    /// <summary>Like <see cref="IsUnused(string?, KubeObject?)"/>, with the values that a manifest inherits.</summary>
    public static bool IsUnused(string? value, KubeObject? live, DesiredResource desired) =>
        IsUnused(value, live) && !InheritedBy(desired).Contains(HashOf(value!));

    /// <summary>Returns whether the value of a resource is not left over from an earlier manifest.</summary>
    public static bool IsCurrent(KubeObject live) =>
        Of(live) is { Length: > 0 } value && !RecordedIn(live).Contains(HashOf(value));

    /// <summary>Returns the value of <see cref="MetadataKeys.Acknowledged"/> after a manifest is applied.</summary>
    /// <returns>Null if no manifest with an acknowledgement has been replaced yet.</returns>
    public static string? Record(DesiredResource desired, KubeObject? live)
    {
        if (live is null)
            return desired.UsedAcknowledgements;
        return Join(
            PolicyChecks.IsNewManifest(desired, live) ? HashesOf(live).Concat(InheritedBy(desired)) : RecordedIn(live)
        );
    }

    /// <summary>Returns the hashes of the value that a resource has, and of those that it had, oldest first.</summary>
    public static string[] HashesOf(KubeObject found) =>
        Of(found) is { Length: > 0 } value ? [.. RecordedIn(found), HashOf(value)] : RecordedIn(found);

    /// <summary>Returns the value of <see cref="MetadataKeys.Acknowledged"/> for hashes; null for none.</summary>
    public static string? Join(IEnumerable<string> hashes) =>
        string.Join(' ', hashes.Distinct(StringComparer.Ordinal).TakeLast(MaxRecorded)) is { Length: > 0 } text
            ? text
            : null;

    /// <summary>
    /// Like <see cref="Record"/> for a resource outside Git, whose previous value is gone when a worker sees an edit.
    /// The first spec with a value therefore claims it, and the second one marks it as used.
    /// </summary>
    public static string? RecordUnmanaged(DesiredResource desired, KubeObject live)
    {
        if (IsUnclaimed(live))
            return ClaimOf(Of(live)!);
        if (!PolicyChecks.IsNewManifest(desired, live))
            return live.Annotation(MetadataKeys.Acknowledged);
        return Of(live) is { Length: > 0 } value ? HashOf(value) : null;
    }

    /// <summary>Returns whether a resource outside Git has a value that belongs to no spec yet.</summary>
    public static bool IsUnclaimed(KubeObject live) =>
        IsCurrent(live) && !RecordedIn(live).Contains(ClaimOf(Of(live)!));

    /// <summary>
    /// Returns how the acknowledgement of an adoption must start. A recreated resource has no earlier values to compare
    /// with, so the value names the resource and the spec that it allows. Outside Git it also names the UID, because
    /// another tool applies the same manifest again after a rebuild.
    /// </summary>
    public static string AdoptionPrefixOf(DesiredResource desired, KubeObject? live)
    {
        var manifest = desired.Manifest;
        var spec = CanonicalJson.Hash(manifest.At("spec") ?? manifest.Json);
        var instance = desired.IsUnmanaged ? $"/{live?.Uid}" : "";
        return $"adopt {HashOf($"{manifest.Key.Namespace}/{manifest.Key.Name}/{spec}{instance}")}";
    }

    public static bool AllowsAdoption(string? value, DesiredResource desired, KubeObject? live) =>
        value?.StartsWith(AdoptionPrefixOf(desired, live), StringComparison.Ordinal) == true;

    /// <summary>Returns a value that describes a loss.</summary>
    /// <param name="adopted">The <see cref="AdoptionPrefixOf"/> if the change is an adoption; otherwise null.</param>
    public static string Suggest(Hazard loss, string? adopted, Func<string, bool> isUnused)
    {
        var cause = (loss.Cause ?? "this change").Replace("→", "to", StringComparison.Ordinal);
        var prefix = adopted is null ? "" : $"{adopted}: ";
        var text = prefix + string.Concat(cause.Take(MaxCauseLength));
        return Enumerable.Range(2, int.MaxValue - 1).Select(count => $"{text} ({count})").Prepend(text).First(isUnused);
    }

    public static string HashOf(string value) => TextHash.Of(value)[..HashLength];

    private static string[] RecordedIn(KubeObject? live) =>
        live?.Annotation(MetadataKeys.Acknowledged)?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static string[] InheritedBy(DesiredResource desired) => desired.UsedAcknowledgements?.Split(' ') ?? [];

    private static string ClaimOf(string value) => $"current:{HashOf(value)}";
}
