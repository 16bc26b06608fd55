using System.Runtime.InteropServices;

namespace GitOpsKafka.Tests.Support.Generated.Model.Comparison;

/// <summary>Compares snapshots value by value. The differences are sorted by object and path.</summary>
internal static class SnapshotComparison
{
    /// <summary>Compares two installations, or two states that should be equal, apart from volatile values.</summary>
    public static ImmutableArray<SnapshotDifference> Between(PlatformSnapshot left, PlatformSnapshot right) =>
        Compare(left, right, new VolatileValues(left).Masked, new VolatileValues(right).Masked);

    /// <summary>
    /// Returns what changed in one installation, including new UIDs and credentials. Only times and version counters
    /// are ignored.
    /// </summary>
    public static ImmutableArray<SnapshotDifference> Changes(PlatformSnapshot before, PlatformSnapshot after) =>
        Compare(
            before,
            after,
            name => VolatileValues.WithoutBookkeeping(name, before.Get(name)),
            name => VolatileValues.WithoutBookkeeping(name, after.Get(name))
        );

    private static ImmutableArray<SnapshotDifference> Compare(
        PlatformSnapshot left,
        PlatformSnapshot right,
        Func<string, Dictionary<string, string>> readLeft,
        Func<string, Dictionary<string, string>> readRight
    )
    {
        var differences = ImmutableArray.CreateBuilder<SnapshotDifference>();
        foreach (var name in left.Objects.Keys.Union(right.Objects.Keys).Order(StringComparer.Ordinal))
        {
            if (IsBookkeeping(name))
                continue;
            if (!left.Objects.ContainsKey(name))
                differences.Add(new SnapshotDifference(name, "", null, SnapshotDifference.Exists));
            else if (!right.Objects.ContainsKey(name))
                differences.Add(
                    new SnapshotDifference(name, "", SnapshotDifference.Exists, null) { OnlyLeft = left.Get(name) }
                );
            else if (!AreIdentical(left.Get(name), right.Get(name)))
                differences.AddRange(Compare(name, readLeft(name), readRight(name)));
        }

        return differences.ToImmutable();
    }

    private static IEnumerable<SnapshotDifference> Compare(
        string name,
        Dictionary<string, string> left,
        Dictionary<string, string> right
    ) =>
        left
            .Keys.Union(right.Keys)
            .Where(path => left.GetValueOrDefault(path) != right.GetValueOrDefault(path))
            .Order(StringComparer.Ordinal)
            .Select(path => new SnapshotDifference(
                name,
                path,
                left.GetValueOrDefault(path),
                right.GetValueOrDefault(path)
            ));

    /// <summary>Returns whether the object records what happened instead of being a part of the state.</summary>
    private static bool IsBookkeeping(string name) =>
        ObjectName.Parse(name).Sort is "Event" or "Lease" or "ControllerRevision";

    private static bool AreIdentical(JsonElement left, JsonElement right) =>
        JsonMarshal.GetRawUtf8Value(left).SequenceEqual(JsonMarshal.GetRawUtf8Value(right));
}
