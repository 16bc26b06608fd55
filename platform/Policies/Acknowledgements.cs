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

    /// <summary>Returns whether the value of a resource is not left over from an earlier manifest.</summary>
    public static bool IsCurrent(KubeObject live) =>
        Of(live) is { Length: > 0 } value && !RecordedIn(live).Contains(HashOf(value));

    /// <summary>Returns the value of <see cref="MetadataKeys.Acknowledged"/> after a manifest is applied.</summary>
    /// <returns>Null if no manifest with an acknowledgement has been replaced yet.</returns>
    public static string? Record(DesiredResource desired, KubeObject? live)
    {
        if (live is null)
            return desired.UsedAcknowledgements;
        return Join(PolicyChecks.IsNewManifest(desired, live) ? HashesOf(live) : RecordedIn(live));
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
    /// with, so the value names the resource and the spec that it allows.
    /// </summary>
    public static string AdoptionPrefixOf(KubeObject manifest)
    {
        var spec = CanonicalJson.Hash(manifest.At("spec") ?? manifest.Json);
        return $"adopt {HashOf($"{manifest.Key.Namespace}/{manifest.Key.Name}/{spec}")}";
    }

    public static bool AllowsAdoption(string? value, KubeObject manifest) =>
        value?.StartsWith(AdoptionPrefixOf(manifest), StringComparison.Ordinal) == true;

    /// <summary>Returns a value that describes a loss.</summary>
    /// <param name="adopted">The manifest if the change is an adoption; otherwise null.</param>
    public static string Suggest(Hazard loss, KubeObject? adopted, Func<string, bool> isUnused)
    {
        var cause = (loss.Cause ?? "this change").Replace("→", "to", StringComparison.Ordinal);
        var prefix = adopted is null ? "" : $"{AdoptionPrefixOf(adopted)}: ";
        var text = prefix + string.Concat(cause.Take(MaxCauseLength));
        return Enumerable.Range(2, int.MaxValue - 1).Select(count => $"{text} ({count})").Prepend(text).First(isUnused);
    }

    private static string[] RecordedIn(KubeObject? live) =>
        live?.Annotation(MetadataKeys.Acknowledged)?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static string ClaimOf(string value) => $"current:{HashOf(value)}";

    private static string HashOf(string value) => TextHash.Of(value)[..HashLength];
}
